#pragma once

#include "ui/inspector/bookmarks.h"

#include <QList>
#include <QObject>
#include <QPointer>

class QAction;
class QMenu;
class QUndoStack;

namespace brokerscope {

class BytesPane;
class FindBar;
class OpenDocument;
class SchemaRegistry;
class SelectionLink;
struct SearchHit;
enum class SearchMode : int;

// The ways to a place in the message that a BytesPane shows, whatever stands beside it: finding, going to an offset,
// bookmarks. Belongs to the pane. Registry and link must outlive it. GUI thread.
class MessageNavigator : public QObject {
    Q_OBJECT

public:
    MessageNavigator(const SchemaRegistry& registry, BytesPane& bytes, SelectionLink& link);

    BytesPane& bytes() const { return m_bytes; }
    FindBar& findBar() const { return *m_find; }  // in the bytes pane; hidden until find()
    // They stand in the menu of the bytes, and may in others. Their keys are the window's.
    const QList<QAction*>& actions() const { return m_actions; }

    // Asks what to find, or for an offset to go to; nothing while there is no message.
    void find(SearchMode mode);
    // Sets a bookmark where the cursor is, or takes it away. The next message of the same kind keeps it.
    void toggleBookmark();
    void stepBookmark(bool backwards);  // to the next one, around the end
    const Bookmarks& bookmarks() const { return m_bookmarks; }
    // Bookmarks that were set and taken away since this message is shown.
    QUndoStack& changes() const { return *m_changes; }

Q_SIGNALS:
    void bytesWanted();  // they are to be in view

private:
    void setUpActions();
    void followBytes();
    void showHit(const SearchHit& hit);
    void goTo(const Bookmark& bookmark);
    void placeBookmarks();
    void dropBookmarksOfOthers();
    void showBookmarks();
    void listBookmarks();

    BytesPane& m_bytes;
    SelectionLink& m_link;
    FindBar* m_find;
    QMenu* m_bookmarkMenu;
    QUndoStack* m_changes;
    QList<QAction*> m_actions;
    QPointer<OpenDocument> m_followed;  // in which the bookmarks are placed
    Bookmarks m_bookmarks;
    std::string m_bookmarked;  // name of the message that they are of
};

}  // namespace brokerscope

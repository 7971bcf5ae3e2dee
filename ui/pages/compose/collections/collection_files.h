#pragma once

#include "core/requests/collections/edited_request.h"
#include "core/requests/collections/file_change.h"

#include <QPointer>
#include <QPushButton>

#include <functional>

namespace brokerscope {

class CollectionPanel;
class MessageBar;

// Changes the files of the open collection: saves the form, renames, deletes, and edits text. Questions and Undo appear
// in the panel's message bar. GUI thread; the panel owns it.
class CollectionFiles : public QObject {
    Q_OBJECT

public:
    CollectionFiles(CollectionPanel& panel, const SchemaRegistry& registry);

    void setSaveCheck(std::function<bool()> maySave) { m_maySave = std::move(maySave); }  // it reports why not
    // Into the file that the form was opened from; asks for one where there is none, and before the file's content is
    // replaced by something else. A file that has other bytes than it had is left alone.
    void save();
    void saveAs();
    void saveAs(const QString& path);
    bool isAskingToSave() const { return m_saveAnyway != nullptr; }
    void rename(const std::string& file, const QString& name);
    void askToDelete();  // the selected request
    void editText(const std::string& file, const QString& firstText = {}, std::size_t line = 1);

private:
    void askToReplace(const QString& what);
    void addSaveAs();
    void saveOver();
    void saveInto(const std::string& file, EditedRequest edited, const ComposedRequest& request);  // may ask first
    void writeInto(const std::string& file, EditedRequest edited, const ComposedRequest& request);
    void offerUndo(const FileChange& change, std::function<void()> afterwards);
    void takeEdited(FileChange change);

    CollectionPanel& m_panel;
    const SchemaRegistry& m_registry;
    MessageBar& m_messages;
    std::function<bool()> m_maySave = [] { return true; };
    QPointer<QPushButton> m_saveAnyway;  // null: that question is not shown
};

}  // namespace brokerscope

#pragma once

#include "ui/inspector/search/message_search.h"
#include "ui/models/base/pool_work.h"
#include "ui/selection/selection_link.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;

namespace brokerscope {

class ElidedLabel;

// A bar for finding text, hex, a field's name or a value, and for going to an offset. It is made for a pane's title.
// Typing selects the first match from the selection on, and counts all of them. Return goes to the next, Shift+Return
// to the one before, and Escape closes. Searching and counting run on a thread of the pool; another text, another
// message and closing cancel both. Hidden until it is opened. GUI thread.
class FindBar : public QWidget {
    Q_OBJECT

public:
    explicit FindBar(QWidget* parent = nullptr);

    void open(SearchMode mode);
    bool isOpen() const { return m_isOpen; }
    // A search covers the whole document; an offset counts in that buffer. Null: there is nothing to search.
    void setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer);
    void setTexts(FieldTexts texts);  // what values are called
    // Where the next search begins.
    void setPosition(const LinkedSelection& selection);
    bool isSearching() const { return m_search.isRunning() || m_counting.isRunning(); }
    QString answer() const { return m_answers.value(0); }  // in full: "2 of 5 · orders-0, offset 17"
    // A line for an invalid text, and for what was not searched; hidden while it is empty. For the owner to lay out.
    ElidedLabel& note() const { return *m_note; }

Q_SIGNALS:
    void found(const brokerscope::SearchHit& hit);
    void opened();
    void closed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setUpLayout();
    SearchMode mode() const;
    SearchQuery query() const;
    bool isAtHit() const { return m_hit && m_hit->place == m_position; }
    void followText();
    void search(bool backwards);
    void take(const Result<SearchResult>& result);
    void count();
    void countAgain();
    void forget();
    QString matchesText() const;
    void showResult();
    void showProgress();
    void fitAnswer();
    void close();

    std::shared_ptr<OpenDocument> m_document;
    std::optional<FieldTexts> m_texts;
    BufferId m_buffer = BufferId::Main;
    SearchPlace m_position;
    bool m_isOpen = false;
    LatestWork m_search;
    LatestWork m_counting;
    std::optional<SearchHit> m_hit;
    std::optional<SearchMatches> m_matches;
    QString m_error;
    QStringList m_answers;  // the same, ever shorter
    std::shared_ptr<SearchProgress> m_progress;
    QTimer m_progressTimer;
    QComboBox* m_mode;
    QLineEdit* m_text;
    QLabel* m_answer;
    ElidedLabel* m_note;
};

}  // namespace brokerscope

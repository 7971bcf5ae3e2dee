#pragma once

#include "ui/inspector/search/message_search.h"
#include "ui/models/base/pool_work.h"
#include "ui/selection/selection_link.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QLineEdit;
class QToolButton;

namespace brokerscope {

class ElidedLabel;

// A bar for finding text, hex, a field's name or a value, and for going to an offset. Return finds the next,
// Shift+Return the one before, Escape closes. The search runs on a thread of the pool; one that takes a while says how
// far it is and can be stopped, and the next one, another text or another message stops it too. Hidden until it is
// opened. GUI thread.
class FindBar : public QWidget {
    Q_OBJECT

public:
    explicit FindBar(QWidget* parent = nullptr);

    void open(SearchMode mode);
    // A search covers the whole document; an offset counts in that buffer. Null: there is nothing to search.
    void setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer);
    void setTexts(FieldTexts texts);  // what values are called
    // Where the next search begins.
    void setPosition(const LinkedSelection& selection);
    bool isSearching() const { return m_work.isRunning(); }
    void stop();  // says how far it came
    QString answer() const;

Q_SIGNALS:
    void found(const brokerscope::SearchHit& hit);
    void closed();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setUpButtons();
    void search(bool backwards);
    void take(const Result<SearchResult>& result);
    void forget();
    void say(const QString& text);
    void showProgress();
    void updatePlaceholder();
    void close();

    std::shared_ptr<OpenDocument> m_document;
    std::optional<FieldTexts> m_texts;
    BufferId m_buffer = BufferId::Main;
    SearchPlace m_position;
    LatestWork m_work;
    std::shared_ptr<SearchProgress> m_progress;
    QTimer m_progressTimer;
    QComboBox* m_mode;
    QLineEdit* m_text;
    ElidedLabel* m_answer;
    ElidedLabel* m_longAnswer;
    QToolButton* m_stop = nullptr;
};

}  // namespace brokerscope

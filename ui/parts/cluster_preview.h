#pragma once

#include "core/workbench/preview/write_gate.h"
#include "ui/models/base/pool_work.h"

#include <QLabel>
#include <QTableView>
#include <QTimer>

namespace brokerscope {

class MessageBar;
class TextTable;
class TitleBar;

struct WriteQuestion {
    PreviewSource source;
    PlannedRequests requests;
    QString button;
    // Called without previews first, and with them once they are read. Empty: the writes are counted.
    std::function<QString(const std::vector<WritePreview>&)> headline = {};
    bool countsEffects = false;     // "Change 3 settings" may replace the headline and the button
    bool mayConfirmUnread = false;  // the user knows the requests, and they stay in the connected cluster
    int delayMs = 0;                // before anything is read
    QString refusal = {};           // why nothing can be sent; then nothing is read
    QString warning = {};           // below the headline
};

// The body of the question before a write. It passes the requests through reviewWrites() in the pool, and
// shows their destinations and effects. GUI thread.
class ClusterPreview : public QWidget {
    Q_OBJECT

public:
    explicit ClusterPreview(QWidget* parent);

    void ask(WriteQuestion question);
    void withdraw();
    const std::vector<WritePreview>& previews() const { return m_previews; }  // empty until read
    const WriteQuestion& question() const { return m_question; }
    const QString& refusal() const { return m_question.refusal; }  // the question's, or the error of the review
    bool isWaiting() const { return !m_isRead && !m_question.mayConfirmUnread && refusal().isEmpty(); }
    bool isDestructive() const;
    QString action() const;  // for the button

    MessageBar& banner() const { return *m_banner; }
    QTableView& table() const { return *m_table; }
    QLabel& destination() const { return *m_destination; }

Q_SIGNALS:
    void reviewed();
    void incrementalRequested();

private:
    void setUpLayout();
    void review();
    bool hasCountedAction() const;
    bool hasImplicitEffects() const;
    void showPreviews();
    void showBanner();
    void showFooter(std::size_t omittedRows);

    MessageBar* m_banner;
    TextTable* m_effects;
    QTableView* m_table;
    QLabel* m_destination;
    QLabel* m_incremental;
    WriteQuestion m_question;
    std::vector<WritePreview> m_previews;
    LatestWork m_review;
    QTimer m_delay;
    bool m_isRead = false;
};

}  // namespace brokerscope

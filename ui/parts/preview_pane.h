#pragma once

#include "core/workbench/preview/write_gate.h"
#include "ui/models/base/pool_work.h"

#include <QCheckBox>
#include <QFrame>
#include <QLabel>
#include <QPushButton>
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

// "Before you send": the one question before a write. It passes the requests through reviewWrites() in the pool, and
// shows their destinations and effects. Hidden unless it asks. GUI thread.
class PreviewPane : public QFrame {
    Q_OBJECT

public:
    explicit PreviewPane(QWidget* parent);

    void ask(WriteQuestion question);  // replaces an open one
    void withdraw();
    bool isAsking() const { return m_isAsking; }
    // These two are of the last question. An error of the review becomes its refusal.
    const WriteQuestion& question() const { return m_question; }
    const std::vector<WritePreview>& previews() const { return m_previews; }  // empty until read

    TitleBar& titleBar() const { return *m_title; }
    MessageBar& banner() const { return *m_banner; }
    QTableView& table() const { return *m_table; }
    QLabel& destination() const { return *m_destination; }
    QPushButton& sendButton() const { return *m_send; }
    QCheckBox& waiver() const { return *m_waiver; }  // hidden unless its owner shows it

Q_SIGNALS:
    void askingChanged(bool isAsking);  // while it is hidden, so that another widget can make room
    void focusReleased();               // it was withdrawn while it had the focus
    void confirmed();                   // after it is hidden
    void incrementalRequested();        // the same settings, without resetting the others

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setUpButtons();
    void setUpLayout();
    void review();
    void takeReview(const Result<std::vector<WritePreview>>& previews);
    bool hasCountedAction() const;
    bool hasImplicitEffects() const;
    QString action() const;
    void showPreviews();
    void showBanner();
    void showFooter(std::size_t omittedRows);
    void updateButton();

    TitleBar* m_title;
    MessageBar* m_banner;
    TextTable* m_effects;
    QTableView* m_table;
    QLabel* m_destination;
    QLabel* m_incremental;
    QPushButton* m_send;
    QPushButton* m_cancel;
    QCheckBox* m_waiver;
    WriteQuestion m_question;
    std::vector<WritePreview> m_previews;
    LatestWork m_review;
    QTimer m_delay;
    bool m_isRead = false;
    bool m_isAsking = false;
};

}  // namespace brokerscope

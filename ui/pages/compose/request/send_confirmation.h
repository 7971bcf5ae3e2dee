#pragma once

#include "ui/pages/compose/tabs/request_sender.h"
#include "ui/parts/preview_pane.h"

#include <QSet>

namespace brokerscope {

class ComposeHeader;
class MessageBar;
class TabController;

// Asks, in place of the response, before Compose sends what modifies the cluster. The question follows edits of the
// request and its target, so its button always sends what the question describes. GUI thread.
class SendConfirmation : public QObject {
    Q_OBJECT

public:
    SendConfirmation(CurrentTab& current, RequestSender& sender, TabController& tabs, ComposeHeader& header,
                     PreviewPane& pane, MessageBar& messages, QWidget& parent);

    void follow();  // an edit of the request
    PreviewPane& pane() const { return m_pane; }
    void withdraw() { m_pane.withdraw(); }
    void leaveCluster();  // withdraws the question, and asks about every API again
    // Sends the page's request: at once if it changes nothing or the user has waived the question, else after asking.
    void sendOrAsk();
    bool askIfNeeded();  // only the question of sendOrAsk(); false: it has none
    bool isAsking() const { return m_pane.isAsking(); }
    // For a change that only the cluster could reveal, such as an internal topic that would be created.
    void askBecause(const QString& reason);

Q_SIGNALS:
    void failed(const QString& reason);

private:
    struct Change {
        QString api;
        QString caveat = {};  // why the request may do something unexpected; then no waiver applies
        bool operator==(const Change&) const = default;
    };

    std::optional<Change> change() const;
    void ask(const Change& asked);
    void review(int delayMs);
    bool mayBeWaived(const QString& caveat) const;
    void followAsking(bool isAsking);
    bool hasTypedAddress() const;
    void confirm();
    void openIncremental();

    CurrentTab& m_current;
    RequestSender& m_sender;
    TabController& m_tabs;
    ComposeHeader& m_header;
    MessageBar& m_messages;
    Workbench& m_workbench;
    ReadingContext m_context;
    PreviewPane& m_pane;
    QSet<QString> m_waivedApis;
    Change m_asked;
    std::pair<ByteBuffer, QString> m_described;  // the frame and its target
    QString m_reason;                            // of askBecause(); empty: the request itself is the reason
};

}  // namespace brokerscope

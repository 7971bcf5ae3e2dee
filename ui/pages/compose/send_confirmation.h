#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/preview_pane.h"
#include "ui/pages/compose/tabs/request_sender.h"

#include <QSet>
#include <QTimer>

namespace brokerscope {

class ComposeHeader;
class ComposePanes;
class MessageBar;
class TabController;

// Asks, in place of the response, before Compose sends what modifies the cluster. The question follows edits of the
// request and its target, so its button always sends what the question describes. GUI thread.
class SendConfirmation : public QObject {
    Q_OBJECT

public:
    SendConfirmation(CurrentTab& current, RequestSender& sender, TabController& tabs, ComposeHeader& header,
                     ComposePanes& panes, MessageBar& messages, QWidget& parent);

    void follow();  // an edit of the request
    PreviewPane& pane() const { return m_pane; }
    void withdraw();
    void leaveCluster();  // withdraws the question, and asks about every API again
    // Sends the page's request: at once if it changes nothing or the user has waived the question, else after asking.
    void sendOrAsk();
    bool askIfNeeded();  // only the question of sendOrAsk(); false: it has none
    bool isAsking() const { return m_isAsking; }
    // For a change that only the cluster could reveal, such as an internal topic that would be created.
    void askBecause(const QString& reason);
    QString whatIsChanged() const;  // which topics and groups, where, and of which cluster

Q_SIGNALS:
    void failed(const QString& reason);

private:
    struct Change {
        QString api;
        QString caveat = {};  // why the bytes may do more than one request of that API; then no waiver applies
        bool operator==(const Change&) const = default;
    };

    std::optional<Change> change() const;
    void ask(const Change& asked);
    void lookUp();
    void confirm();
    void openIncremental();
    QString question(std::int32_t brokerId) const;
    // The cluster, and `target` or else the selected one, as sentences.
    QString destination(const QString& target = {}) const;

    CurrentTab& m_current;
    RequestSender& m_sender;
    TabController& m_tabs;
    ComposeHeader& m_header;
    ComposePanes& m_panes;
    MessageBar& m_messages;
    const QWidget& m_parent;
    Workbench& m_workbench;
    ReadingContext m_context;
    PreviewPane& m_pane;
    QSet<QString> m_waivedApis;
    bool m_isAsking = false;
    Change m_asked;
    std::pair<ByteBuffer, QString> m_described;  // the frame and its target
    std::optional<WritePreview> m_preview;
    LatestWork m_reading;
    QTimer m_typingPause;
    std::int32_t m_brokerId = -1;
    QString m_reason;             // of askBecause(); empty: the request itself is the reason
    std::uint64_t m_lookups = 0;  // of the target; only the latest counts
};

}  // namespace brokerscope

#pragma once

#include "ui/parts/request_draft.h"
#include <QObject>

namespace brokerscope {

class CurrentTab;
class MessageBar;
class TabController;

// Opens the request of an exchange in a tab, as bytes if no form can represent it. It is decoded in the background, and
// dropped if another tab is selected meanwhile. GUI thread.
class ExchangeOpener : public QObject {
    Q_OBJECT

public:
    ExchangeOpener(CurrentTab& current, TabController& tabs, MessageBar& messages, QObject* parent);

    void openExchange(const std::shared_ptr<const Exchange>& exchange);
    void openPausedExchange(const std::shared_ptr<const Exchange>& exchange);
    // With its target and its response. `isMasked`: its secrets are '*', which is reported.
    void restoreExchange(const std::shared_ptr<const Exchange>& exchange, bool isMasked);
    void sendAgain(const std::shared_ptr<const Exchange>& exchange, bool toItsBroker);

Q_SIGNALS:
    void exchangeOpened();
    void failed(const QString& reason);
    void sendRequested();
    void topicIdsOutdated();  // if the request that was just opened still has an id beside a topic's name

private:
    void openFrame(const std::shared_ptr<const Exchange>& exchange, const std::string& target,
                   std::function<void(const OpenedRequest& opened)> then, bool addsNames = false);

    CurrentTab& m_current;
    TabController& m_tabs;
    MessageBar& m_messages;
    std::shared_ptr<const Exchange> m_opening;  // null: none
};

}  // namespace brokerscope

#pragma once

#include "ui/workspace/page_controller.h"

class QJsonObject;

namespace brokerscope {

class ConversationPanel;
class ResponsePanel;
class TabController;

// Provides PageContext::produce. It opens the Produce dialog, sends its record as Compose's draft, and links the
// response of any Produce request to the written record. A child of the page. GUI thread.
class ProduceLauncher : public QObject {
    Q_OBJECT

public:
    ProduceLauncher(PageContext& context, TabController& tabs, ResponsePanel& response,
                    const ConversationPanel& conversation, QObject* parent);

    void linkToRecord(const SendResult& result);

Q_SIGNALS:
    void sendRequested();

private:
    void open(const QString& topic, int partition, const RecordView* original, std::optional<Partitioner> partitioner);
    void refuse(const QString& reason);
    void send(const QJsonObject& body);

    PageContext& m_context;
    TabController& m_tabs;
    ResponsePanel& m_response;
    const ConversationPanel& m_conversation;
    ClusterView m_view;
};

}  // namespace brokerscope

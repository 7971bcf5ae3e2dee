#pragma once

#include "ui/workspace/page_controller.h"

namespace brokerscope {

class ComposePage;

// Provides PageContext::produce. It opens the Produce dialog, sends its record as Compose's draft, and links the
// response of any Produce request to the written record. A child of the page. GUI thread.
class ProduceLauncher : public QObject {
    Q_OBJECT

public:
    ProduceLauncher(PageContext& context, ComposePage& page);

private:
    void open(const QString& topic, int partition, const RecordView* original, std::optional<Partitioner> partitioner);
    void refuse(const QString& reason);
    void send(const QJsonObject& body);
    void linkToRecord(const SendResult& result);

    PageContext& m_context;
    ComposePage& m_page;
    ClusterView m_view;
};

}  // namespace brokerscope

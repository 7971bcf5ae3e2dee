#include "ui/pages/compose/conversation/produce_launcher.h"

#include "core/exchange/brokers/node_values.h"
#include "core/payloads/payload_framing.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"
#include "ui/pages/compose/conversation/conversation_panel.h"
#include "ui/pages/compose/conversation/produce_dialog.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/request_draft.h"
#include "ui/widgets/message_bar.h"

#include "ui/pages/compose/request/tab_controller.h"
#include <QJsonDocument>
#include <QMessageBox>

namespace brokerscope {
namespace {

NewRecord recordToResend(const RecordView& record) {
    const auto copy = [](const NullableBytes& part) {
        return part.isNull ? std::nullopt : std::optional(ByteBuffer(part.bytes.begin(), part.bytes.end()));
    };
    NewRecord copied{copy(record.key), copy(record.value), {}, {}};
    RecordHeaders headers(record);
    for (RecordHeaderView header; headers.next(header);) {
        copied.headers.push_back({std::string(header.key), copy(header.value)});
    }
    return copied;
}

}  // namespace

ProduceLauncher::ProduceLauncher(PageContext& context, TabController& tabs, ResponsePanel& response,
                                 const ConversationPanel& conversation, QObject* parent)
    : QObject(parent), m_context(context), m_tabs(tabs), m_response(response), m_conversation(conversation) {
    context.produce = std::bind_front(&ProduceLauncher::open, this);
    connect(&context.session, &ClusterSession::clusterChanged, this,
            [this](const ClusterView& view) { m_view = view; });
    connect(&tabs, &TabController::currentChanged, this, [this] {
        if (const TabResponse* shown = m_tabs.current()->response();
            shown != nullptr && !shown->isOfEarlierConnection) {
            linkToRecord(shown->result);
        }
    });
}

void ProduceLauncher::open(const QString& topic, int partition, const RecordView* original,
                           std::optional<Partitioner> partitioner) {
    const TopicInfo* info = m_view.snapshot != nullptr ? m_view.snapshot->topic(topic.toStdString()) : nullptr;
    if (info == nullptr || info->partitions.empty()) {
        refuse(m_view.snapshot == nullptr ? tr("Not connected. Connect to a broker first.")
                                          : tr("The cluster reports no partitions of this topic."));
        return;
    }
    if (original != nullptr && (original->isBroken || original->large != nullptr || isConnectSecret(*original))) {
        refuse(isConnectSecret(*original) ? tr("This record holds a secret and cannot be resent.")
                                          : tr("This record was not read completely and cannot be resent."));
        return;
    }
    const NewRecord record = original != nullptr ? recordToResend(*original) : NewRecord();
    auto* dialog = new ProduceDialog(m_context.reading.ofCluster(), *info, partition,
                                     original != nullptr ? &record : nullptr, &m_context.window);
    const PartitionerChoice configured = m_context.workbench.settings().partitioner;
    dialog->setPartitioner(configured.setting.empty() ? PartitionerChoice{partitioner} : configured);
    if (m_context.session.isReadOnly()) {
        dialog->messages().showMessage(StatusKind::Warning,
                                       tr("The connection is read-only. The record opens in Compose but is not sent."));
    }
    connect(dialog, &ProduceDialog::composed, this, &ProduceLauncher::send);
    connect(&m_context.session, &ClusterSession::replaced, dialog, &QDialog::reject);
    dialog->open();
}

void ProduceLauncher::refuse(const QString& reason) {
    auto* box = new QMessageBox(QMessageBox::Warning, tr("Produce"), reason, QMessageBox::Close, &m_context.window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

void ProduceLauncher::send(const QJsonObject& body) {
    const SchemaRegistry& registry = m_context.reading.registry();
    const int version = startingVersion(registry, m_view.versions.get(), api_key::kProduce);
    auto read = registry.request(api_key::kProduce, version).and_then([&body](const auto& layout) {
        return draftFromJson(layout->spec, QJsonDocument(body).toJson().toStdString());
    });
    if (!read) {
        refuse(QString::fromStdString(read.error().text()));
        return;
    }
    m_context.workspace.go({Page::Compose});
    m_tabs.openComposed({api_key::kProduce, static_cast<std::int16_t>(version), "auto", {}, std::move(read->draft), {}},
                        tr("The record has not been sent yet."));
    Q_EMIT sendRequested();
}

void ProduceLauncher::linkToRecord(const SendResult& result) {
    MessageBar& outcome = m_response.outcome();
    // An address that the user names may be another cluster's.
    if (result.exchange->apiKey != api_key::kProduce || result.response == nullptr || result.routing.empty() ||
        !m_response.isShowing(*result.exchange) || m_response.isOfSecondCluster() || outcome.kind() != StatusKind::Ok) {
        return;
    }
    const EntityNames names = entityNames(m_view.snapshot.get());
    const auto written = messageEntities(bodyOf(result.response), topicLookup(names)).partitions;
    if (written.size() != 1 || m_conversation.nextButton() != nullptr) {
        return;
    }
    const Location record{.page = Page::Topics,
                          .object = {.topic = QString::fromStdString(written.front().topic),
                                     .partition = written.front().partition,
                                     .offset = integerField(written.front().node, "baseOffset", -1)},
                          .source = SourceId::Live};
    QPushButton* link = outcome.addLink(tr("Show record"));
    connect(link, &QPushButton::clicked, this, [this, record] { m_context.workspace.go(record); });
    connect(&m_context.session, &ClusterSession::replaced, link, &QWidget::hide);
}

}  // namespace brokerscope

#include "ui/pages/compose/conversation/produce_dialog.h"

#include "core/base/strings/base64.h"
#include "core/value/json_reader.h"
#include "ui/forms/draft_tree.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/pages/compose/request/payload_dialog.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kPartitionByKey = -1;
const QString kBatchPath = QStringLiteral("topicData[0].partitionData[0].records");

QJsonObject singleBatchBody(const TopicInfo& topic, int partition, ByteView batch) {
    constexpr int kAllReplicas = -1;
    constexpr int kTimeoutMs = 10'000;
    const QJsonObject partitionData{{QStringLiteral("index"), partition},
                                    {QStringLiteral("records"), QString::fromStdString(toBase64(batch))}};
    const QJsonObject topicData{{QStringLiteral("name"), QString::fromStdString(topic.name)},
                                {QStringLiteral("topicId"), QString::fromStdString(topic.id.toString())},
                                {QStringLiteral("partitionData"), QJsonArray{partitionData}}};
    return {{QStringLiteral("acks"), kAllReplicas},
            {QStringLiteral("timeoutMs"), kTimeoutMs},
            {QStringLiteral("topicData"), QJsonArray{topicData}}};
}

}  // namespace

ProduceDialog::ProduceDialog(const ReadingContext& context, TopicInfo topic, int partition, const NewRecord* original,
                             QWidget* parent)
    : QDialog(parent)
    , m_topic(std::move(topic))
    , m_draft(FieldTexts(context.registry()))
    , m_partition(new QComboBox(this))
    , m_messages(new MessageBar(this)) {
    constexpr QSize kSize(760, 620);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(original != nullptr ? tr("Edit and resend") : tr("Produce a record"));
    NewRecord withHeaders;
    if (original != nullptr) {
        withHeaders.headers = original->headers;
    }
    withHeaders.timestampMs = m_draft.context().nowMs;  // which is renewed at the end
    const auto spec = *context.registry().spec("ProduceRequest");
    const QJsonDocument body(singleBatchBody(m_topic, 0, batchOfRecords({&withHeaders, 1})));
    m_draft.setDraft(std::move(draftFromJson(spec, body.toJson().toStdString())->draft), spec->validVersions.max);

    auto* destination = new QHBoxLayout;
    destination->addWidget(new ElidedLabel(QString::fromStdString(m_topic.name), ElidedLabel::Rank::Heading, this), 1);
    destination->addWidget(m_partition);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(destination);
    m_key = new PayloadEditor(context, m_topic.name, RecordSide::Key, original, this);
    layout->addWidget(m_key);
    layout->addWidget(makeHeaders(context));
    m_value = new PayloadEditor(context, m_topic.name, RecordSide::Value, original, this);
    layout->addWidget(m_value, 1);
    layout->addWidget(m_messages);
    layout->addWidget(makeButtons());
    setUpPartitions(partition);
    connect(m_key, &PayloadEditor::edited, m_value, &PayloadEditor::cancelEncoding);
    connect(m_value, &PayloadEditor::loaded, this, [this] {
        if (focusWidget() == nullptr || focusWidget() == m_partition) {
            m_value->setFocus();
        }
    });
    resize(firstSize(kSize, *this));
}

void ProduceDialog::setUpPartitions(int partition) {
    m_partition->setAccessibleName(tr("Partition"));
    m_partition->setToolTip(tr("By key: the configuration's partitioner, or else the one that fits the loaded keys"));
    m_partition->addItem(tr("Partition by key"), kPartitionByKey);
    for (const PartitionInfo& each : m_topic.partitions) {
        m_partition->addItem(tr("Partition %1").arg(each.index), each.index);
    }
    m_partition->setCurrentIndex(std::max(0, m_partition->findData(partition)));
    // Another key belongs in its own partition, unless the user has selected one.
    const auto following = connect(m_key, &PayloadEditor::edited, this, [this] { m_partition->setCurrentIndex(0); });
    connect(m_partition, &QComboBox::activated, this, [following] { disconnect(following); });
}

void ProduceDialog::setPartitioner(PartitionerChoice partitioner) {
    m_partitioner = std::move(partitioner);
    if (!m_partitioner.known) {
        m_partition->setItemText(0, tr("Select a partition"));
        askForPartition(StatusKind::Warning);
        return;
    }
    const std::string_view client = kPartitioners.at(static_cast<std::size_t>(*m_partitioner.known)).client;
    m_partition->setItemText(0, tr("Partition by key (%1)").arg(QString::fromUtf8(client)));
}

void ProduceDialog::askForPartition(StatusKind kind) {
    const QString setting = QString::fromStdString(m_partitioner.setting);
    m_messages->showMessage(kind,
                            setting.isEmpty() ? tr("No known partitioner fits all keys of this topic.")
                                              : tr("The partition of a key cannot be computed for %1.").arg(setting),
                            tr("Select the partition for a record that has a key."));
}

ProduceDialog::~ProduceDialog() {
    delete m_headers;  // before its model
}

QWidget* ProduceDialog::makeHeaders(const ReadingContext& context) {
    constexpr int kVisibleRows = 5;
    m_headers = new DraftTree(m_draft, this);
    m_headers->setAccessibleName(tr("Record headers"));
    m_headers->setHeaderHidden(true);
    m_headers->setFrameShape(QFrame::StyledPanel);
    m_headers->setFixedHeight((kVisibleRows * rowHeight()) + (2 * m_headers->frameWidth()));
    m_headers->showOnly(kBatchPath + QStringLiteral("[0].records[0].headers"));
    connect(m_headers, &DraftTree::blobEditorRequested, this,
            [this, context](const QModelIndex& cell) { openPayloadDialog(context, m_draft, cell, this); });
    return m_headers;
}

QWidget* ProduceDialog::makeButtons() {
    const QKeySequence keys(Qt::CTRL | Qt::Key_Return);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton* produce = buttons->addButton(tr("Produce"), QDialogButtonBox::AcceptRole);
    produce->setToolTip(tr("Send the record from Compose (%1)").arg(keys.toString(QKeySequence::NativeText)));
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    new QShortcut(keys, this, this, [this] { accept(); });
    return buttons;
}

void ProduceDialog::accept() {
    m_key->encode([this](const PayloadEditor::Bytes& key) {
        m_value->encode([this, key](const PayloadEditor::Bytes& value) { finish(key, value); });
    });
}

void ProduceDialog::finish(const PayloadEditor::Bytes& key, const PayloadEditor::Bytes& value) {
    if (isHidden()) {
        return;  // cancelled while it was encoding
    }
    if (const InvalidFields invalid = m_draft.invalidFields(); !invalid.isEmpty()) {
        m_messages->showMessage(StatusKind::Error, tr("A header is invalid."), invalid.front().input.reason);
        return;
    }
    int partition = m_partition->currentData().toInt();
    if (partition == kPartitionByKey && key && !m_partitioner.known) {
        askForPartition(StatusKind::Error);
        m_partition->setFocus();
        return;
    }
    for (const auto& [name, bytes] : {std::pair{"key", &key}, std::pair{"value", &value}}) {
        const QModelIndex row =
            m_draft.indexOfPath(kBatchPath + QStringLiteral("[0].records[0].") + QLatin1String(name));
        *bytes ? m_draft.setData(row, arrayOf(**bytes)) : m_draft.editor().setNull(row, true);
    }
    m_draft.stampRecords(QDateTime::currentMSecsSinceEpoch());
    if (partition == kPartitionByKey) {
        partition = m_partitioner.partitionOf(key, static_cast<std::int32_t>(m_topic.partitions.size())).value_or(0);
    }
    QDialog::accept();
    Q_EMIT composed(singleBatchBody(m_topic, partition, m_draft.node(m_draft.indexOfPath(kBatchPath)).content()));
}

}  // namespace brokerscope

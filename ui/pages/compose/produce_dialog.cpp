#include "ui/pages/compose/produce_dialog.h"

#include "core/base/base64.h"
#include "ui/forms/list_tools.h"
#include "ui/forms/record_tables.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/message_bar.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonObject>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>

namespace brokerscope {
namespace {

constexpr int kPartitionByKey = -1;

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
    , m_batch(context)
    , m_headers(m_batch)
    , m_partition(new QComboBox(this))
    , m_messages(new MessageBar(this)) {
    constexpr QSize kSize(760, 620);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(original != nullptr ? tr("Edit and resend") : tr("Produce a record"));
    NewRecord withHeaders;
    if (original != nullptr) {
        withHeaders.headers = original->headers;
    }
    m_batch.setBytes(batchOfRecords({&withHeaders, 1}));
    m_headers.showRecord(0, 0);

    auto* destination = new QHBoxLayout;
    destination->addWidget(new ElidedLabel(QString::fromStdString(m_topic.name), ElidedLabel::Rank::Heading, this), 1);
    destination->addWidget(m_partition);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(destination);
    m_key = new PayloadEditor(context, m_topic.name, RecordSide::Key, original, this);
    layout->addWidget(m_key);
    layout->addWidget(makeHeaders());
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
    m_partition->setToolTip(
        tr("By key: the partitioner that fits the loaded keys, or else Java's; partition 0 for a null key"));
    m_partition->addItem(tr("Partition by key"), kPartitionByKey);
    for (const PartitionInfo& each : m_topic.partitions) {
        m_partition->addItem(tr("Partition %1").arg(each.index), each.index);
    }
    m_partition->setCurrentIndex(std::max(0, m_partition->findData(partition)));
    // Another key belongs in its own partition, unless the user has selected one.
    const auto following = connect(m_key, &PayloadEditor::edited, this, [this] { m_partition->setCurrentIndex(0); });
    connect(m_partition, &QComboBox::activated, this, [following] { disconnect(following); });
}

void ProduceDialog::setPartitioner(std::optional<Partitioner> partitioner) {
    m_partitioner = partitioner.value_or(Partitioner::Java);
    const std::string_view client = kPartitioners.at(static_cast<std::size_t>(m_partitioner)).client;
    m_partition->setItemText(0, tr("Partition by key (%1)").arg(QString::fromUtf8(client)));
    if (!partitioner) {
        m_messages->showMessage(StatusKind::Warning, tr("No known partitioner fits all keys of this topic."),
                                tr("To replace or delete a key, select the partition that has it."));
    }
}

QWidget* ProduceDialog::makeHeaders() {
    constexpr int kVisibleRows = 3;
    auto* section = new QWidget(this);
    QTableView* table = makeRecordTable(m_headers, tr("Record headers"), section);
    table->setFrameShape(QFrame::StyledPanel);
    table->setFixedHeight(headerHeight() + kVisibleRows * rowHeight() + 2 * table->frameWidth());
    table->horizontalHeader()->setStretchLastSection(false);
    table->horizontalHeader()->setSectionResizeMode(DraftHeaderTableModel::ValueColumn, QHeaderView::Stretch);
    fitColumn(*table, DraftHeaderTableModel::KeyColumn, QStringLiteral("kafka_dlt-exception-message"));
    const auto add = [this, table] {
        if (const int row = m_headers.rowCount(); m_headers.add(row)) {
            table->setCurrentIndex(m_headers.index(row, DraftHeaderTableModel::KeyColumn));
            table->edit(table->currentIndex());
        }
    };
    const auto remove = [this, table] { m_headers.remove(table->currentIndex().row()); };
    auto* tools = new ListTools(*table,
                                {{QStringLiteral("add"), tr("Add header"), RowCommand::Add, add},
                                 {QStringLiteral("delete"), tr("Remove header"), RowCommand::Remove, remove}},
                                section);
    auto* layout = new QGridLayout(section);
    layout->setContentsMargins({});
    layout->addWidget(new QLabel(tr("Headers"), section), 0, 0);
    layout->addWidget(tools, 0, 1, Qt::AlignRight);
    layout->addWidget(table, 1, 0, 1, 2);
    return section;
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
    if (const auto& invalid = m_batch.invalidCells().inputs; !invalid.empty()) {
        m_messages->showMessage(StatusKind::Error, tr("A header is invalid."), invalid.begin()->second.reason);
        return;
    }
    DraftBatch batch = m_batch.batch(0).clone();
    setDraftField(batch.head.root, "baseTimestamp", static_cast<std::int64_t>(QDateTime::currentMSecsSinceEpoch()));
    setDraftField(batch.record(0), "key", key ? DraftValue(*key) : DraftValue(DraftNull{}));
    setDraftField(batch.record(0), "value", value ? DraftValue(*value) : DraftValue(DraftNull{}));
    int partition = m_partition->currentData().toInt();
    if (partition == kPartitionByKey) {
        partition =
            key ? keyPartition(m_partitioner, *key, static_cast<std::int32_t>(m_topic.partitions.size())).value_or(0)
                : 0;
    }
    QDialog::accept();
    Q_EMIT composed(singleBatchBody(m_topic, partition, *composeDraftBatch(batch)->bytes));
}

}  // namespace brokerscope

#include "ui/pages/reference/reference_key_partition.h"

#include "core/base/hex.h"
#include "core/codec/byte_writer.h"
#include "core/records/writing/partitioner.h"
#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/text_table.h"
#include "ui/widgets/title_bar.h"

#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>
#include <QTableView>

#include <limits>

namespace brokerscope {
namespace {

constexpr int kExamplePartitions = 12;
constexpr int kKeyFieldWidth = 420;

enum class KeyFormat : std::uint8_t { Text, Hex, Int32, Int64 };

// Numbers are big-endian, as Kafka's serializers write them.
Result<ByteBuffer> typedKeyBytes(const QString& text, KeyFormat format) {
    const std::string utf8 = text.toStdString();
    if (format == KeyFormat::Text) {
        return ByteBuffer(utf8.begin(), utf8.end());
    }
    if (format == KeyFormat::Hex) {
        return fromHex(utf8);
    }
    bool isNumber = false;
    const qlonglong number = format == KeyFormat::Int32 ? text.toInt(&isNumber) : text.toLongLong(&isNumber);
    if (!isNumber) {
        return failure(MessageId::Other,
                       {ReferenceKeyPartition::tr("Enter a whole number that fits the type.").toStdString()});
    }
    ByteWriter bytes;
    bytes.putFixed(static_cast<std::uint64_t>(number), format == KeyFormat::Int32 ? 4 : 8);
    return bytes.finish();
}

}  // namespace

ReferenceKeyPartition::ReferenceKeyPartition(QWidget* parent)
    : QWidget(parent)
    , m_format(new SegmentedControl({tr("Text"), tr("Hex"), tr("int32"), tr("int64")}, this))
    , m_key(new QLineEdit(QStringLiteral("customer-42"), this))
    , m_partitions(new QSpinBox(this))
    , m_bytes(new QLabel(this))
    , m_results(new TextTable(
          {{"client", tr("Client")}, {"partition", tr("Partition")}, {"calculation", tr("Calculation")}}, 1, 2, this)) {
    m_format->setAccessibleName(tr("Key format"));
    m_key->setAccessibleName(tr("Key"));
    m_key->setMaximumWidth(kKeyFieldWidth);
    m_partitions->setAccessibleName(tr("Partition count"));
    m_partitions->setRange(1, std::numeric_limits<int>::max());
    m_partitions->setValue(kExamplePartitions);
    m_partitions->setMaximumWidth(kKeyFieldWidth);
    m_bytes->setTextFormat(Qt::PlainText);
    m_bytes->setWordWrap(true);
    auto* form = new QFormLayout;
    form->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    form->setSpacing(Metrics::Spacing);
    form->addRow(m_format);
    form->addRow(tr("Key"), m_key);
    form->addRow(tr("Partitions (n)"), m_partitions);
    form->addRow(m_bytes);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(new TitleBar(tr("Partition of a key"), TitleBar::Height::Panel, this));
    layout->addLayout(form);
    layout->addWidget(m_results->makeView("partition-by-client", tr("Partition by client"), this), 1);
    connect(m_format, &SegmentedControl::currentIndexChanged, this, &ReferenceKeyPartition::calculate);
    connect(m_key, &QLineEdit::textChanged, this, &ReferenceKeyPartition::calculate);
    connect(m_partitions, &QSpinBox::valueChanged, this, &ReferenceKeyPartition::calculate);
    calculate();
}

void ReferenceKeyPartition::calculate() {
    const auto key = typedKeyBytes(m_key->text(), static_cast<KeyFormat>(m_format->currentIndex()));
    if (!key) {
        m_bytes->setText(QString::fromStdString(key.error().text()));
        m_results->setTexts({});
        return;
    }
    m_bytes->setText(
        tr("Bytes hashed: %1. The serialized key counts, so enter one with a schema ID as hex.").arg(key->size()));
    std::vector<QStringList> rows;
    for (const PartitionerInfo& info : kPartitioners) {
        const auto partition = keyPartition(info.partitioner, *key, m_partitions->value());
        rows.push_back({QString::fromUtf8(info.client), partition ? QString::number(*partition) : tr("any"),
                        QString::fromUtf8(info.formula)});
    }
    m_results->setTexts(rows);
}

}  // namespace brokerscope

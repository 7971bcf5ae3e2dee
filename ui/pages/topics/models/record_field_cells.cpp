#include "ui/pages/topics/models/record_field_cells.h"

#include "core/base/hex.h"
#include "core/base/strings/text_scan.h"
#include "core/payloads/formats/json_walker.h"
#include "core/records/header_number.h"
#include "core/value/filter/filter_literal.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxCachedFieldCells = 10'000;
constexpr qsizetype kMaxValuesOfCell = 20;
constexpr std::size_t kMaxBytesOfCellValue = 256;

QString cellValueText(ByteView bytes) {
    const ByteView start = bytes.first(std::min(bytes.size(), kMaxBytesOfCellValue));
    const QString text =
        isPlainText(bytes) ? QString::fromUtf8(asText(start)) : QString::fromStdString("0x" + toHex(start));
    return start.size() < bytes.size() ? text + u'…' : text;
}

QString headerCellText(const NullableBytes& value) {
    return value.isNull ? QStringLiteral("null")
                        : cellValueText(value.bytes) + QString::fromStdString(headerNumberSuffix(value.bytes));
}

}  // namespace

QString RecordField::title() const {
    const QString text = visibleText(QString::fromStdString(name));
    return isHeader ? QCoreApplication::translate("TopicCells", "header %1").arg(text) : text;
}

RecordFieldCells::RecordFieldCells(const TopicRowContext& context)
    : m_fields(context)
    , m_payloads(context.payloads, context.topic, context.limits, withoutLookups())
    , m_secrets(*context.registry, {}, context.limits)
    , m_internalTopic(TopicRecordReader(*context.registry).topic(context.decodedAs))
    , m_texts(kMaxCachedFieldCells) {}

QString RecordFieldCells::text(const RecordField& field, const TopicPiece& piece, const TopicRow& row) {
    const std::pair key(&row, field.title());
    if (const QString* known = m_texts.object(key)) {
        return *known;
    }
    m_fields.setRow(piece, row);
    QStringList values = read(field);
    if (values.size() > kMaxValuesOfCell) {
        values.resize(kMaxValuesOfCell);
        values.append(QStringLiteral("…"));
    }
    QString text = visibleText(values.join(QStringLiteral(", ")));
    m_texts.insert(key, new QString(text));
    return text;
}

QStringList RecordFieldCells::read(const RecordField& field) {
    QStringList values;
    const auto add = [&values](const QString& text) {
        values.append(text);
        return values.size() > kMaxValuesOfCell;
    };
    const RecordView* record = m_fields.record();
    if (record == nullptr || isConnectSecret(*record) || m_fields.piece().batchOf(m_fields.row()).isControl) {
        return values;
    }
    if (field.isHeader) {
        RecordHeaders headers(*record);
        for (RecordHeaderView header; headers.next(header);) {
            if (header.key == field.name && add(headerCellText(header.value))) {
                break;
            }
        }
        return values;
    }
    const auto path = FilterPath::parse(field.name);
    if (path && m_internalTopic != nullptr) {
        const bool hasSecret = m_secrets.masked(*m_internalTopic, *record).has_value();
        m_fields.visitPath(*path, [&](const FilterValue& value) {
            return value.isLeaf() &&
                   add(hasSecret ? QStringLiteral("***") : cellValueText(asBytes(writtenValue(value))));
        });
    } else if (path) {
        m_payloads.visitPath(*record, sideOf(*path), std::span(path->steps).subspan(1),
                             [&add](std::string_view json) { return add(cellValueText(asBytes(unquotedJson(json)))); });
    }
    return values;
}

}  // namespace brokerscope

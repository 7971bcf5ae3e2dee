#include "ui/models/message/comparison_rows.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/comparison/cluster_differences.h"
#include "core/records/compression/compression_type.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/comparison_texts.h"
#include "ui/models/message/open_document.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>

namespace brokerscope {
namespace {

using ComparedKind = ComparisonRow::Kind;

bool isFieldOfBatch(const ComparedValue& value, std::string_view name) {
    const NodeRef& node = value.node;
    return node.isValid() && !node.isUnread() && node.field() != nullptr && node.field()->spec->jsonName == name &&
           isBatchOrMessage(node.parent());
}

bool isOnBothBatches(const ComparedField& field, std::string_view name) {
    return isFieldOfBatch(field.sides[0], name) && isFieldOfBatch(field.sides[1], name);
}

class RowBuilder {
    Q_DECLARE_TR_FUNCTIONS(RowBuilder)

public:
    RowBuilder(ComparisonRows& result, bool withEqual) : m_result(result), m_withEqual(withEqual) {}

    void add(std::size_t position) {
        const ComparedField& field = m_result.comparison.fields[position];
        const ComparedPlace place = placeOf(field);
        ComparisonRow row{.name = place.name, .fields = {position}};
        if (field.verdict == ComparedField::Verdict::Expected) {
            row.name.prepend(place.group.isEmpty() ? QString() : place.group + QStringLiteral(" › "));
            m_expected.push_back(std::move(row));
        } else if (field.verdict == ComparedField::Verdict::Different) {
            addDifference(rowsOf(place.group), std::move(row));
        } else if (m_withEqual) {
            rowsOf(place.group).push_back(std::move(row));
        } else if (m_groups.contains(place.group)) {
            const std::int64_t count = integerField(field.present().node.parent(), "recordsCount", 1);
            row.kind = ComparedKind::EqualRecords;
            row.name = count > 1 ? tr("Records 0–%1").arg(count - 1) : tr("Record 0");
            rowsOf(place.group).push_back(std::move(row));
        }
    }

    void finish() {
        if (!m_expected.empty()) {
            const QString name =
                countText(m_result.comparison.expectedCount, tr("expected difference"), tr("expected differences"));
            m_result.rows.push_back({.kind = ComparedKind::Expected, .name = name, .children = std::move(m_expected)});
        }
    }

private:
    // Elements that were paired by position have two names: "range / sticky".
    ComparedPlace placeOf(const ComparedField& field) const {
        const ComparedPlace left = comparedPlace(*m_result.documents[0], field.sides[0]);
        const ComparedPlace right = comparedPlace(*m_result.documents[1], field.sides[1]);
        ComparedPlace place = field.sides[0].node.isValid() ? left : right;
        if (left.group != right.group && !left.group.isEmpty() && !right.group.isEmpty()) {
            place.group = QStringLiteral("%1 / %2").arg(left.group, right.group);
        }
        return place;
    }

    std::vector<ComparisonRow>& rowsOf(const QString& group) {
        if (group.isEmpty()) {
            return m_result.rows;
        }
        if (!m_groups.contains(group)) {
            m_groups.insert(group, m_result.rows.size());
            m_result.rows.push_back({.kind = ComparedKind::Group, .name = group});
        }
        return m_result.rows[m_groups.value(group)].children;
    }

    const ComparedField& fieldAt(std::size_t position) const { return m_result.comparison.fields[position]; }

    // False: the field needs a row of its own.
    bool extend(ComparisonRow& row, std::size_t position) const {
        const ComparedField& field = fieldAt(position);
        if (row.kind == ComparedKind::Producer &&
            (isOnBothBatches(field, "producerEpoch") || isOnBothBatches(field, "baseSequence"))) {
            row.fields.push_back(position);
            return true;
        }
        if (row.fields.empty() || row.fields.back() + 1 != position || !isRecordValue(field.present())) {
            return false;
        }
        const ComparedValue& first = fieldAt(row.fields.front()).present();
        if (!isRecordValue(first) || first.part != field.present().part) {
            return false;
        }
        row.kind = ComparedKind::Records;
        row.name = tr("Records %1–%2").arg(first.node.elementIndex()).arg(field.present().node.elementIndex());
        row.fields.push_back(position);
        return true;
    }

    void addDifference(std::vector<ComparisonRow>& rows, ComparisonRow row) {
        if (!rows.empty() && extend(rows.back(), row.fields.front())) {
            return;
        }
        const ComparedField& field = fieldAt(row.fields.front());
        if (isOnBothBatches(field, "producerId")) {
            row.kind = ComparedKind::Producer;
            row.name = tr("ProducerId, epoch, sequence");
        } else if (isOnBothBatches(field, "attributes") &&
                   ((field.sides[0].node.node().integer ^ field.sides[1].node.node().integer) & ~kCompressionMask) ==
                       0) {
            row.kind = ComparedKind::Compression;
            row.name = tr("Compression");
        }
        rows.push_back(std::move(row));
        ++m_result.differenceCount;
    }

    ComparisonRows& m_result;
    bool m_withEqual;
    QHash<QString, std::size_t> m_groups;  // positions in m_result.rows
    std::vector<ComparisonRow> m_expected;
};

ComparedSide comparedSideOf(OpenDocument& document) {
    return {.message = document.parts().front(),
            .open = [&document](const DocumentPart&, const NodeRef& node) { return document.openNow(node); },
            .topicName = document.context().topicName};
}

}  // namespace

// A scratch copy of the document itself would repeat the IDs of its decompressed buffers.
std::shared_ptr<OpenDocument> copyForComparison(const OpenDocument& document) {
    DocumentContext context = document.context();
    context.payloads = nullptr;
    OpenDocument unopened(document.message(), std::move(context));
    unopened.hideAlso(document.alsoHidden());
    return unopened.scratchCopy({});
}

ComparisonRows compareDocuments(const std::array<std::shared_ptr<OpenDocument>, 2>& copies, bool withEqual,
                                const CancelToken& cancel, ComparedPair pair) {
    const DocumentContext& context = copies[0]->context();
    MessageComparisonOptions options{
        .withEqual = withEqual, .maxDecompressed = context.limits.decompressed, .cancel = cancel};
    options.isEdit = pair == ComparedPair::OriginalAndEdited;
    if (pair == ComparedPair::OfTwoClusters) {
        options.alsoExpected = [registry = context.registry](const NodeRef& left, const NodeRef& right) {
            return expectedBetweenClusters(*registry, left, right);
        };
    }
    ComparisonRows result;
    result.documents = copies;
    result.comparison = compareMessages(comparedSideOf(*copies[0]), comparedSideOf(*copies[1]), options);
    RowBuilder builder(result, withEqual);
    for (std::size_t i = 0; i < result.comparison.fields.size() && !cancel.isCancelled(); ++i) {
        builder.add(i);
    }
    builder.finish();
    return result;
}

}  // namespace brokerscope

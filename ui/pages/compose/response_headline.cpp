#include "ui/pages/compose/response_headline.h"

#include "core/exchange/exchange_info.h"
#include "core/schema/api_keys.h"
#include "core/text/assignment_text.h"
#include "core/topology/node_values.h"
#include "core/workbench/detail/write_outcome.h"
#include "ui/models/base/field_texts.h"
#include "ui/parts/exchange_texts.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

struct HeadlineWording {
    Q_DECLARE_TR_FUNCTIONS(ResponseHeadline)
};

// Empty unless all errors of the response are of partitions and have the same code.
QString sharedPartitionError(const SchemaRegistry& registry, const SendResult& result,
                             const MessageEntities& entities) {
    constexpr std::size_t kMaxHeadlineItems = 6;
    const ErrorSummary& errors = result.exchange->errors;
    const ErrorCodeInfo* error = errors.findings.empty() ? nullptr : registry.errorCode(errors.findings.front().code);
    if (error == nullptr || !entities.isComplete) {
        return {};
    }
    Assignment failed;
    for (const PartitionEntry& entry : entities.partitions) {
        if (entry.node.kind() == NodeKind::Struct &&
            integerField(entry.node, "errorCode", 0) == errors.findings.front().code) {
            failed.push_back({entry.topic, {}, TaskRole::Active, {entry.partition}, {}});
        }
    }
    // A coordinator also returns these errors for a commit that it has appended but not seen replicated.
    const bool mayBeApplied = error->name == "COORDINATOR_NOT_AVAILABLE" || error->name == "NOT_COORDINATOR" ||
                              writeOutcomeOf(registry, result) == WriteOutcome::Unknown;
    const bool isRefusedCommit = result.exchange->apiKey == api_key::kOffsetCommit && !mayBeApplied;
    if (failed.size() != errors.count || (failed.size() == 1 && !isRefusedCommit)) {
        return {};
    }
    QString text = QString::fromStdString(
        assignmentText(std::make_shared<const Assignment>(normalized(failed)), kMaxHeadlineItems) + ", " + error->name);
    if (failed.size() < entities.partitions.size()) {
        text += HeadlineWording::tr(" (%1 of %2 partitions)").arg(failed.size()).arg(entities.partitions.size());
    }
    return isRefusedCommit ? HeadlineWording::tr("Not committed: %1").arg(text) : text;
}

// Empty unless the request names many partitions and all succeeded. Their list would push the table out of sight.
QString manyPartitionsText(const Exchange& exchange, const MessageEntities& asked, const MessageEntities& returned) {
    constexpr std::size_t kMaxHeadlinePartitions = 2;
    const std::size_t count = returned.partitions.size();
    if (!exchange.errors.isEmpty() || !returned.isComplete || count <= kMaxHeadlinePartitions ||
        count != asked.partitions.size()) {
        return {};
    }
    const QString topics = returned.topics.size() == 1 ? QString::fromStdString(returned.topics.front())
                                                       : HeadlineWording::tr("%1 topics").arg(returned.topics.size());
    return HeadlineWording::tr("%1 partitions of %2").arg(count).arg(topics);
}

}  // namespace

QString responseHeadline(const SchemaRegistry& registry, const SendResult& result, const EntityNames& names) {
    const Exchange& exchange = *result.exchange;
    const bool isDecoded = result.response != nullptr && !result.response->hasErrors();
    const MessageEntities entities =
        messageEntities(isDecoded ? bodyOf(result.response) : NodeRef(), topicLookup(names));
    if (QString error = sharedPartitionError(registry, result, entities); !error.isEmpty()) {
        return error;
    }
    QString info =
        QString::fromStdString(exchangeInfoOfTrees(registry, exchange, result.request, result.response)).simplified();
    const MessageEntities asked =
        messageEntities(result.request != nullptr ? bodyOf(result.request) : NodeRef(), topicLookup(names));
    if (QString many = manyPartitionsText(exchange, asked, entities); !many.isEmpty()) {
        return many;
    }
    if (asked.topics.size() == 1 && asked.topics == entities.topics) {
        info.replace(QString::fromStdString("; " + asked.topics.front() + '-'), HeadlineWording::tr("; partition "));
    }
    return info.isEmpty() ? outcomeText(registry, exchange) : info;
}

}  // namespace brokerscope

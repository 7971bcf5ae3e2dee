#include "core/workbench/client/write_outcome.h"

#include "core/base/strings/control_characters.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/message_entities.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/await_result.h"
#include "core/workbench/mutation.h"
#include "core/workbench/workbench.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct WriteOutcomeRow {
    std::string_view name;
    std::string_view text;
};
// By WriteOutcome.
constexpr std::array kWriteOutcomeRows{
    WriteOutcomeRow{}, WriteOutcomeRow{"notApplied", "Not applied: the request was not sent."},
    WriteOutcomeRow{"unknown", "Outcome unknown: the request was sent and may have been applied."},
    WriteOutcomeRow{"unknown", "Possibly not written: LogAppendTimeMs is earlier than the request. Kafka responds "
                               "like this to a repeated sequence number, with the offset of the earlier batch."}};

// Brokers also return these after they have made the change.
bool isInconclusiveError(const SchemaRegistry& registry, const ErrorFinding& error) {
    const ErrorCodeInfo* info = registry.errorCode(error.code);
    return info != nullptr && (info->name == "REQUEST_TIMED_OUT" || info->name == "UNKNOWN_SERVER_ERROR" ||
                               info->name == "NOT_ENOUGH_REPLICAS_AFTER_APPEND");
}

bool startsWithProducerId(const PartitionEntry& partition) {
    BatchEntry batch;
    return BatchIterator(bytesField(partition.node, "records")).next(batch) && batch.kind == EntryKind::Batch &&
           BatchHeader::read(batch.bytes).producerId >= 0;
}

// A new batch gets -1 or the broker's time as its LogAppendTimeMs. A duplicate gets the timestamp of the first copy,
// whatever the topic's message.timestamp.type. A broker's clock that is behind looks the same, so this is no proof.
bool looksLikeDuplicate(const SendResult& sent) {
    const auto isEarlier = [&sent](const PartitionEntry& partition) {
        const std::int64_t appendTimeMs = integerField(partition.node, "logAppendTimeMs", -1);
        return integerField(partition.node, "errorCode", 0) == 0 && appendTimeMs >= 0 &&
               appendTimeMs < sent.exchange->times.wallMs;
    };
    return sent.exchange->apiKey == api_key::kProduce && sent.request != nullptr && sent.response != nullptr &&
           std::ranges::any_of(messageEntities(bodyOf(sent.response), {}).partitions, isEarlier) &&
           std::ranges::any_of(messageEntities(bodyOf(sent.request), {}).partitions, startsWithProducerId);
}

}  // namespace

WriteOutcome writeOutcomeOf(const SchemaRegistry& registry, const SendResult& sent) {
    const Exchange& exchange = *sent.exchange;
    if (!exchange.apiKey ||
        !changesOf(registry, *exchange.apiKey, exchange.apiVersion.value_or(-1), bodyOf(sent.request))) {
        return WriteOutcome::None;
    }
    const auto isInconclusive = [&registry](const ErrorFinding& error) { return isInconclusiveError(registry, error); };
    if (failureOf(exchange) || exchange.noResponseByDesign ||
        std::ranges::any_of(exchange.errors.findings, isInconclusive)) {
        return WriteOutcome::Unknown;
    }
    return looksLikeDuplicate(sent) ? WriteOutcome::PossibleDuplicate : WriteOutcome::None;
}

WriteOutcome writeOutcomeWithoutResult(bool isWrite, bool mayHaveBeenSent) {
    if (!isWrite) {
        return WriteOutcome::None;
    }
    return mayHaveBeenSent ? WriteOutcome::Unknown : WriteOutcome::NotApplied;
}

// WorkbenchSession::send() counts the requests that are handed to a connection as the future's progress.
bool mayHaveBeenSent(const QFuture<Result<SendResult>>& sending) {
    if (sending.resultCount() > 0) {
        if (const Result<SendResult> result = sending.resultAt(0);
            result || result.error().id != MessageId::Cancelled) {
            return result.has_value();
        }
    }
    return sending.progressValue() > 0;
}

std::vector<std::string> disconnectAndListUnknownWrites(Workbench& workbench, const SchemaRegistry& registry) {
    const ExchangeId before{workbench.exchanges()->status().appended};
    workbench.disconnectFromCluster();
    std::ignore = awaitResult(workbench.refresh());  // fails at once, but only after the disconnect
    const ClusterSettings& settings = workbench.settings();
    std::vector<std::string> lines;
    for (const auto& exchange : workbench.exchanges()->since(before)) {
        SendResult sent;
        sent.exchange = exchange;
        sent.request = requestTree(registry, *exchange, settings.schemas, settings.limits);
        const ApiInfo* api = registry.api(exchange->apiKey.value_or(-1));
        if (exchange->failure && writeOutcomeOf(registry, sent) == WriteOutcome::Unknown) {
            lines.push_back(
                escapedControls(fmt::format("{} to {}. {}", api != nullptr ? api->name : "A request",
                                            exchange->broker.toString(), writeOutcomeText(WriteOutcome::Unknown)),
                                LineBreaks::Escaped));
        }
    }
    return lines;
}

std::string_view writeOutcomeText(WriteOutcome outcome) {
    return kWriteOutcomeRows.at(static_cast<std::size_t>(outcome)).text;
}

std::string_view writeOutcomeName(WriteOutcome outcome) {
    return kWriteOutcomeRows.at(static_cast<std::size_t>(outcome)).name;
}

}  // namespace brokerscope

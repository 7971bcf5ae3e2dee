#include "app/cli/requests/producer_verdict.h"

#include "core/records/committed_view.h"
#include "core/records/record_reader.h"
#include "core/topology/node_values.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedValues = 3;

// Nothing: the response does not have the whole log.
std::optional<std::vector<std::string>> committedValues(const SendResult& fetch) {
    const NodeRef partition = bodyOf(fetch.response).find("responses[0].partitions[0]").value_or(NodeRef());
    std::vector<AbortedTransaction> aborted;
    for (const NodeRef& one : elementsField(partition, "abortedTransactions")) {
        aborted.push_back({integerField(one, "producerId", -1), integerField(one, "firstOffset", -1)});
    }
    CommittedView view(std::move(aborted));
    std::vector<std::string> values;
    std::int64_t lastOffset = -1;
    RecordReader reader;
    BatchIterator entries(bytesField(partition, "records"));
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); reader.next();) {
            const RecordView& record = reader.record();
            lastOffset = record.offset;
            const auto marker = readControlRecord(record);
            const auto control = reader.header().isControl() && marker ? std::optional(*marker) : std::nullopt;
            const std::string_view value = asText(record.value.bytes);
            if (view.visit(reader.header(), control) == CommittedState::Visible) {
                values.emplace_back(value.substr(0, value.find_last_not_of("\r\n") + 1));
            }
        }
    }
    const std::int64_t end = integerField(partition, "lastStableOffset", -1);
    return end >= 0 && lastOffset >= end - 1 ? std::optional(values) : std::nullopt;
}

}  // namespace

ProducerResult judgeProducer(const ProducerClaims& claims, const SendResult& fetch) {
    const auto log = committedValues(fetch);
    if (!log) {
        return {.message = "the topic could not be read to its end in one Fetch of 1 MiB"};
    }
    std::map<ProducerVerdict, std::set<std::string>> values;
    std::set<std::string> written;
    for (const std::string& value : *log) {
        constexpr std::size_t kMaxQuotedValue = 60;
        if (!claims.isOk.contains(value)) {
            return {.message =
                        "the topic has a value that is no line of the input: " + value.substr(0, kMaxQuotedValue)};
        }
        if (!written.insert(value).second) {
            values[ProducerVerdict::Duplicated].insert(value);
        } else if (value != *written.rbegin()) {
            values[ProducerVerdict::Reordered].insert(value);
        }
    }
    for (const auto& [value, isOk] : claims.isOk) {
        if (!isOk || !written.contains(value)) {
            values[isOk ? ProducerVerdict::Lost : ProducerVerdict::Failed].insert(value);
        }
    }
    ProducerVerdict verdict = claims.problem.empty() ? ProducerVerdict::Ok : ProducerVerdict::NotRun;
    std::vector<std::string> parts;
    for (const auto& [kind, names] : values) {
        verdict = std::min(verdict, kind);
        const auto end = std::next(names.begin(), static_cast<std::ptrdiff_t>(std::min(names.size(), kMaxNamedValues)));
        parts.push_back(fmt::format("{} {} ({}{})", names.size(), ProducerResult{kind}.verdictName(),
                                    fmt::join(names.begin(), end, ", "), end == names.end() ? "" : ", ..."));
    }
    parts.push_back(claims.problem.empty() ? claims.lastError : claims.problem);
    std::erase(parts, "");
    return {verdict,
            fmt::format("{}", fmt::join(parts, "; ")),
            written.size(),
            values[ProducerVerdict::Lost].size(),
            values[ProducerVerdict::Duplicated].size(),
            values[ProducerVerdict::Reordered].size(),
            values[ProducerVerdict::Failed].size()};
}

}  // namespace brokerscope

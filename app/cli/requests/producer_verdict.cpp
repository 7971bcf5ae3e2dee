#include "app/cli/requests/producer_verdict.h"

#include "core/base/strings/text_scan.h"
#include "core/exchange/brokers/node_values.h"
#include "core/records/control_record.h"
#include "core/records/record_reader.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedValues = 3;

// In the order of the log. Nothing: the response does not have all of it. A committed reader would stop at the first
// open transaction, so the Fetch reads uncommitted, and the markers decide here.
std::optional<std::vector<std::string>> committedValues(const SendResult& fetch) {
    const NodeRef partition = bodyOf(fetch.response).find("responses[0].partitions[0]").value_or(NodeRef());
    using ValuesByOffset = std::map<std::int64_t, std::string>;
    ValuesByOffset committed;
    std::map<std::int64_t, ValuesByOffset> open;  // by producer id
    std::int64_t lastOffset = -1;
    RecordReader reader;
    BatchIterator entries(bytesField(partition, "records"));
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); reader.next();) {
            const RecordView& record = reader.record();
            const BatchHeader& header = reader.header();
            lastOffset = record.offset;
            ValuesByOffset& values = header.isTransactional() ? open[header.producerId] : committed;
            if (!header.isControl()) {
                const std::string_view value = asText(record.value.bytes);
                values[record.offset] = value.substr(0, value.find_last_not_of("\r\n") + 1);
                continue;
            }
            if (const auto marker = readControlRecord(record); marker && marker->type == ControlRecord::kCommit) {
                committed.insert(values.begin(), values.end());
            }
            open.erase(header.producerId);
        }
    }
    std::vector<std::string> values;
    std::ranges::transform(committed, std::back_inserter(values), &ValuesByOffset::value_type::second);
    const std::int64_t end = integerField(partition, "highWatermark", -1);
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
            return {.message = "the topic has a value that is no line of the input: " +
                               std::string(leadingCharacters(value, kMaxQuotedValue))};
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

#include "app/cli/proxy/finding_output.h"

#include "app/cli/streams/status_colour.h"
#include "core/base/strings/control_characters.h"
#include "core/text/groups/finding_text.h"
#include "core/text/groups/group_event_text.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

void printFindingText(const CommandContext& context, const Finding& finding) {
    const std::string time = findingTimeText(finding);
    const auto safe = [](const std::string& text) { return escapedControls(text, LineBreaks::Escaped); };
    const std::string head = fmt::format("{} {}", severityName(finding.severity), safe(finding.code));
    context.line(fmt::format("{}: {}\n  {}{}.\n  {}{}{}\n  Evidence: {}",
                             context.colours() ? inColourOf(finding.severity, head) : head, safe(subjectText(finding)),
                             safe(finding.message), finding.certainty == Certainty::Inferred ? " (inferred)" : "",
                             safe(finding.advice), finding.next.empty() ? "" : "\n  Next: " + safe(finding.next),
                             time.empty() ? "" : "\n  Time: " + time,
                             escapedControls(findingEvidenceText(finding), LineBreaks::Kept)));
}

}  // namespace

void printFinding(const CommandContext& context, const Finding& finding, bool isJson) {
    if (!isJson) {
        printFindingText(context, finding);
        return;
    }
    using OrderedJson = nlohmann::ordered_json;
    const auto part = [](const std::optional<std::string>& text) { return text ? OrderedJson(*text) : OrderedJson(); };
    const FindingSubject& subject = finding.subject;
    OrderedJson records = OrderedJson::array();
    for (const RecordPlace& record : finding.records) {
        records.push_back({{"partition", record.partition}, {"offset", record.offset}});
    }
    OrderedJson lines = OrderedJson::array();
    for (const LogPlace& line : finding.lines) {
        lines.push_back({{"file", line.file}, {"line", line.number}});
    }
    OrderedJson fields = OrderedJson::array();
    for (const Citation& citation : finding.citations) {
        if (!citation.field.empty()) {
            fields.push_back({{"frame", exchangeNumber(citation.place.exchange)}, {"path", citation.field}});
        }
    }
    OrderedJson blocking = OrderedJson::array();
    for (const auto& [topic, partition, offset] : finding.blockingRecords) {
        blocking.push_back({{"topic", topic}, {"partition", partition}, {"offset", offset}});
    }
    OrderedJson episodes = OrderedJson::array();
    for (const auto& [fromMs, toMs, count] : finding.episodes) {
        episodes.push_back({{"from", eventTime(fromMs)}, {"to", eventTime(toMs)}, {"count", count}});
    }
    const OrderedJson object{{"code", finding.code},
                             {"severity", severityName(finding.severity)},
                             {"subject",
                              {{"clientId", part(subject.clientId)},
                               {"group", part(subject.group)},
                               {"topic", part(subject.topic)},
                               {"broker", subject.broker ? OrderedJson(*subject.broker) : OrderedJson()}}},
                             {"count", finding.count},
                             {"message", finding.message},
                             {"advice", finding.advice},
                             {"evidence", finding.evidence},
                             {"records", records},
                             {"lines", lines},
                             {"certainty", certaintyName(finding.certainty)},
                             {"time", eventTime(finding.timeMs)},
                             {"title", finding.title},
                             {"effectOf", finding.effectOf.empty() ? OrderedJson() : OrderedJson(finding.effectOf)},
                             {"effects", finding.effects},
                             {"fields", fields},
                             {"affectedGroups", finding.affectedGroups},
                             {"blockingRecords", blocking},
                             {"firstTime", eventTime(finding.firstMs)},
                             {"next", finding.next.empty() ? OrderedJson() : OrderedJson(finding.next)},
                             {"episodes", episodes},
                             {"ongoing", finding.isOngoing ? OrderedJson(*finding.isOngoing) : OrderedJson()}};
    context.line(object.dump(-1, ' ', true, OrderedJson::error_handler_t::replace));
}

}  // namespace brokerscope

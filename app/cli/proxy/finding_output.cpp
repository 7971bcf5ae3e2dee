#include "app/cli/proxy/finding_output.h"

#include "core/base/control_characters.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {

void printFinding(const CommandContext& context, const Finding& finding, bool isJson) {
    if (!isJson) {
        const auto safe = [](const std::string& text) { return escapedControls(text, LineBreaks::Escaped); };
        context.line(fmt::format("{} {}: {}\n  {}.\n  {}\n  Evidence: frame {}", severityName(finding.severity),
                                 finding.code, safe(finding.subject.toString()), safe(finding.message), finding.advice,
                                 fmt::join(finding.evidence, ", ")));
        return;
    }
    using OrderedJson = nlohmann::ordered_json;
    const auto part = [](const std::optional<std::string>& text) { return text ? OrderedJson(*text) : OrderedJson(); };
    const FindingSubject& subject = finding.subject;
    const OrderedJson object{
        {"code", finding.code},
        {"severity", severityName(finding.severity)},
        {"subject",
         {{"clientId", part(subject.clientId)}, {"group", part(subject.group)}, {"topic", part(subject.topic)}}},
        {"count", finding.count},
        {"message", finding.message},
        {"advice", finding.advice},
        {"evidence", finding.evidence}};
    context.line(object.dump(-1, ' ', true, OrderedJson::error_handler_t::replace));
}

}  // namespace brokerscope

#include "core/text/groups/finding_text.h"
#include "core/base/strings/utc_time.h"
#include "core/groups/events/undated_time.h"
#include <algorithm>

#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_event_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

std::string findingEvidenceText(const Finding& finding) {
    std::string text = finding.evidence.empty() ? "" : fmt::format("frame {}; ", fmt::join(finding.evidence, ", "));
    if (const Citation* cited = mainExchangeCitation(finding); cited != nullptr && !cited->field.empty()) {
        text += fmt::format("{} in frame {}; ", escapedName(cited->field), exchangeNumber(cited->place.exchange));
    }
    for (std::size_t i = 0; i < finding.records.size(); ++i) {
        const bool isNewPartition = i == 0 || finding.records[i].partition != finding.records[i - 1].partition;
        text += isNewPartition ? fmt::format("__consumer_offsets-{} @ ", finding.records[i].partition) : "";
        text += std::to_string(finding.records[i].offset) + (i + 1 < finding.records.size() ? ", " : "; ");
    }
    for (const LogPlace& line : finding.lines) {
        text += escapedName(line.toString()) + "; ";
    }
    const std::string time = finding.timeMs > 0 ? eventTime(finding.timeMs) : std::string();
    return text + (time.empty() ? "time unknown" : time);
}

std::string findingTimeText(const Finding& finding) {
    constexpr std::size_t kDateLength = 10;
    constexpr std::size_t kLengthInSeconds = 19;
    if (finding.episodes.empty() || finding.timeMs <= 0 || isUndated(finding.timeMs) ||
        (finding.code == "NOT_OBSERVED" && finding.lines.empty())) {
        return {};
    }
    const std::string from = utcTime(finding.episodes.back().fromMs).substr(0, kLengthInSeconds);
    const std::string to = utcTime(finding.episodes.back().toMs).substr(0, kLengthInSeconds);
    std::string text = from;
    if (to != from) {
        text += " to " + (to.starts_with(from.substr(0, kDateLength)) ? to.substr(to.find('T') + 1) : to);
    }
    std::ranges::replace(text, 'T', ' ');
    text += " UTC";
    if (finding.episodes.size() > 1) {
        std::uint64_t listed = 0;
        for (const FindingEpisode& episode : finding.episodes) {
            listed += episode.count;
        }
        text += fmt::format(", the latest of {}{} episodes", listed < finding.count ? "more than " : "",
                            finding.episodes.size());
    }
    if (!finding.isOngoing) {
        return text + "; not known to be over";
    }
    return text + (*finding.isOngoing ? "; ongoing" : "; over");
}

}  // namespace brokerscope

// Text logs, separated by form feeds, through to their timelines, reports and findings.
#include "core/capture/log_lines/log_secrets.h"
#include "core/groups/timeline_set.h"
#include "core/investigation/detectors/group_findings.h"
#include "core/investigation/text_logs/log_excerpt.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/text/groups/group_report.h"
#include "tests/support/concluded_events.h"

#include <algorithm>

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    TextLogs logs({.nowMs = 1'800'000'000'000});
    for (std::string_view rest = asText(ByteView(data, size)); !rest.empty();) {
        const std::string_view text = rest.substr(0, rest.find('\f'));
        rest.remove_prefix(std::min(rest.size(), text.size() + 1));
        const MemoryByteSource file(ByteBuffer(text.begin(), text.end()));
        if ((isTextLog(file) && !logs.read("log", file, [](std::uint64_t) { return true; })) ||
            readLogExcerpt(file, {"log", 2, 1}) || maskedCredentials(text).empty() != text.empty()) {
            __builtin_trap();
        }
    }
    const auto events = logs.takeEvents();
    for (const LoggedProblem& problem : logs.takeProblems()) {
        if (!findingKinds().contains(problem.finding) || problem.lines.empty()) {
            __builtin_trap();
        }
    }
    TimelineSet timelines;
    timelines.append(std::vector(events.begin(), events.end()));
    timelines.finish();
    for (const auto& [group, timeline] : timelines.timelines()) {
        groupFindings(*timeline.snapshot());
        if (timelineReport(*timeline.snapshot(), groupEvents(*timeline.snapshot())).empty() ||
            timeline.status().duplicates > 0) {
            __builtin_trap();
        }
    }
    return 0;
}

#include "app/cli/output/log_reports.h"

#include "core/base/strings/control_characters.h"
#include "core/base/strings/counted.h"

#include <algorithm>

namespace brokerscope {

void printLogReports(const CommandContext& context, const std::vector<TextLogReport>& reports) {
    std::uint64_t unrelated = 0;
    for (const TextLogReport& report : reports) {
        if (report.isUnrelated && report.notes.empty()) {
            ++unrelated;
            continue;
        }
        context.remark("bscope: " + escapedControls(report.file, LineBreaks::Escaped) + ": " + report.toString());
    }
    if (unrelated > 0) {
        context.remark("bscope: " + counted(unrelated, "other file has", "other files have") +
                       " no group events and no known errors");
    }
    if (std::ranges::any_of(reports, &TextLogReport::assumesZone)) {
        context.remark("bscope: --log-zone sets the zone of times that have none");
    }
}

}  // namespace brokerscope

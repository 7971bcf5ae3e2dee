#include "app/cli/output/log_reports.h"

#include "core/base/control_characters.h"

#include <algorithm>

namespace brokerscope {

void printLogReports(const CommandContext& context, const std::vector<TextLogReport>& reports) {
    for (const TextLogReport& report : reports) {
        context.remark("bscope: " + escapedControls(report.file, LineBreaks::Escaped) + ": " + report.toString());
    }
    if (std::ranges::any_of(reports, &TextLogReport::assumesZone)) {
        context.remark("bscope: --log-zone sets the zone of times that have none");
    }
}

}  // namespace brokerscope

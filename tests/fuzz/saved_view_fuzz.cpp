// The View block of a recording, through to its reports and findings.
#include "core/investigation/detectors/group_findings.h"
#include "core/investigation/saved_view.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/group_report_json.h"
#include "tests/support/concluded_events.h"

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (const auto view = readSavedView(ByteView(data, size))) {
        for (const SharedTimeline& timeline : view->timelines) {
            groupFindings(*timeline);
            timelineReport(*timeline, groupEvents(*timeline));
            timelineJson(*timeline);
        }
        if (readSavedView(savedViewPayload(*view)) == nullptr) {
            __builtin_trap();
        }
    }
    return 0;
}

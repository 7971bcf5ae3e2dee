#include "core/base/bytes.h"
#include "core/investigation/events/star_file.h"
#include "core/investigation/events/stored_events.h"
#include "core/text/groups/cost_text.h"

#include <cstdlib>

// What was read can be written and read again, merged and worded.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const auto file = parseStarFile(asText(ByteView(data, size)));
    if (!file) {
        return 0;
    }
    if (parseStarFile(starFileText(*file)) != *file) {
        std::abort();
    }
    std::vector<InvestigationEvent> live = file->events;
    live.resize(live.size() / 2);
    for (const InvestigationEvent& event : withStoredEvents(live, {.events = file->events, .recorded = file->events})) {
        static_cast<void>(costLine(event) + comparisonText(event));
    }
    return 0;
}

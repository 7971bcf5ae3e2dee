#include "core/base/bytes.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/star_file.h"
#include "core/text/groups/stored_events.h"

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
    std::vector<EventSentence> live = file->events;
    live.resize(live.size() / 2);
    for (const EventSentence& event : withStoredEvents(live, {.events = file->events, .recorded = file->events})) {
        static_cast<void>(costLine(event) + comparisonText(event));
    }
    return 0;
}

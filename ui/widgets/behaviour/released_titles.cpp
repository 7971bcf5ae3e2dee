#include "ui/widgets/behaviour/released_titles.h"

#include <array>

namespace brokerscope {
namespace {

struct RenamedTitle {
    const char* current = "";
    const char* released = "";
};
constexpr auto kRenamedTitles = std::to_array<RenamedTitle>({
    {"Array elements", "Elements of the array"},
    {"Assignment", "Current"},
    {"Average/s", "A second"},
    {"Batch fields", "Fields of the batch"},
    {"Batch records", "Records of the batch"},
    {"Broker API", "In answer to"},
    {"Broker value", "The broker says"},
    {"Calculation", "How"},
    {"Change", "Difference"},
    {"Check results", "The answer to the chosen question"},
    {"Check", "Question"},
    {"Checks", "Questions"},
    {"Client versions", "Known here"},
    {"Commit time", "Commit"},
    {"Component", "Part of Kafka"},
    {"Connect", "Connected"},
    {"Connection steps", "How the connection came about"},
    {"Consume rate", "Consumed"},
    {"Description", "Meaning"},
    {"Description", "What it is about"},
    {"Diagnostic", "Remark"},
    {"Differences", "What differs"},
    {"Duration", "Took"},
    {"Field", "Fact"},
    {"Fields of the selected object", "Facts of the chosen object"},
    {"ID", "Id"},
    {"Key", "About"},
    {"Lag (read_committed)", "Up to stable"},
    {"Lag rate", "Lag changes"},
    {"Leader partitions", "Leads"},
    {"Log record", "In record"},
    {"Log value", "The log says"},
    {"Max unassigned", "Unowned up to"},
    {"Max", "max"},
    {"Note", "Remark"},
    {"Operation", "What it did"},
    {"Override", "Set"},
    {"Partitions", "Has"},
    {"Peak/s", "Most in one"},
    {"Possible cause", "Why it may differ"},
    {"Queue", "Queued"},
    {"Receive", "Read"},
    {"Record fields", "Numbers of the record"},
    {"Records with this key", "Records about the same"},
    {"Releases", "Releases that have it"},
    {"Replayed", "Now"},
    {"Response differences", "Differences of the answers"},
    {"Response", "Answer"},
    {"Retained size", "Size kept"},
    {"Retained", "Kept"},
    {"Running hash (int32)", "Hash after it (int32)"},
    {"Send", "Sent"},
    {"Size", "Bytes"},
    {"Start offset", "Since offset"},
    {"Started", "Began"},
    {"State size", "State"},
    {"Subscription", "Subscribed to"},
    {"Suggested action", "What to do"},
    {"Time", "When"},
    {"Timing of recent requests", "Times of the last requests"},
    {"Tombstone size", "Size of them"},
    {"Transactional ID", "In the log as"},
    {"Transactional ID", "Transactional id"},
    {"Trigger", "Why"},
    {"Type", "Kind"},
    {"Unstable in", "As an unstable version"},
    {"Value", "What it says"},
    {"Wait", "Waited"},
    {"Written at", "Set by record"},
    {"Member", "Member ID"},
});

}  // namespace

QStringList storedTitlesOf(const QString& title) {
    QStringList titles{title};
    for (const RenamedTitle& renamed : kRenamedTitles) {
        if (title == QLatin1String(renamed.current)) {
            titles.append(QLatin1String(renamed.released));
        }
    }
    return titles;
}

}  // namespace brokerscope

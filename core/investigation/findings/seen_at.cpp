#include "core/investigation/findings/seen_at.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string PartitionField::path() const {
    static constexpr auto kPaths = std::to_array<std::string_view>({
        "",
        "response.topics[{1}].partitions[{2}].committedOffset",
        "response.groups[{0}].topics[{1}].partitions[{2}].committedOffset",
        "request.topics[{1}].partitions[{2}].committedOffset",
        "request.topics[{1}].partitions[{2}].fetchOffset",
        "response.responses[{1}].partitions[{2}].records",
        "response.responses[{1}].partitions[{2}].lastStableOffset",
        "request.topics",
    });
    return fmt::format(fmt::runtime(kPaths.at(static_cast<std::size_t>(kind))), group, topic, partition);
}

Occurrence occurrenceOf(std::int64_t timeMs, std::initializer_list<SeenAt> evidence, std::string detail,
                        std::int64_t value) {
    Occurrence occurrence{timeMs, {}, std::move(detail), static_cast<double>(value)};
    for (const SeenAt& at : evidence) {
        occurrence.evidence.push_back(at.number);
        occurrence.fields.push_back(at.field.path());
    }
    return occurrence;
}

}  // namespace brokerscope

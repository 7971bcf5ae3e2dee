#include "core/storage/state/record_subject.h"

#include <fmt/format.h>

namespace brokerscope {

std::string deletionText(const StateObjectId& object, const FactPath& path) {
    const std::string_view kind = objectKindName(object.kind);
    return path.empty() ? fmt::format("{} {}", kind, object.id)
                        : fmt::format("{} {}: {}", kind, object.id, factName(path));
}

}  // namespace brokerscope

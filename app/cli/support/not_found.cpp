#include "app/cli/support/not_found.h"

#include "core/base/strings/nearest_name.h"
#include "core/text/formats/assignment_text.h"

#include <fmt/format.h>

namespace brokerscope {

std::string notFoundSentence(std::string_view kind, const std::string& name, const std::vector<std::string>& known) {
    const std::string nearest = nearestName(name, known);
    return fmt::format("{} \"{}\" not found (or hidden by ACLs).{}", kind, escapedName(name),
                       nearest.empty() || nearest == name ? ""
                                                          : fmt::format(" Did you mean \"{}\"?", escapedName(nearest)));
}

}  // namespace brokerscope

#include "core/workbench/preview/write_preview.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {

std::string WritePreview::onlyResource() const {
    const bool isOne = !effects.empty() && std::ranges::count(effects, effects.front().resource,
                                                              &WriteEffect::resource) == std::ssize(effects);
    return isOne ? effects.front().resource : std::string();
}

std::vector<std::string> WritePreview::sentences() const {
    std::vector<std::string> all = warnings;
    if (!problems.empty()) {
        all.push_back(fmt::format("The preview is incomplete: {}.", fmt::join(problems, "; ")));
    } else if (effects.empty()) {
        all.emplace_back(caveats.empty() ? "No value would change."
                                         : "No listed value differs, but there may be other effects.");
    }
    return all;
}

}  // namespace brokerscope

#pragma once

#include <string>
#include <vector>

namespace brokerscope {

// Expands * and ? in the last part of each path, which the shells of Windows leave to the program. Matches ignore case
// and are sorted by name. A path that exists, or that matches nothing, stays as it is.
void expandWildcards(std::vector<std::string>& paths);

}  // namespace brokerscope

#pragma once

#include "core/investigation/findings/episode.h"

namespace brokerscope {

// Applies the rows of resources/finding_relations.json in order; docs/development/extending.md has the keys. It
// removes the parts that repeat others, and links effects with their causes. Thread safe.
void relateEpisodes(std::vector<EpisodePart>& parts);
// Whether the part is in that named set of the same file.
bool isInRelationSet(const EpisodePart& part, const std::string& set);
// The codes that a code may explain.
std::vector<std::string> explainedCodes(const std::string& code);

}  // namespace brokerscope

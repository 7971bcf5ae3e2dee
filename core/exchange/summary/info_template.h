#pragma once

#include "core/exchange/summary/info_paths.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope {

// The template language of the one-line `info` of exchanges and records, as resources/exchange_info.json describes it.
// Any thread.

// Where placeholders get their values.
struct InfoScope {
    InfoRoots root;
    std::function<std::string(std::string_view name)> derived;  // a placeholder without a dot; empty: no value
    bool isOk = false;                                          // the condition {ok}
    InfoPaths* collected = nullptr;  // has the values at all paths of the parts; null: each is searched when needed
};

// Adds the paths that the placeholders of a part name.
void addInfoPaths(InfoPaths& paths, std::string_view part);

// Appends one filled part, or nothing if a placeholder has no value or a condition fails. Secrets have no value.
void appendInfoTemplate(std::string& text, std::string_view part, const InfoScope& scope);

// Appends `part`, after `separator` unless either text is empty.
void addInfoPart(std::string& text, std::string_view separator, const std::string& part);
// "a, b, c and 2 more". `total` may exceed the items; `isComplete`: no more than that exist.
std::string infoList(const std::vector<std::string>& items, std::size_t total, bool isComplete = true,
                     std::string_view separator = ", ");
// Valid UTF-8, cut after 1,000 bytes.
std::string boundedInfo(std::string_view line);

}  // namespace brokerscope

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A line taken apart around the statement in it. One rule serves JSON, CSV and logfmt, also nested: if the statement is
// inside a quoted string, that string is the message and the rest is its envelope.
struct UnwrappedLine {
    std::string message;                 // unescaped; it may have several lines, also from several strings
    std::string container;               // the text that had the message as a string; empty: there is none
    std::vector<std::string> envelopes;  // the innermost first
};

// The position of a statement of interest in a text; npos: it has none.
using AnchorFinder = std::size_t (*)(std::string_view text);

UnwrappedLine unwrapLogLine(std::string_view line, AnchorFinder findAnchor);

// The container, pod, process or file that a collector names, for logs of several processes; empty: none.
std::string logOrigin(std::string_view line);

}  // namespace brokerscope

#include "core/base/strings/diagnostic_line.h"

#include "core/base/strings/control_characters.h"

namespace brokerscope {
namespace {

// Some sentences begin with the path already, or with its end: "correlationId: …" at header.correlationId.
std::string withPath(const std::string& path, const std::string& text) {
    if (path.empty() || text.starts_with(path)) {
        return text;
    }
    const std::string head = text.substr(0, text.find(": "));
    const bool isItsEnd =
        path.size() > head.size() && path.ends_with(head) && path[path.size() - head.size() - 1] == '.';
    return isItsEnd ? path + text.substr(head.size()) : path + ": " + text;
}

}  // namespace

std::string diagnosticLine(const Diagnostic& diagnostic) {
    std::string line(severityName(diagnostic.severity));
    line += " at byte " + std::to_string(diagnostic.span.offset);
    if (!diagnostic.path.empty()) {
        line += ", " + diagnostic.path;
    }
    // Sentences quote what foreign bytes say, and a path has the keys of a payload's maps.
    return escapedControls(line + ": " + diagnostic.text(), LineBreaks::Escaped);
}

std::string problemLine(const Diagnostic& problem) {
    std::string line(severityName(problem.severity));
    line += ": ";
    return line + escapedControls(withPath(problem.path, problem.text()), LineBreaks::Escaped);
}

std::string errorLine(const Error& error) {
    std::string line;
    if (error.where) {
        line += "byte " + std::to_string(error.where->offset) + ": ";
    }
    return line + escapedControls(withPath(error.path, error.text()), LineBreaks::Escaped);
}

}  // namespace brokerscope

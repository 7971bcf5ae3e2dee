#pragma once

#include "app/cli/support/command_context.h"
#include "core/proxy/fault_rule.h"

#include <QDateTime>

namespace brokerscope {

// The rules of --rules and --rule. Borrows the context. Not thread safe. Errors: Other, with the file and line.
class RuleSource {
public:
    RuleSource(const CommandContext& context, std::string file, std::vector<std::string> lines);

    Result<std::vector<FaultRule>> read();
    // Nothing until two calls in a row find the same new content, so that a half-written file is not applied.
    std::optional<Result<std::vector<FaultRule>>> readIfChanged();
    const std::string& file() const { return m_file; }

private:
    using Content = std::expected<std::string, std::string>;  // or why it cannot be read

    Content readFile() const;
    Result<std::vector<FaultRule>> parse() const;

    const CommandContext& m_context;
    std::string m_file;
    std::vector<std::string> m_lines;
    bool m_isWatched;  // a pipe can be read only once
    Content m_content;
    Content m_lastSeen;
    QDateTime m_written;  // of m_content: writing the same rules again is acknowledged too
};

}  // namespace brokerscope

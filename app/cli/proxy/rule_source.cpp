#include "app/cli/proxy/rule_source.h"

#include "app/cli/support/input_text.h"

#include <QFileInfo>

#include <utility>

namespace brokerscope {

RuleSource::RuleSource(const CommandContext& context, std::string file, std::vector<std::string> lines)
    : m_context(context)
    , m_file(std::move(file))
    , m_lines(std::move(lines))
    , m_isWatched(m_file != "-" && QFileInfo(QString::fromStdString(m_file)).isFile()) {}

RuleSource::Content RuleSource::readFile() const {
    return readInput(m_file, m_context.streams.in, messageInput(m_context.limits))
        .transform_error([](const Error& error) { return error.text(); });
}

Result<std::vector<FaultRule>> RuleSource::read() {
    m_written = QFileInfo(QString::fromStdString(m_file)).lastModified();
    m_content = m_lastSeen = m_file.empty() ? Content() : readFile();
    return parse();
}

std::optional<Result<std::vector<FaultRule>>> RuleSource::readIfChanged() {
    if (!m_isWatched) {
        return std::nullopt;
    }
    const QDateTime written = QFileInfo(QString::fromStdString(m_file)).lastModified();
    const Content before = std::exchange(m_lastSeen, readFile());
    if (before != m_lastSeen || (before == m_content && written == m_written)) {
        return std::nullopt;
    }
    m_content = before;
    m_written = written;
    return parse();
}

Result<std::vector<FaultRule>> RuleSource::parse() const {
    if (!m_content) {
        return failure(MessageId::Other, {m_content.error()});
    }
    std::vector<std::pair<std::string, std::string>> sources{{m_file, *m_content}};  // name, text
    for (const std::string& rule : m_lines) {
        sources.emplace_back("--rule '" + rule + "'", rule);
    }
    std::vector<FaultRule> rules;
    for (const auto& [name, text] : sources) {
        auto parsed = parseFaultRules(text, m_context.registry());
        if (!parsed) {
            return failure(MessageId::Other, {name + ": " + parsed.error().text()});
        }
        for (FaultRule& rule : *parsed) {
            if (rule.action == FaultAction::Pause) {
                return failure(MessageId::Other, {name + ": line " + std::to_string(rule.line) +
                                                  ": pause needs the window's Proxy page"});
            }
            rules.push_back(std::move(rule));
        }
    }
    return rules;
}

}  // namespace brokerscope

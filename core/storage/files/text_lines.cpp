#include "core/storage/files/text_lines.h"

#include <algorithm>

namespace brokerscope {

Diagnostic TextLine::fault(std::size_t column, std::string reason, Severity severity) const {
    const std::size_t at = std::min(column, text.size());
    return {severity,
            MessageId::FileTextInvalid,
            {std::to_string(number), std::to_string(column + 1), std::move(reason)},
            {BufferId::Main, position + at, text.size() - at},
            {}};
}

bool TextLines::next(TextLine& line) {
    line = {++m_number, m_at, {}};
    if (m_at == m_text.size()) {
        return false;
    }
    const std::size_t end = std::min(m_text.find('\n', m_at), m_text.size());
    line.text = m_text.substr(m_at, end - m_at);
    if (line.text.ends_with('\r')) {
        line.text.remove_suffix(1);
    }
    m_at = std::min(end + 1, m_text.size());
    return true;
}

}  // namespace brokerscope

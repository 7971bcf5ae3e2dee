#pragma once

#include <QRegularExpression>

#include <string>
#include <string_view>

namespace brokerscope {

// A regular expression for UTF-8 text, in which ^ and $ match at each line. Any thread.
class RegexPattern {
public:
    explicit RegexPattern(const char* pattern)
        : m_expression(QString::fromUtf8(pattern), QRegularExpression::MultilineOption) {}

    QRegularExpressionMatch match(std::string_view text) const { return m_expression.match(QString::fromUtf8(text)); }
    QRegularExpressionMatchIterator matchAll(std::string_view text) const {
        return m_expression.globalMatch(QString::fromUtf8(text));
    }
    bool isIn(std::string_view text) const { return match(text).hasMatch(); }
    // Empty if there is no match.
    std::string captured(std::string_view text, int group = 1) const {
        return match(text).captured(group).toStdString();
    }
    // `replacement` may refer to groups, as \1.
    std::string replaced(std::string_view text, const char* replacement) const {
        return QString::fromUtf8(text).replace(m_expression, QString::fromUtf8(replacement)).toStdString();
    }

private:
    QRegularExpression m_expression;
};

}  // namespace brokerscope

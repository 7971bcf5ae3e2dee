#include "ui/pages/groups/models/short_names.h"

#include "core/groups/timeline/member_names.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qsizetype kMinDroppedLetters = 5;  // a shorter prefix costs little room, and may be all that reads as a name
constexpr qsizetype kMinKeptLetters = 4;

// It ends with a separator.
QString sharedNamePrefix(const QSet<QString>& names) {
    if (names.size() < 2) {
        return {};
    }
    QString prefix = *names.begin();
    for (const QString& name : names) {
        const qsizetype shared = std::ranges::mismatch(std::as_const(prefix), name).in2 - name.begin();
        prefix.truncate(std::min(shared, name.size() - kMinKeptLetters));
    }
    while (!prefix.isEmpty() && !QStringView(u"-_.").contains(prefix.back())) {
        prefix.chop(1);
    }
    return prefix.size() >= kMinDroppedLetters ? prefix : QString();
}

}  // namespace

void ShortNames::readNames(const TimelineSnapshot& timeline) {
    m_group = timeline.group;
    m_memberCount = timeline.lanes.members.size();
    m_names.clear();
    for (std::uint32_t member = 0; member < m_memberCount; ++member) {
        m_names.insert(QString::fromStdString(shortMemberName(timeline.lanes, MemberIndex{member})));
    }
    m_prefix = sharedNamePrefix(m_names);
}

QString ShortNames::shortened(const TimelineSnapshot& timeline, QString text) {
    if (timeline.group != m_group || timeline.lanes.members.size() != m_memberCount) {
        readNames(timeline);
    }
    if (m_prefix.isEmpty()) {
        return text;
    }
    // A topic may begin with the same prefix.
    for (qsizetype at = text.indexOf(m_prefix); at >= 0; at = text.indexOf(m_prefix, at + 1)) {
        qsizetype end = at + m_prefix.size();
        while (end < text.size() && !QStringView(u" ,;").contains(text.at(end))) {
            ++end;
        }
        if (m_names.contains(text.mid(at, end - at))) {
            text.remove(at, m_prefix.size());
        }
    }
    return text;
}

}  // namespace brokerscope

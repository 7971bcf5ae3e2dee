#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <QSet>
#include <QString>

namespace brokerscope {

// Drops the prefix that the names of all members of a group share, so that tables show the part that differs.
class ShortNames {
public:
    // `text` with each member's name shortened. The names are cached until the group or its number of members changes.
    QString shortened(const TimelineSnapshot& timeline, QString text);

private:
    void readNames(const TimelineSnapshot& timeline);

    std::string m_group;
    std::size_t m_memberCount = 0;
    QSet<QString> m_names;
    QString m_prefix;  // empty: the names stay whole
};

}  // namespace brokerscope

#include "ui/pages/groups/group_facts.h"

#include "core/base/strings/counted.h"
#include "core/text/groups/group_labels.h"
#include "ui/parts/group_words.h"

#include <QCoreApplication>
#include <QStringList>

namespace brokerscope {

QStringList groupFacts(const GroupListing* listing, const TimelineSnapshot* timeline) {
    QStringList facts;
    GroupType type = timeline != nullptr ? timeline->type : GroupType::Unknown;
    if (type == GroupType::Unknown && listing != nullptr) {
        type = listing->row.type;
    }
    const QString typeName = type == GroupType::Unknown ? QString() : QString::fromUtf8(groupTypeName(type).data());
    if (timeline != nullptr && !timeline->lanes.states.empty()) {
        facts = stringListOf(groupSummary(*timeline, type));
        facts.removeAll(QString::fromStdString(epochLabel(type, timeline->lanes.states.back().epoch)));
    } else {
        facts << (listing != nullptr ? QString::fromStdString(listing->row.state) : QString()) << typeName;
    }
    if (listing != nullptr) {
        if (!listing->row.problem.empty() && !facts.value(0).isEmpty()) {
            facts[0] = QCoreApplication::translate("GroupFacts", "last seen: %1").arg(facts[0]);
        }
        if (listing->row.members > 0) {
            facts.append(QString::fromStdString(counted(static_cast<std::size_t>(listing->row.members), "member")));
        }
    }
    facts.removeAll(QString());
    return facts;
}

QString groupToolTip(const GroupListing* listing, const TimelineSnapshot* timeline) {
    QStringList lines;
    if (timeline != nullptr && !timeline->lanes.states.empty()) {
        lines.append(QString::fromStdString(epochLabel(timeline->type, timeline->lanes.states.back().epoch)));
    }
    if (listing != nullptr && listing->row.coordinator >= 0) {
        lines.append(QCoreApplication::translate("GroupFacts", "coordinator: broker %1").arg(listing->row.coordinator));
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

}  // namespace brokerscope

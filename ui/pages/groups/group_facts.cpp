#include "ui/pages/groups/group_facts.h"

#include "ui/models/base/value_format.h"
#include "ui/models/groups/group_words.h"

#include <QCoreApplication>
#include <QStringList>

namespace brokerscope {
namespace {

GroupType knownType(const GroupListing* listing, const TimelineSnapshot* timeline) {
    if (timeline != nullptr && timeline->type != GroupType::Unknown) {
        return timeline->type;
    }
    return listing != nullptr ? listing->row.type : GroupType::Unknown;
}

}  // namespace

QStringList groupFacts(const GroupListing* listing, const TimelineSnapshot* timeline) {
    QStringList facts;
    const GroupType type = knownType(listing, timeline);
    const QString typeName = type == GroupType::Unknown ? QString() : QString::fromUtf8(groupTypeName(type).data());
    if (timeline != nullptr && !timeline->lanes.states.empty()) {
        const StateInterval& state = timeline->lanes.states.back();
        // That of a file ends just behind its last event.
        facts.append(state.span.toMs > timeline->lastMs ? QString::fromStdString(state.state)
                                                        : QCoreApplication::translate("GroupFacts", "deleted"));
        facts << typeName << epochText(type, state.epoch);
        if (state.assignmentEpoch >= 0 && state.assignmentEpoch != state.epoch) {
            facts.append(QCoreApplication::translate("GroupFacts", "assignment epoch %1").arg(state.assignmentEpoch));
        }
        facts.append(QString::fromStdString(state.assignor));
    } else {
        facts << (listing != nullptr ? QString::fromStdString(listing->row.state) : QString()) << typeName;
    }
    if (listing != nullptr) {
        if (listing->row.coordinator >= 0) {
            facts.append(
                QCoreApplication::translate("GroupFacts", "coordinator: broker %1").arg(listing->row.coordinator));
        }
        if (listing->lag >= 0) {
            facts.append(QCoreApplication::translate("GroupFacts", "lag %1").arg(grouped(listing->lag)));
        }
    }
    facts.removeAll(QString());
    return facts;
}

}  // namespace brokerscope

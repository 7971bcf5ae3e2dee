#pragma once

#include "core/value/filter/filter.h"

#include <QString>

namespace brokerscope {

// What the user looks for in a topic, split into the group and the rest.
struct RecordSearch {
    QString group;  // the only one whose records can match; empty: there is no such group
    bool isGroupTyped = false;
    QString text;  // of the filter; empty if it asks for nothing but the group
    Filter filter;

    // `filter` was parsed from `text`. A group that it requires takes the place of the selected one.
    static RecordSearch ofOffsets(const Filter& filter, const QString& text, const QString& selectedGroup);
    // In any other topic, a group is a test like the others.
    static RecordSearch ofText(const Filter& filter, const QString& text);

    bool isEmpty() const { return group.isEmpty() && text.isEmpty(); }
    // Whether all that `other` finds is among what this one finds.
    bool includes(const RecordSearch& other) const {
        return (group.isEmpty() || group == other.group) && (text.isEmpty() || text == other.text);
    }
};

}  // namespace brokerscope

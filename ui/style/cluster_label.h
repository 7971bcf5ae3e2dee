#pragma once

#include <QIcon>
#include <QString>

#include <optional>

namespace brokerscope {

// How a cluster is named where two of them are shown together.
struct ClusterLabel {
    QString name;                  // of its profile, else its bootstrap servers; empty: only one cluster is shown
    std::optional<int> tint = {};  // the colour of its profile, for Palette::tintFor()
    QString profileId = {};        // empty: the cluster of the window

    bool isSecond() const { return !profileId.isEmpty(); }
};

// A square in the colour of its profile; null without one.
QIcon clusterIcon(const ClusterLabel& cluster);

}  // namespace brokerscope

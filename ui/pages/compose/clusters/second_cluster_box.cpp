#include "ui/pages/compose/clusters/second_cluster_box.h"

#include "ui/pages/compose/clusters/cluster_access.h"

#include <algorithm>

namespace brokerscope {

SecondClusterBox::SecondClusterBox(QWidget* parent) : QComboBox(parent) {
    setAccessibleName(tr("Also send to"));
    setToolTip(tr("Run the requests on a second cluster too, and compare the responses"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(this, &QComboBox::activated, this, [this] { select(currentData().toString()); });
    hide();
}

void SecondClusterBox::setAccess(const ClusterAccess& access) {
    m_access = &access;
    connect(&access, &ClusterAccess::othersChanged, this, &SecondClusterBox::fill);
}

void SecondClusterBox::select(const QString& profileId) {
    if (std::exchange(m_profileId, profileId) != profileId) {
        fill();
        Q_EMIT selectionChanged();
    }
}

void SecondClusterBox::fill() {
    if (m_access == nullptr) {
        return;
    }
    std::vector<ClusterLabel> clusters = m_access->others();
    if (!m_profileId.isEmpty() && std::ranges::count(clusters, m_profileId, &ClusterLabel::profileId) == 0) {
        clusters.push_back(m_access->labelOf(m_profileId));
    }
    clear();
    addItem(tr("This cluster only"), QString());
    for (const ClusterLabel& cluster : clusters) {
        addItem(clusterIcon(cluster), tr("Also send to %1").arg(cluster.name), cluster.profileId);
    }
    setCurrentIndex(std::max(findData(m_profileId), 0));
    setVisible(!clusters.empty());
}

}  // namespace brokerscope

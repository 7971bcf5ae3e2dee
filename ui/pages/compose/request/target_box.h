#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/workbench/send_request.h"
#include "ui/style/cluster_label.h"

#include <QComboBox>

#include <memory>

namespace brokerscope {

class ProblemOutline;

// Who shall get a request: chosen from what the cluster has, or typed as "any", a broker's id, or HOST:PORT. It wishes
// to be as wide as its text and gives way; a text that has no room ends in an ellipsis. GUI thread.
class TargetBox : public QComboBox {
    Q_OBJECT

public:
    explicit TargetBox(QWidget* parent = nullptr);

    // Where Auto would send the present API, such as "coordinator of the group".
    void setRouting(const QString& routing);
    // The brokers to offer; null: none are known. A target that was chosen or typed stays.
    void setSnapshot(std::shared_ptr<const ClusterSnapshot> snapshot);
    // The list ends with these. Selecting one leaves the target as it is, and emits otherClusterSelected().
    void setOtherClusters(std::vector<ClusterLabel> clusters, const QString& selectedProfileId);

    // What target() parses: "auto", "any", an id, HOST:PORT.
    QString value() const;
    void setValue(const QString& value);
    // Errors: InvalidValue for a text that names nobody.
    Result<RequestTarget> target() const;
    // A sentence about what the choice means, for a tool tip or beside the box.
    QString explanation() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    void showPopup() override;
    void hidePopup() override;

Q_SIGNALS:
    void targetChanged();
    void otherClusterSelected(const QString& profileId);  // empty: the selected one was selected again

private:
    void fill();
    void addOtherClusters();
    void enableOtherClusters(bool isEnabled);
    void followActivation(int index);
    void choose(const QString& value);
    int widthFor(int textWidth) const;

    std::shared_ptr<const ClusterSnapshot> m_snapshot;
    QString m_routing;
    std::vector<ClusterLabel> m_others;
    QString m_selectedOther;
    QString m_valueAtPopup;
    ProblemOutline* m_outline = nullptr;
};

}  // namespace brokerscope

#pragma once

#include <QComboBox>

namespace brokerscope {

class ClusterAccess;

// "Also send to" for the runs of a collection. Hidden while there is nothing to select. GUI thread.
class SecondClusterBox : public QComboBox {
    Q_OBJECT

public:
    explicit SecondClusterBox(QWidget* parent);

    void setAccess(const ClusterAccess& access);              // borrowed
    const QString& profileId() const { return m_profileId; }  // empty: none
    void select(const QString& profileId);

Q_SIGNALS:
    void selectionChanged();

private:
    void fill();

    const ClusterAccess* m_access = nullptr;
    QString m_profileId;
};

}  // namespace brokerscope

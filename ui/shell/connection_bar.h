#pragma once

#include "core/workbench/workbench.h"
#include "ui/widgets/status_kind.h"

#include <QWidget>

class QToolButton;

namespace brokerscope {

class Actions;
class Chip;
class ElidedLabel;
class QuickGo;
struct SecuritySettings;

// The top line: which cluster, where to go, read-only or not. GUI thread.
class ConnectionBar : public QWidget {
    Q_OBJECT

public:
    ConnectionBar(const Actions& actions, QuickGo& quickGo, QWidget* parent = nullptr);

    void setState(ClusterState state, const QString& sentence);
    // Of a connected cluster, as ConnectionMonitor reports it.
    void setHealth(StatusKind health, const QString& message);
    // "localhost:9092" and "3 brokers · Kafka 4.4".
    void setCluster(const QString& address, const QString& facts);
    // Shows the protocol unless it is PLAINTEXT, and a warning where verification is off.
    void setSecurity(const SecuritySettings& security);
    void setReadOnly(bool readOnly);
    void addBefore(QWidget* widget);
    // Before the address, and its tint along the bar; an empty name: none.
    void setProfile(const QString& name, int tint);

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void setUpChip();
    void updateDot();

    const Actions& m_actions;
    ClusterState m_state = ClusterState::Disconnected;
    StatusKind m_health = StatusKind::Ok;
    QString m_description;
    int m_tint = 0;
    Chip* m_profile = nullptr;
    Chip* m_chip = nullptr;
    ElidedLabel* m_facts = nullptr;
    QToolButton* m_security = nullptr;
    QToolButton* m_lock = nullptr;
};

}  // namespace brokerscope

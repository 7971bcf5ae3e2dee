#pragma once

#include "core/workbench/workbench.h"
#include "ui/widgets/status_kind.h"

#include <QWidget>

class QPushButton;
class QToolButton;

namespace brokerscope {

class Actions;
class ElidedLabel;
class QuickGo;
struct SecuritySettings;

// The top line: what the page shows (a cluster with its health, or files), where to go, read-only or not. GUI thread.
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
    // The names of the files that the page shows, beside the cluster or instead of it.
    void setSource(const QString& files, bool isLive);
    QPushButton& sourceButton() const { return *m_source; }  // SourceSwitcher gives it its menu
    QString clusterName() const;
    // In place of the address, and its tint along the bar; an empty name: none.
    void setProfile(const QString& name, int tint);

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void showSource();

    const Actions& m_actions;
    ClusterState m_state = ClusterState::Disconnected;
    StatusKind m_health = StatusKind::Ok;
    QString m_description;
    int m_tint = 0;
    QString m_problem;  // replaces the description
    QString m_address;
    QString m_profile;
    QString m_files;
    bool m_isLive = true;
    bool m_isSecured = false;
    QPushButton* m_source = nullptr;
    ElidedLabel* m_facts = nullptr;
    QToolButton* m_security = nullptr;
    QToolButton* m_lock = nullptr;
};

}  // namespace brokerscope

#pragma once

#include "core/workbench/workbench.h"
#include "ui/workspace/connection_monitor.h"
#include "ui/workspace/window_settings.h"

namespace brokerscope {

class ConnectionBar;

// The saved profiles, as the owner of the windows offers them.
struct ProfileDirectory {
    // As they are now. One whose window is locked is read-only. Errors: as loadProfiles().
    std::function<Result<QList<Profile>>()> load = [] { return QList<Profile>(); };
    // Adds its secrets, and what its file leaves open, by asking if need be. Nothing: the user has cancelled.
    using Completed = std::function<void(const std::optional<Profile>&)>;
    std::function<void(const Profile&, const Completed&)> complete = {};
};

// A window's connection to its cluster, which the bar shows and the pages follow. Borrows its arguments. GUI thread.
class ClusterSession : public QObject {
    Q_OBJECT

public:
    ClusterSession(Workbench& workbench, std::shared_ptr<const SchemaRegistry> registry, WindowSettings& settings,
                   ConnectionBar& bar);

    // "HOST:PORT[,HOST:PORT…]"
    void connectTo(const QString& bootstrap);
    // Unless it is connected so. The profile's name, client id and mappings hold for its address alone.
    void connectAs(const Profile& profile);
    // Until connectAs(), connectTo() only emits profileNeeded(): the profile's secrets and lock are not applied yet.
    void awaitProfile();
    // Is asked before another cluster replaces this one's group history. True holds the connection back until `retry`.
    using DiscardGuard = std::function<bool(bool isClusterGone, const std::function<void()>& retry)>;
    void setDiscardGuard(DiscardGuard guard) { m_guard = std::move(guard); }
    void disconnectFromCluster();
    void setReadOnly(bool readOnly);
    void setMetered(bool isMetered);              // as the user has chosen it, for the window's profile
    void setProfiles(ProfileDirectory profiles);  // again whenever they have changed

    const ProfileDirectory& profiles() const { return m_profiles; }
    const Profile& profile() const { return m_settings.profile; }
    const QString& bootstrap() const { return m_settings.bootstrap; }
    bool isMetered() const { return m_settings.profile.isMetered; }
    bool isReadOnly() const { return m_readOnly; }
    bool isUnused() const { return m_attempt == 0; }
    bool hasOnlyFailed() const { return m_state == ClusterState::Failed && !m_hasConnected; }
    bool isClusterGone() const { return m_state == ClusterState::Failed || m_monitor.health() == StatusKind::Error; }
    ClusterState state() const { return m_state; }
    QString title() const;  // the profile's name, else the bootstrap servers; empty: none
    const QString& address() const { return m_clusterName; }  // that responded first; empty: none
    const ClusterView& view() const { return m_view; }        // of the last clusterChanged()
    ConnectionMonitor& monitor() { return m_monitor; }

Q_SIGNALS:
    void addressEntered(const QString& bootstrap);
    void addressRefused(const QString& message, bool isSyntax);
    void profileNeeded(const QString& bootstrap);
    void profileChanged(const brokerscope::Profile& profile);
    void leaving();   // what was meant for this cluster must not reach another
    void replaced();  // by other bootstrap servers: nothing of it may stand under their name
    void connecting(const QString& bootstrap);
    void stateChanged(brokerscope::ClusterState state, const QString& message);
    void clusterChanged(const brokerscope::ClusterView& view);
    void connected(const brokerscope::ClusterView& view);  // after every page knows the cluster
    void connectFailed(const QString& message);  // also where only Metadata failed, and the state is Connected
    void loginSkipped();
    void loginCancelled();  // the user has declined to enter what the profile lacks
    void profilesChanged();
    void watchRequested();  // by the Cluster page, which needs the groups' findings
    void readOnlyChanged(bool readOnly);
    void meteredChosen(bool isMetered);
    // The proxy's bar emits these too.
    void exchangesAppended();
    void proxyStarted();

private:
    bool isHeldBack(const Result<ClusterSettings>& next, const std::function<void()>& retry) const;
    void beginAttempt(ClusterSettings settings);
    void showState(ClusterState state, const QString& sentence);
    void showCluster(const ClusterView& view);

    Workbench& m_workbench;
    std::shared_ptr<const SchemaRegistry> m_registry;
    WindowSettings& m_settings;
    ConnectionBar& m_bar;
    ConnectionMonitor m_monitor;
    ProfileDirectory m_profiles;
    DiscardGuard m_guard = [](bool, const auto&) { return false; };
    std::string m_clusterId;  // of the last cluster that the pages were given
    bool m_readOnly = false;
    bool m_awaitsProfile = false;
    bool m_hasConnected = false;
    ClusterState m_state = ClusterState::Disconnected;
    QString m_clusterName;
    ClusterView m_view;
    std::uint64_t m_attempt = 0;  // results of earlier ones are dropped
    bool m_announcing = false;    // connected() is due
};

}  // namespace brokerscope

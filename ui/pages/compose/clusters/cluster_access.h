#pragma once

#include "core/workbench/connecting/profile.h"
#include "ui/pages/compose/clusters/cluster_pair.h"

#include <map>

namespace brokerscope {

class ClusterSession;

// Connects the clusters that Compose sends to: the profile that the window shows, and other profiles. Each of those has
// a read-only workbench of its own, with its own login and exchanges, until the window closes. GUI thread.
class ClusterAccess : public QObject {
    Q_OBJECT

public:
    // Gets the pair if a second cluster was asked for.
    using Reached = std::function<void(const std::optional<ClusterPair>& clusters)>;

    ClusterAccess(Workbench& own, const SchemaRegistry& registry, QObject* parent);
    ~ClusterAccess() override;

    void setSession(ClusterSession& session);  // without one, nothing is connected and there are no other profiles
    const std::vector<ClusterLabel>& others() const { return m_others; }
    ClusterLabel labelOf(const QString& profileId) const;  // also of a profile that was deleted
    ClusterLabel ownLabel() const;
    // Reads the profiles again. A profile that was edited or deleted is disconnected.
    void reload();

    bool canConnectOwn() const;  // the window shows a profile, and is not connected
    // Connects the own cluster if need be, then the profile `secondId` unless that is empty. Later, either `reached` is
    // called, or `failed` if nothing may be sent at all; neither after `cancel`.
    void reach(const QString& secondId, const CancelToken& cancel, Reached reached,
               const std::function<void(const QString& reason)>& failed);

Q_SIGNALS:
    void othersChanged();

private:
    using SecondReached = std::function<void(const ReachedCluster&)>;
    struct Link {
        Workbench* workbench = nullptr;
        Profile saved;                    // without its name, colour and lock
        std::optional<Profile> complete;  // with its secrets
        bool isConnected = false;
    };

    void connectOwn(bool hasSecond, std::function<void(const QString& failure)> done);
    void finishOwn(const QString& failure);
    ReachedCluster reachedOwn(const QString& failure) const;
    const Profile* profileOf(const QString& id) const;
    void reachSecond(const QString& id, const SecondReached& done);
    void takeAnswers(const QString& id, const std::shared_ptr<Link>& link);
    void connectSecond(const std::shared_ptr<Link>& link, const SecondReached& done);
    ReachedCluster reachedSecond(Link& link, const Result<ClusterView>& view) const;

    Workbench& m_own;
    const SchemaRegistry& m_registry;
    ClusterSession* m_session = nullptr;
    Result<QList<Profile>> m_profiles;
    std::vector<ClusterLabel> m_others;
    std::map<QString, std::shared_ptr<Link>> m_links;  // by profile id
    std::vector<std::function<void(const QString& failure)>> m_waitingForOwn;
};

}  // namespace brokerscope

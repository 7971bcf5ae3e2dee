#include "ui/pages/compose/clusters/cluster_access.h"

#include "ui/models/base/pool_work.h"
#include "ui/workspace/cluster_session.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace brokerscope {
namespace {

// Equal as long as an open connection is still the one that the profile describes.
Profile connectionPartOf(Profile profile) {
    profile.name.clear();
    profile.colour = 0;
    profile.readOnly = false;
    profile.isMetered = false;
    profile.environment.clear();
    return profile;
}

bool isOutage(const Error& error) {
    return error.id == MessageId::ConnectRefused || error.id == MessageId::TimedOut;
}

}  // namespace

ClusterAccess::ClusterAccess(Workbench& own, const SchemaRegistry& registry, QObject* parent)
    : QObject(parent), m_own(own), m_registry(registry) {}

ClusterAccess::~ClusterAccess() {
    for (const auto& [id, link] : m_links) {
        link->workbench->disconnectFromCluster();
        link->workbench->exchanges()->evictAll();
    }
}

void ClusterAccess::setSession(ClusterSession& session) {
    m_session = &session;
    connect(&session, &ClusterSession::profilesChanged, this, &ClusterAccess::reload);
    connect(&session, &ClusterSession::connected, this, [this] { finishOwn({}); });
    connect(&session, &ClusterSession::loginSkipped, this, [this] { finishOwn({}); });
    connect(&session, &ClusterSession::loginCancelled, this, [this] { finishOwn(tr("The login was cancelled.")); });
    connect(&session, &ClusterSession::connectFailed, this, [this](const QString& message) {
        finishOwn(m_session->view().metadataFailure != nullptr ? QString() : message);
    });
    connect(&session, &ClusterSession::stateChanged, this, [this](ClusterState state) {
        if (state == ClusterState::Disconnected) {
            finishOwn(tr("The connection was closed."));
        }
    });
}

const Profile* ClusterAccess::profileOf(const QString& id) const {
    if (!m_profiles || id == m_session->profile().id) {
        return nullptr;
    }
    const auto found = std::ranges::find(*m_profiles, id, &Profile::id);
    return found != m_profiles->end() ? &*found : nullptr;
}

void ClusterAccess::reload() {
    if (m_session == nullptr) {
        return;
    }
    m_profiles = m_session->profiles().load();
    m_others.clear();
    for (const Profile& profile : m_profiles.value_or(QList<Profile>())) {
        if (profile.id != m_session->profile().id) {
            m_others.push_back({profile.name, profile.colour, profile.id});
        }
    }
    std::erase_if(m_links, [this](const auto& entry) {
        const Profile* profile = profileOf(entry.first);
        Link& link = *entry.second;
        const bool isStale = profile == nullptr || connectionPartOf(*profile) != link.saved;
        if (isStale) {
            link.workbench->disconnectFromCluster();
        }
        return isStale;
    });
    Q_EMIT othersChanged();
}

ClusterLabel ClusterAccess::labelOf(const QString& profileId) const {
    const auto found = std::ranges::find(m_others, profileId, &ClusterLabel::profileId);
    return found != m_others.end() ? *found : ClusterLabel{tr("missing profile"), std::nullopt, profileId};
}

ClusterLabel ClusterAccess::ownLabel() const {
    if (m_session == nullptr || m_session->title().isEmpty()) {
        return {tr("this cluster")};
    }
    const Profile& profile = m_session->profile();
    return {m_session->title(), m_session->title() == profile.name ? std::optional(profile.colour) : std::nullopt};
}

bool ClusterAccess::canConnectOwn() const {
    return m_session != nullptr && m_session->state() == ClusterState::Disconnected && !m_session->title().isEmpty();
}

void ClusterAccess::connectOwn(bool hasSecond, std::function<void(const QString& failure)> done) {
    m_waitingForOwn.push_back(std::move(done));
    const ClusterState state = m_session != nullptr ? m_session->state() : ClusterState::Connected;
    // A single request tries a failed cluster by itself, but the common version needs its ApiVersions first.
    if (canConnectOwn() || (hasSecond && state == ClusterState::Failed)) {
        // Not within the caller: a profile whose definitions have changed gets another window.
        QTimer::singleShot(0, this, [session = m_session] { session->connectTo(QString(session->bootstrap())); });
    } else if (state == ClusterState::Disconnected) {
        finishOwn(tr("Connect to a broker first."));
    } else if (state != ClusterState::Connecting) {
        finishOwn({});
    }
}

// Later, so that every page knows the new state by then.
void ClusterAccess::finishOwn(const QString& failure) {
    for (auto& done : std::exchange(m_waitingForOwn, {})) {
        QTimer::singleShot(0, this, [done = std::move(done), failure] { done(failure); });
    }
}

ReachedCluster ClusterAccess::reachedOwn(const QString& failure) const {
    if (!failure.isEmpty()) {
        return {.label = ownLabel(), .failure = failure};
    }
    return {ownLabel(), {&m_own, m_own.settings(), m_session->view()}};
}

void ClusterAccess::reach(const QString& secondId, const CancelToken& cancel, Reached reached,
                          const std::function<void(const QString& reason)>& failed) {
    const ClusterLabel shown = ownLabel();
    // False: what was meant for the cluster that was shown must not be sent any more.
    const auto isStillWanted = [this, shown, cancel, failed](const QString& ownFailure, bool mayFail) {
        if (cancel.isCancelled()) {
            return false;
        }
        const bool isLeft =
            m_session == nullptr || m_session->state() == ClusterState::Disconnected || ownLabel().name != shown.name;
        if (!ownFailure.isEmpty() && (isLeft || !mayFail)) {
            failed(tr("Cannot connect to %1. %2").arg(shown.name, ownFailure));
        } else if (isLeft) {
            failed(tr("The window is no longer connected to %1.").arg(shown.name));
        } else {
            return true;
        }
        return false;
    };
    connectOwn(!secondId.isEmpty(),
               [this, secondId, isStillWanted, reached = std::move(reached)](const QString& failure) {
                   if (!isStillWanted(failure, !secondId.isEmpty())) {
                       return;
                   }
                   if (secondId.isEmpty()) {
                       reached(std::nullopt);
                       return;
                   }
                   reachSecond(secondId, [this, isStillWanted, reached, failure](const ReachedCluster& second) {
                       if (isStillWanted(failure, true)) {
                           reached(ClusterPair{reachedOwn(failure), second});
                       }
                   });
               });
}

void ClusterAccess::reachSecond(const QString& id, const SecondReached& done) {
    reload();
    const Profile* profile = profileOf(id);
    if (profile == nullptr) {
        done({.label = labelOf(id),
              .failure = m_profiles ? tr("The profile was deleted. Select another one, or remove it beside the target.")
                                    : QString::fromStdString(m_profiles.error().text())});
        return;
    }
    std::shared_ptr<Link>& link = m_links[id];
    if (link == nullptr) {
        // Work on the pool may borrow it for as long as the window's own workbench.
        link = std::make_shared<Link>(Link{new Workbench(nullptr, &m_own), connectionPartOf(*profile), std::nullopt});
    }
    if (link->isConnected) {
        // Leaders, topics and versions may have changed since the last request.
        whenDone(link->workbench->refresh(), this, [this, link, done](const Result<ClusterView>& view) {
            if (view || isOutage(view.error())) {
                done(reachedSecond(*link, view));
            } else {
                connectSecond(link, done);
            }
        });
    } else if (link->complete) {
        connectSecond(link, done);
    } else {
        m_session->profiles().complete(Profile(*profile),
                                       [self = QPointer(this), link, id, done](const auto& complete) {
                                           link->complete = complete;
                                           if (self != nullptr) {
                                               self->takeAnswers(id, link);
                                               self->connectSecond(link, done);
                                           }
                                       });
    }
}

// What the user has entered may have been saved in the profile just now.
void ClusterAccess::takeAnswers(const QString& id, const std::shared_ptr<Link>& link) {
    reload();
    if (const std::optional<Profile>& complete = link->complete; complete && profileOf(id) != nullptr) {
        link->saved = connectionPartOf(*complete);
        link->saved.secretValues.clear();
        m_links[id] = link;
    }
}

void ClusterAccess::connectSecond(const std::shared_ptr<Link>& link, const SecondReached& done) {
    const Profile* profile = profileOf(link->saved.id);
    Result<ClusterSettings> settings = failure(MessageId::Other, {tr("The login was cancelled.").toStdString()});
    if (link->complete && profile != nullptr && connectionPartOf(*profile) == link->saved) {
        settings = link->complete->clusterSettings();
    }
    if (!settings) {
        done(reachedSecond(*link, std::unexpected(settings.error())));
        return;
    }
    settings->readOnly = true;
    // Both sides are written and read with the definitions of the window.
    settings->registry = {std::shared_ptr<void>(), &m_registry};
    settings->limits = m_own.settings().limits;
    whenDone(link->workbench->connectToCluster(std::move(*settings)), this,
             [this, link, done](const Result<ClusterView>& view) { done(reachedSecond(*link, view)); });
}

ReachedCluster ClusterAccess::reachedSecond(Link& link, const Result<ClusterView>& view) const {
    const ClusterLabel label = labelOf(link.saved.id);
    link.isConnected = view && view->snapshot != nullptr;
    if (!view) {
        if (!isOutage(view.error())) {
            link.complete.reset();  // a mistyped secret is asked for again
        }
        return {.label = label, .failure = QString::fromStdString(view.error().text())};
    }
    const Profile* profile = profileOf(link.saved.id);
    return {.label = label,
            .source = {link.workbench, link.workbench->settings(), *view},
            .environment = profile != nullptr ? profile->environment : QString()};
}

}  // namespace brokerscope

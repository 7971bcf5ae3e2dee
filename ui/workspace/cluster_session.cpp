#include "ui/workspace/cluster_session.h"

#include "core/exchange/brokers/release_guess.h"
#include "core/workbench/client_settings.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/value_format.h"
#include "ui/workspace/connection_bar.h"

namespace brokerscope {

namespace {

QString clusterSummary(const SchemaRegistry& registry, const ClusterView& view) {
    QStringList facts;
    if (view.snapshot) {
        facts.append(view.snapshot->fromController
                         ? countText(view.snapshot->brokers.size(), ClusterSession::tr("controller"),
                                     ClusterSession::tr("controllers"))
                         : countText(view.snapshot->brokers.size(), ClusterSession::tr("broker"),
                                     ClusterSession::tr("brokers")));
    }
    if (view.versions) {
        const QString release = QString::fromStdString(guessRelease(registry, *view.versions));
        if (isOtherImplementation(*view.versions)) {
            facts.append(ClusterSession::tr("not Apache Kafka"));
        } else if (!release.isEmpty()) {
            facts.append(ClusterSession::tr("Kafka %1").arg(release));
        }
    }
    return facts.join(QStringLiteral(" · "));
}

}  // namespace

ClusterSession::ClusterSession(Workbench& workbench, std::shared_ptr<const SchemaRegistry> registry,
                               WindowSettings& settings, ConnectionBar& bar)
    : m_workbench(workbench)
    , m_registry(std::move(registry))
    , m_settings(settings)
    , m_bar(bar)
    , m_monitor(workbench, this) {
    connect(&workbench, &Workbench::stateChanged, this, &ClusterSession::showState);
    connect(&workbench, &Workbench::clusterChanged, this, &ClusterSession::showCluster);
    connect(&workbench, &Workbench::exchangesAppended, this, &ClusterSession::exchangesAppended);
    connect(&m_monitor, &ConnectionMonitor::healthChanged, this, [this] {
        if (m_state == ClusterState::Connected) {
            m_bar.setHealth(m_monitor.health(), m_monitor.summary());
        }
    });
}

QString ClusterSession::title() const {
    const bool isOfProfile = !m_settings.profile.name.isEmpty() && m_settings.bootstrap == m_settings.profile.bootstrap;
    return isOfProfile                             ? m_settings.profile.name
           : m_state != ClusterState::Disconnected ? m_settings.bootstrap
                                                   : QString();
}

bool ClusterSession::isHeldBack(const Result<ClusterSettings>& next, const std::function<void()>& retry) const {
    return next && next->bootstrap != m_workbench.settings().bootstrap && m_guard(isClusterGone(), retry);
}

void ClusterSession::awaitProfile() {
    m_awaitsProfile = true;
    m_settings.bootstrap = m_settings.profile.bootstrap;
    m_bar.setProfile(m_settings.profile.name, m_settings.profile.colour);
    Q_EMIT addressEntered(m_settings.bootstrap);
}

void ClusterSession::connectAs(const Profile& profile) {
    m_awaitsProfile = false;
    if (profile == m_settings.profile && profile.bootstrap == m_settings.bootstrap &&
        m_state == ClusterState::Connected && m_view.metadataFailure == nullptr) {
        return;
    }
    if (!isUnused() && isHeldBack(profile.clusterSettings(), [this, profile] { connectAs(profile); })) {
        return;
    }
    const bool isLockedByHand = m_readOnly && !m_settings.profile.readOnly;
    m_settings.profile = profile;
    Q_EMIT profileChanged(profile);
    setReadOnly(profile.readOnly || isLockedByHand);
    connectTo(profile.bootstrap);
}

void ClusterSession::connectTo(const QString& bootstrap) {
    if (m_awaitsProfile) {
        Q_EMIT profileNeeded(bootstrap);
        return;
    }
    Q_EMIT addressEntered(bootstrap);
    Profile profile = bootstrap == m_settings.profile.bootstrap ? m_settings.profile : Profile();
    profile.bootstrap = bootstrap;
    auto read = profile.clusterSettings();
    if (!read) {
        const QString sentence = QString::fromStdString(read.error().text());
        Q_EMIT addressRefused(sentence, read.error().id == MessageId::InvalidValue);
        Q_EMIT connectFailed(sentence);
        return;
    }
    if (isHeldBack(read, [this, bootstrap] { connectTo(bootstrap); })) {
        return;
    }
    m_settings.bootstrap = bootstrap;
    m_bar.setSecurity(securityOf(*read));
    Q_EMIT leaving();
    m_monitor.reset();
    m_bar.setProfile(profile.name, profile.colour);
    m_bar.setCluster(bootstrap, {});
    ClusterSettings settings = std::move(*read);
    m_monitor.applyMappings(settings);
    settings.readOnly = m_readOnly;
    settings.registry = m_registry;
    settings.limits = m_settings.limits;
    if (settings.bootstrap != m_workbench.settings().bootstrap) {
        Q_EMIT replaced();
        showCluster({});
    }
    Q_EMIT connecting(bootstrap);
    beginAttempt(std::move(settings));
}

void ClusterSession::beginAttempt(ClusterSettings settings) {
    const bool skipsLogin = securityOf(settings).skipsLogin;
    m_announcing = true;
    const std::uint64_t attempt = ++m_attempt;
    // Without the login a SASL listener closes the connection at Metadata. reachCluster() reports no states.
    const auto attempting =
        skipsLogin ? m_workbench.reachCluster(std::move(settings)) : m_workbench.connectToCluster(std::move(settings));
    if (skipsLogin) {
        showState(ClusterState::Connecting, tr("Connecting…"));
    }
    whenDone(attempting, this, [this, attempt, skipsLogin](const Result<ClusterView>& view) {
        if (attempt != m_attempt) {
            return;
        }
        const QString problem = view ? QString() : QString::fromStdString(view.error().text());
        if (skipsLogin) {
            showState(view ? ClusterState::Connected : ClusterState::Failed, problem);
        }
        if (!view) {
            m_announcing = false;
            showCluster({});
            Q_EMIT connectFailed(problem);
        } else if (view->metadataFailure != nullptr) {
            Q_EMIT connectFailed(QString::fromStdString(view->metadataFailure->error.text()));
        } else if (skipsLogin) {
            m_bar.setCluster(m_settings.bootstrap,
                             tr("Authentication skipped: send SaslHandshake and SaslAuthenticate"));
            Q_EMIT loginSkipped();
        }
    });
}

void ClusterSession::disconnectFromCluster() {
    Q_EMIT leaving();
    ++m_attempt;
    m_announcing = false;
    m_workbench.disconnectFromCluster();
    // Not only once the network thread has heard of it: what is done next must not connect again.
    showState(ClusterState::Disconnected, {});
}

void ClusterSession::setReadOnly(bool readOnly) {
    m_readOnly = readOnly;
    m_bar.setReadOnly(readOnly);
    m_workbench.setReadOnly(readOnly);
    Q_EMIT readOnlyChanged(readOnly);
}

void ClusterSession::setProfiles(ProfileDirectory profiles) {
    m_profiles = std::move(profiles);
    Q_EMIT profilesChanged();
}

void ClusterSession::setMetered(bool isMetered) {
    m_settings.profile.isMetered = isMetered;
    Q_EMIT meteredChosen(isMetered);
}

void ClusterSession::showState(ClusterState state, const QString& sentence) {
    m_hasConnected = m_hasConnected || state == ClusterState::Connected;
    if (state == ClusterState::Failed && m_state == ClusterState::Disconnected) {
        return;  // the end of an attempt that was given up
    }
    if (m_state == ClusterState::Connected && (!m_announcing || m_monitor.metadataFailure() != nullptr) &&
        (state == ClusterState::Failed || state == ClusterState::Connected)) {
        if (state == ClusterState::Failed) {
            m_monitor.reportRefreshFailure(sentence);
        }
        return;  // the result of a refresh: the cluster remains that of the window
    }
    m_state = state;
    m_bar.setState(state, sentence);
    if (state == ClusterState::Connected && m_monitor.metadataFailure() != nullptr) {
        m_bar.setHealth(m_monitor.health(), m_monitor.summary());
    }
    Q_EMIT stateChanged(state, sentence);
    if (state == ClusterState::Disconnected) {
        showCluster({});
    }
}

void ClusterSession::showCluster(const ClusterView& view) {
    // Only now is it known whether the same address still leads to the same cluster.
    if (view.snapshot && (m_announcing || m_clusterName.isEmpty())) {
        const bool isOther = view.snapshot->clusterId != m_clusterId;
        if ((isOther || m_clusterId.empty()) && m_guard(isOther, [this] { connectTo(m_settings.bootstrap); })) {
            disconnectFromCluster();
            return;
        }
        m_clusterId = view.snapshot->clusterId;
    }
    m_monitor.setMetadataFailure(view.metadataFailure);
    if (!m_monitor.setSnapshot(view.snapshot)) {
        return;
    }
    const QString answering = view.snapshot ? QString::fromStdString(view.snapshot->answeredBy.toString()) : QString();
    // A refresh through another address of the same cluster keeps the watch and its recording.
    if (m_announcing || answering.isEmpty() || m_clusterName.isEmpty()) {
        m_clusterName = answering;
    }
    m_view = view;
    Q_EMIT clusterChanged(view);
    if (view.snapshot) {
        m_bar.setCluster(answering, clusterSummary(*m_registry, view));
        if (std::exchange(m_announcing, false)) {
            Q_EMIT connected(view);
        }
    }
}

}  // namespace brokerscope

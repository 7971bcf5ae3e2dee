#include "ui/shell/connection_message_bar.h"

#include "core/workbench/connecting/failure_cause.h"
#include "ui/parts/diagnosis_dialog.h"

#include <QAction>
#include <QPushButton>

namespace brokerscope {

ConnectionMessageBar::ConnectionMessageBar(PageContext& context) : MessageBar(&context.window), m_context(context) {
    // Pages notice the end of an outage a little later. What they still report after that needs the user.
    m_recovery.setSingleShot(true);
    m_recovery.setInterval(ConnectionMonitor::kPollInterval);
    m_recovery.callOnTimeout(this, [&context] { setReportedOutage(context.window, {}); });
    connect(&context.session.monitor(), &ConnectionMonitor::healthChanged, this, &ConnectionMessageBar::refresh);
    connect(&context.session.monitor(), &ConnectionMonitor::problemChanged, this, [this] {
        m_summary.clear();
        clear();
        refresh();
    });
    connect(&context.session, &ClusterSession::stateChanged, this, [this](ClusterState state, const QString& message) {
        m_failure = state == ClusterState::Failed ? message : QString();
        refresh();
    });
    connect(&context.workspace, &Workspace::navigated, this, &ConnectionMessageBar::refresh);
}

void ConnectionMessageBar::refresh() {
    const ConnectionMonitor& monitor = m_context.session.monitor();
    const bool applies = m_context.session.state() == ClusterState::Connected && m_context.workspace.showsCluster();
    const QString summary = applies ? monitor.summary() : QString();
    if (!applies || !summary.isEmpty()) {
        m_recovery.stop();
        setReportedOutage(m_context.window, applies ? monitor.unusableAddresses() : QStringList());
    }
    // The Cluster page shows the reason itself.
    if (!m_failure.isEmpty() && m_context.workspace.showsCluster() && m_context.workspace.page() != Page::Cluster) {
        if (std::exchange(m_summary, m_failure) != m_failure) {
            showMessage(StatusKind::Error, m_failure);
            offerDiagnosis();
        }
        return;
    }
    // Groups has a lane for the brokers, and the line above names the address.
    if (!summary.isEmpty() && m_context.workspace.page() == Page::Groups && !monitor.addressProblem() &&
        !monitor.metadataFailure() && monitor.health() == StatusKind::Warning) {
        m_summary.clear();
        m_isLeftToPage = true;
        clear();
        return;
    }
    if (const bool wasLeftToPage = std::exchange(m_isLeftToPage, false);
        std::exchange(m_summary, summary) == summary && !wasLeftToPage) {
        return;
    }
    if (summary.isEmpty()) {
        clear();
        m_recovery.start();
    } else if (monitor.addressProblem() && summary == monitor.addressProblem()->summary) {
        showAddressProblem(*monitor.addressProblem());
    } else if (monitor.metadataFailure() && monitor.health() == StatusKind::Warning) {
        showMetadataFailure(*monitor.metadataFailure());
    } else {
        showOutage();
    }
}

void ConnectionMessageBar::showOutage() {
    const ConnectionMonitor& monitor = m_context.session.monitor();
    showMessage(monitor.health(),
                tr("%1: %2. What is shown may be out of date.")
                    .arg(monitor.health() == StatusKind::Error ? tr("Cluster unreachable") : tr("Broker unreachable"),
                         monitor.message()));
    offerDiagnosis();
}

void ConnectionMessageBar::showMetadataFailure(const MetadataFailure& failure) {
    const FailureCause cause = failureCause(failure);
    showMessage(StatusKind::Warning, QString::fromStdString(cause.message), QString::fromStdString(cause.nextStep));
    if (failure.exchange != nullptr) {
        connect(addAction(tr("Show bytes")), &QPushButton::clicked, this, [this, exchange = failure.exchange] {
            m_context.workspace.go({.page = Page::Traffic, .object = {.exchange = exchange}, .source = SourceId::Live});
        });
    }
    if (m_context.session.monitor().isUnverifiable()) {
        setCause(tr("%1. The cluster cannot be verified, so nothing is sent until it is fixed or you reconnect.")
                     .arg(this->cause()));
        connect(addAction(tr("Reconnect")), &QPushButton::clicked, this, &ConnectionMessageBar::reconnectRequested);
        return;
    }
    connect(addAction(tr("Retry")), &QPushButton::clicked, this, [this] { m_context.workbench.refresh(); });
}

void ConnectionMessageBar::offerDiagnosis() {
    connect(addAction(tr("Diagnose…")), &QPushButton::clicked, this,
            [this] { (new DiagnosisDialog(m_context.workbench.settings(), &m_context.window))->open(); });
}

void ConnectionMessageBar::showAddressProblem(const ConnectionMonitor::AddressProblem& problem) {
    if (problem.isReplaced) {
        showMessage(problem.severity, problem.message,
                    tr("Check the port forward, or reconnect to use the new cluster."));
        connect(addAction(tr("Reconnect")), &QPushButton::clicked, this, &ConnectionMessageBar::reconnectRequested);
    } else if (problem.mappings.isEmpty()) {
        showMessage(problem.severity, problem.message,
                    tr("Check the broker and its advertised.listeners, or add an address mapping to a profile."));
    } else {
        showMessage(
            problem.severity, problem.message,
            tr("Correct advertised.listeners, or use the address mapping %1.").arg(problem.mappings.join(u", ")));
        connect(addAction(tr("Use the bootstrap address")), &QPushButton::clicked, this,
                [this, mappings = problem.mappings] { useMappings(mappings); });
    }
}

void ConnectionMessageBar::useMappings(const QStringList& mappings) {
    const QString text = tr("Using the address mapping %1 until this window closes.").arg(mappings.join(u", "));
    m_context.session.monitor().addMappings(mappings);
    Q_EMIT reconnectRequested();
    showMessage(StatusKind::Ok, text);
    connect(addAction(tr("Save in a profile…")), &QPushButton::clicked,
            m_context.actions.action(ActionId::EditProfiles), &QAction::trigger);
}

}  // namespace brokerscope

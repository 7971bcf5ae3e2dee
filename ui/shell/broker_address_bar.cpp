#include "ui/shell/broker_address_bar.h"

#include "ui/shell/connection_monitor.h"

#include <QPushButton>

namespace brokerscope {

BrokerAddressBar::BrokerAddressBar(ConnectionMonitor& monitor, QWidget* parent) : MessageBar(parent) {
    connect(&monitor, &ConnectionMonitor::addressProblemChanged, this, [this, &monitor] { showProblem(monitor); });
}

void BrokerAddressBar::showProblem(ConnectionMonitor& monitor) {
    const auto& problem = monitor.addressProblem();
    if (!problem) {
        clear();
        return;
    }
    showMessage(problem->severity, problem->message,
                problem->isReplaced
                    ? tr("Check the port forward, or reconnect to use the new cluster.")
                    : tr("Check the broker and its advertised.listeners, or add an address mapping to a profile."));
    if (problem->isReplaced) {
        connect(addAction(tr("Reconnect")), &QPushButton::clicked, this, &BrokerAddressBar::reconnectRequested);
    } else if (!problem->mapping.isEmpty()) {
        connect(addAction(tr("Use the bootstrap address")), &QPushButton::clicked, &monitor,
                [this, &monitor, mapping = problem->mapping] {
                    monitor.addMapping(mapping);
                    Q_EMIT reconnectRequested();
                    showMessage(StatusKind::Ok,
                                tr("Using the bootstrap address for the broker until this window closes."),
                                tr("To keep it, add this address mapping to a profile: %1").arg(mapping));
                });
    }
}

}  // namespace brokerscope

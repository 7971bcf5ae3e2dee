#pragma once

#include "ui/widgets/message_bar.h"

namespace brokerscope {

class ConnectionMonitor;

// Above all pages: explains why a broker's address cannot be used, and for a single broker offers the bootstrap
// address.
class BrokerAddressBar : public MessageBar {
    Q_OBJECT

public:
    BrokerAddressBar(ConnectionMonitor& monitor, QWidget* parent);

Q_SIGNALS:
    void reconnectRequested();

private:
    void showProblem(ConnectionMonitor& monitor);
};

}  // namespace brokerscope

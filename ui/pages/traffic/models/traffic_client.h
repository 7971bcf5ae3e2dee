#pragma once

#include "core/exchange/exchange.h"

#include <QCoreApplication>

#include <string>

namespace brokerscope {

// Who sent a request, as Traffic tells senders apart: by client ID. What the user sent from Brokerscope is one sender,
// whichever client ID it carries. A value.
struct TrafficClient {
    bool isCompose = false;
    std::string clientId;

    static TrafficClient of(const Exchange& exchange);
    QString name() const;  // one line

    bool operator==(const TrafficClient&) const = default;

    Q_DECLARE_TR_FUNCTIONS(TrafficClient)
};

}  // namespace brokerscope

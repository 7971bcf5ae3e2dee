#pragma once

#include "core/findings/observed_exchange.h"

namespace brokerscope {

// Which library each client uses, so that advice can name its settings (resources/client_settings.json). Not thread
// safe.
class ClientLibraries {
public:
    void observe(const ObservedExchange& seen);
    // Adds the library's name for each Java setting in the advice: "session.timeout.ms (kafkajs: sessionTimeout)".
    void translate(Finding& finding) const;

private:
    std::map<FindingSubject, std::string> m_libraries;  // by client id or group; empty: unknown, or several
};

}  // namespace brokerscope

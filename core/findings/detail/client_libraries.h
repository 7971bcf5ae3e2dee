#pragma once

#include "core/findings/observed_exchange.h"
#include "core/groups/timeline_snapshot.h"

namespace brokerscope {

// Which library each client uses, so that advice can name its settings (resources/client_settings.json). Not thread
// safe.
class ClientLibraries {
public:
    void observe(const ObservedExchange& seen);
    // Replaces each Java setting in the advice with the one that the library and the group's type have, such as "the
    // session timeout (kafkajs: sessionTimeout)", and drops the clauses about those that they lack. `group` may be
    // null.
    void translate(Finding& finding, const TimelineSnapshot* group) const;

private:
    std::string libraryFor(const FindingSubject& subject, const TimelineSnapshot* group) const;

    std::map<FindingSubject, std::string> m_libraries;  // by client id or group; empty: unknown, or several
};

}  // namespace brokerscope

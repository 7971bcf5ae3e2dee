#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/observed_exchange.h"

namespace brokerscope {

// Which library each client uses, so that advice can name its settings (resources/client_settings.json). Not thread
// safe.
class ClientLibraries {
public:
    void observe(const ObservedExchange& seen);
    // Joins the clauses, and replaces each Java setting with the one that the library and the group's type have, such
    // as "the session timeout (kafkajs: sessionTimeout)". A later clause about one that they lack is left out. `group`
    // may be null.
    std::string advice(const EpisodePart& part, const std::vector<std::string>& clauses,
                       const TimelineSnapshot* group) const;

private:
    std::string libraryFor(const FindingSubject& subject, const TimelineSnapshot* group) const;

    std::map<FindingSubject, std::string> m_libraries;  // by client id or group; empty: unknown, or several
};

// The library that wrote a line, or that has that name in resources/log_errors.json. Empty: Java, or unknown.
std::string libraryOfLogText(const std::string& text);

}  // namespace brokerscope

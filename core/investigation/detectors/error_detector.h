#pragma once

#include "core/investigation/findings/observed_exchange.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

inline constexpr std::string_view kMigrationRefusedCode = "MIGRATION_REFUSED";

// Turns error codes into findings: those that the catalog lists, and REQUEST_FAILING for any other that is fatal or
// persists. resources/error_advice.json has the exceptions and the advice. Borrows its arguments. Not thread safe.
class ErrorDetector {
public:
    ErrorDetector(const SchemaRegistry& registry, FindingTallies& tallies) : m_registry(registry), m_tallies(tallies) {}

    // An exchange with a response.
    void observe(const ObservedExchange& seen, const ApiInfo& api);

private:
    struct Streak {
        std::int64_t firstMs = 0;
        std::int64_t lastMs = 0;
        std::uint64_t first = 0;  // exchange
        std::string firstField = {};
        std::uint64_t count = 0;
        std::uint64_t reported = 0;
    };

    void checkFailing(const ObservedExchange& seen, const ApiInfo& api, const ErrorCodeInfo& error,
                      const FindingSubject& subject, const NodeRef& place, const std::string& field);
    std::string detailsOf(const ObservedExchange& seen, const ErrorCodeInfo& error, const FindingSubject& subject,
                          const NodeRef& place) const;

    const SchemaRegistry& m_registry;
    FindingTallies& m_tallies;
    std::map<std::tuple<FindingSubject, std::int16_t, std::int16_t>, Streak> m_streaks;         // by API and error
    std::map<std::pair<std::optional<std::string>, std::int16_t>, std::int64_t> m_succeededMs;  // by client and API
    std::map<std::string, std::string> m_assignors;  // of each group's latest accepted JoinGroup
};

}  // namespace brokerscope

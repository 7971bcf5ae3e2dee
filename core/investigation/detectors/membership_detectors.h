#pragma once

#include "core/exchange/document/nested_opener.h"
#include "core/investigation/findings/observed_exchange.h"

#include <memory>

namespace brokerscope {

class AnalysedGroups;

// Puts the findings of groups' timelines into tallies, after each exchange. FindingAnalysis is faster: it applies the
// same rules on demand. Borrows its arguments. Not thread safe.
class MembershipDetectors {
public:
    MembershipDetectors(const NestedOpener& opener, FindingTallies& tallies);

    void observe(const ObservedExchange& seen);

private:
    FindingTallies& m_tallies;
    std::shared_ptr<AnalysedGroups> m_groups;
};

}  // namespace brokerscope

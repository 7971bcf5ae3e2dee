#pragma once

#include "core/base/limits.h"
#include "core/exchange/document/document.h"
#include "core/schema/schema_registry.h"

#include <memory>

namespace brokerscope {

// What everything in the window reads foreign bytes with: the definitions, and the limits that the user has set.
// Copies are one: a change of the limits reaches all of them, and holds for whatever is read from then on. Borrows the
// registry. GUI thread; work on other threads takes frozen() along.
class ReadingContext {
public:
    ReadingContext(const SchemaRegistry& registry, const Limits& limits)
        : m_registry(&registry), m_limits(std::make_shared<Limits>(limits)) {}

    const SchemaRegistry& registry() const { return *m_registry; }
    const Limits& limits() const { return *m_limits; }
    void setLimits(const Limits& limits) { *m_limits = limits; }

    using Payloads = std::shared_ptr<const PayloadSettings>;
    // How the keys and values of the source that is shown are decoded; null: they are not.
    const Payloads& payloads() const { return m_payloads->first; }
    void setPayloads(Payloads shown, Payloads live) { *m_payloads = {std::move(shown), std::move(live)}; }
    // Frozen, with the schemas of the live cluster: the ids of a file may mean something else there.
    ReadingContext ofCluster() const {
        ReadingContext copy = frozen();
        copy.m_payloads->first = m_payloads->second;
        return copy;
    }

    // As it is now, for another thread.
    ReadingContext frozen() const {
        ReadingContext copy(*m_registry, *m_limits);
        *copy.m_payloads = *m_payloads;
        return copy;
    }
    DocumentContext document() const { return {.registry = m_registry, .limits = *m_limits, .payloads = payloads()}; }

private:
    const SchemaRegistry* m_registry;
    std::shared_ptr<Limits> m_limits;
    std::shared_ptr<std::pair<Payloads, Payloads>> m_payloads = std::make_shared<std::pair<Payloads, Payloads>>();
};

}  // namespace brokerscope

#pragma once

#include "core/exchange/exchange.h"
#include "core/investigation/findings/finding_tallies.h"
#include "core/value/node_ref.h"

namespace brokerscope {

// An exchange with a readable request or from a protocol log, decoded once for all detectors.
struct ObservedExchange {
    const Exchange& exchange;
    std::uint64_t number = 0;  // by which evidence names it
    std::int64_t sentMs = 0;
    std::int64_t doneMs = 0;  // of the response; `sentMs` without one
    std::optional<std::string> clientId;
    NodeRef request;   // invalid: the log lacks its body
    NodeRef response;  // invalid: none, or a malformed one

    bool succeeded() const { return response.isValid() && exchange.errors.isEmpty(); }
    Occurrence occurrence(std::string detail = {}, double value = 0) const {
        return {sentMs, {number}, std::move(detail), value};
    }
    // The same with the field that shows it: "request.acks".
    Occurrence occurrenceAt(std::string field, std::string detail = {}, double value = 0) const {
        Occurrence one = occurrence(std::move(detail), value);
        one.fields = {std::move(field)};
        return one;
    }
    // The topic that a structure of one of its messages names, by name or id; nothing: it names none.
    std::optional<std::string> topicOf(const NodeRef& structure) const;
};

}  // namespace brokerscope

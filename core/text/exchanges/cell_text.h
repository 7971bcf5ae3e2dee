#pragma once

#include "core/exchange/error_summary.h"
#include "core/exchange/summary/message_entities.h"
#include "core/schema/schema_registry.h"

#include <functional>

namespace brokerscope {

// Values as plain text, for tables and for the names of elements. The registry must outlive it.
struct CellText {
    const SchemaRegistry* registry = nullptr;
    TopicLookup topics = {};  // may be empty
    bool masksSecrets = true;

    // Whole and unescaped: names in place of codes and topic ids, times in UTC, lists with commas, bytes in hex.
    // Records are counted. Empty for an invalid node.
    std::string value(const NodeRef& node) const;
    // What identifies an element: "retention.ms", "TOPIC orders". Empty: it has no key.
    std::string key(const NodeRef& element) const;
};

// Whether CellText writes the numbers of this field as names.
bool hasNamedValues(const FieldSpec& field);

// The distinct, non-empty error messages beside the error codes of a response's `body`, in wire order.
std::vector<std::string> brokerErrorMessages(const NodeRef& body, const ErrorSummary& errors);

}  // namespace brokerscope

#pragma once

#include "core/value/node_ref.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// Values that a cluster assigns, so that a recorded one means nothing to another cluster. Fields are recognized by
// their FieldMeaning::entity.
struct AssignedEntity {
    std::vector<std::string> entities;  // "topicId"; several that share their values
    std::string within;                 // the entity whose value it counts for, such as producerId; empty: everywhere
    std::vector<std::string> none;      // values that stand for none, as text: "-1"
    std::string why;

    bool isNone(std::string_view value) const;
};

// Fields whose values differ in every run. One of the first four members selects them.
struct VolatileField {
    std::string field;  // JSON name
    std::string path;   // within a message
    std::string entity;
    bool isEveryTimestamp = false;
    bool isTime = false;            // a time or duration; otherwise an ID or counter
    std::vector<std::string> none;  // values that stand for none, as text
    std::string why;
};

// What differs between two runs of the same requests although nothing is wrong: the table resources/replay.json.
// Immutable, thread safe.
class ReplayFacts {
public:
    static const ReplayFacts& embedded();

    const std::vector<AssignedEntity>& assigned() const { return m_assigned; }
    const AssignedEntity* assigned(const FieldSpec& field) const;   // null: no cluster assigns it
    const VolatileField* volatileField(const NodeRef& node) const;  // null: it is not volatile

private:
    explicit ReplayFacts(std::string_view json);

    std::vector<AssignedEntity> m_assigned;
    std::vector<VolatileField> m_volatile;
};

// A number, UUID or string as the table writes it. Nothing for null and for any other node.
std::optional<std::string> leafText(const NodeRef& node);

}  // namespace brokerscope

#include "core/investigation/findings/observed_exchange.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/topic_names.h"

namespace brokerscope {

std::optional<std::string> ObservedExchange::topicOf(const NodeRef& structure) const {
    for (std::size_t i = 0; i < structure.childCount(); ++i) {
        const NodeRef child = structure.child(i);
        const FieldLayout* field = child.field();
        if (field != nullptr && !field->isArray && field->spec->entityType == "topicName" && !child.isNull()) {
            return child.text();
        }
    }
    const Uuid id = uuidField(structure, "topicId");
    if (id == Uuid()) {
        return std::nullopt;
    }
    return (exchange.topicNames != nullptr ? exchange.topicNames->name(id) : std::nullopt).value_or(id.toString());
}

}  // namespace brokerscope

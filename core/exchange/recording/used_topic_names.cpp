#include "core/exchange/recording/used_topic_names.h"

namespace brokerscope {
namespace {

void addUsedTopicNames(const NodeRef& node, const TopicNames& known, std::map<Uuid, std::string>& used) {
    if (node.kind() == NodeKind::Uuid && node.content().size() == sizeof(Uuid::bytes)) {
        const Uuid id = Uuid::fromBytes(node.content());
        if (auto name = known.name(id)) {
            used.emplace(id, std::move(*name));
        }
    }
    for (std::size_t at = 0; at < node.childCount(); ++at) {
        addUsedTopicNames(node.child(at), known, used);
    }
}

}  // namespace

std::map<Uuid, std::string> usedTopicNames(const std::shared_ptr<const ValueTree>& message, const TopicNames* known) {
    std::map<Uuid, std::string> used;
    if (message != nullptr && !message->nodes.empty() && known != nullptr && known->size() > 0) {
        addUsedTopicNames(NodeRef::root(message), *known, used);
    }
    return used;
}

void useNamesIfNoneStored(Exchange& exchange, const std::shared_ptr<const TopicNames>& names) {
    if (exchange.topicNames == nullptr || exchange.topicNames->size() == 0) {
        exchange.topicNames = names;
    }
}

}  // namespace brokerscope

#include "core/capture/identify/decode_hints.h"

namespace brokerscope {
namespace {

// Counts the member payloads that open only with `assumed`; false if one of them does not decode exactly.
bool opensExactly(const NestedOpener& opener, const NodeRef& node, const NestedContext& assumed, std::size_t& opened) {
    if (node.kind() == NodeKind::Bytes) {
        const auto known = opener.open(node);
        if (!known || known->tree != nullptr) {
            return true;
        }
        const auto found = opener.open(node, assumed);
        ++opened;
        return found && found->tree != nullptr && !found->tree->hasErrors() && found->tree->unread == 0;
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        if (!opensExactly(opener, node.child(i), assumed, opened)) {
            return false;
        }
    }
    return true;
}

}  // namespace

std::optional<NestedContext> assumedConsumerContext(const IdentifyContext& context, const NodeRef& root) {
    const auto& layouts = root.tree().layouts;
    const std::string name = layouts.empty() ? std::string() : layouts.back()->spec->name;
    if (!name.starts_with("SyncGroup") && name != "JoinGroupResponse") {
        return std::nullopt;
    }
    NestedContext assumed;
    assumed.group = [](const std::string& fact) {
        return fact == "protocolType" ? std::vector<OverlayValue>{std::string("consumer")}
                                      : std::vector<OverlayValue>();
    };
    std::size_t opened = 0;
    const NestedOpener opener(context.registry, context.choice, context.limits);
    return opensExactly(opener, root, assumed, opened) && opened > 0 ? std::optional(assumed) : std::nullopt;
}

}  // namespace brokerscope

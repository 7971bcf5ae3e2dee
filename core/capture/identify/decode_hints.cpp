#include "core/capture/identify/decode_hints.h"

#include "core/capture/identify/hints.h"
#include "core/capture/identify/message_candidates.h"
#include "core/codec/decoder.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::shared_ptr<const ValueTree> decodeAsAsked(const IdentifyContext& context, const NamedDecode& asked,
                                               ByteBuffer bytes) {
    const auto& [registry, choice, limits] = context;
    if (asked.framing != Framing::Frame) {
        const auto layout = registry.layout(asked.name, asked.version, choice);
        return layout ? decodeMessage(*layout, std::make_shared<const ByteBuffer>(std::move(bytes)), limits) : nullptr;
    }
    const auto frame = std::make_shared<const ByteBuffer>(std::move(bytes));
    const ApiInfo* api = asked.name.ends_with("Response")
                             ? registry.apiByName(asked.name.substr(0, asked.name.rfind("Response")))
                             : nullptr;
    return api != nullptr ? decodeResponseFrame(registry, api->key, asked.version, frame, choice, limits)
                          : decodeRequestFrame(registry, frame, choice, limits);
}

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

std::vector<std::string> decodeHints(const IdentifyContext& context, const NamedDecode& asked,
                                     const std::shared_ptr<const ByteBuffer>& bytes) {
    const auto tree = asked.framing == Framing::Versioned
                          ? decodeVersioned(context, asked.name, bytes).value_or(Candidate()).tree
                          : decodeAsAsked(context, asked, *bytes);
    std::vector<std::string> hints;
    std::ranges::transform(findNamedHints(context, asked, bytes, tree), std::back_inserter(hints),
                           &EncodingRepair::message);
    return hints;
}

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

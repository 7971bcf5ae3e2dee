#include "core/proxy/change_rule.h"

#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/proxy/draft_changes.h"
#include "core/proxy/element_keys.h"
#include "core/proxy/path_edit.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

using ResponseTree = std::shared_ptr<const ValueTree>;

ByteView headerBytesOf(const ResponseTree& frame) {
    const NodeRef body = bodyOf(frame);
    return body.isValid() ? ByteView(*frame->bytes).first(body.span().offset).subspan(kFrameSizeBytes) : ByteView();
}

// Empty: only the body differs.
std::string whyNotOnlyBody(const ResponseTree& original, const ResponseTree& edited) {
    if (original->hasErrors() || original->unread > 0 || !bodyOf(original).isValid()) {
        return "the original is malformed, and rules only change responses that decode";
    }
    const auto size = frameFacts(*edited->bytes).sizePrefix;
    if (!size || std::cmp_not_equal(*size, edited->bytes->size() - kFrameSizeBytes)) {
        return "the size prefix does not match the bytes, and a rule always writes one frame with the right size";
    }
    if (!std::ranges::equal(headerBytesOf(original), headerBytesOf(edited))) {
        return "the header was changed, and a rule only changes the body";
    }
    if (original->layouts.back()->version != edited->layouts.back()->version) {
        return "the edited bytes are of another version, and the client's request decides the version";
    }
    return {};
}

Result<void> checkChanges(const std::vector<DraftChange>& changes, const NodeRef& body) {
    if (changes.size() > kMaxDraftChanges) {
        return failure(MessageId::Other, {fmt::format("it would have more than {} actions", kMaxDraftChanges)});
    }
    for (const DraftChange& change : changes) {
        if (!change.value.empty() && !hiddenSpans(body.find(change.owner).value_or(body)).empty()) {
            return failure(
                MessageId::Other,
                {fmt::format("{} may hold a secret, and rules are shown and stored as plain text", change.owner)});
        }
    }
    return {};
}

std::string actionText(const DraftChange& change, const NodeRef& body, const ClusterSnapshot* cluster) {
    const std::string path = keyedPath(body, change.path, {cluster, !change.value.empty(), change.baseOffset});
    if (change.value.empty()) {
        return "remove response." + path;
    }
    return fmt::format("set response.{}={}", path, change.value);
}

// Null: the action is invalid, or does not fit.
FrameBytes frameAfterAction(const SchemaRegistry& registry, const ValueTree& frame, const std::string& action) {
    const auto rules = parseFaultRules("=> " + action, registry);
    if (!rules || rules->size() != 1) {
        return nullptr;
    }
    return applyPathEdit(frame, pathEditOf(rules->front())).value_or(nullptr);
}

struct TriedRule {
    std::string text;
    FrameBytes frame;  // after its actions; null: one of them failed, and is the last in the text
};

// An action may change a key or a position, so each path is taken from the result of the actions before it.
TriedRule tryChanges(const SchemaRegistry& registry, const ApiInfo& api, const ValueTree& original,
                     const std::vector<DraftChange>& changes, const ClusterSnapshot* cluster) {
    std::vector<std::string> actions;
    FrameBytes frame = original.bytes;
    for (auto change = changes.begin(); change != changes.end() && frame != nullptr; ++change) {
        const auto tree = decodeResponseFrame(registry, api.key, original.layouts.back()->version, frame, {{}, true});
        if (const NodeRef body = bodyOf(tree); body.isValid()) {
            frame = frameAfterAction(registry, *tree, actions.emplace_back(actionText(*change, body, cluster)));
        } else {
            frame = nullptr;
        }
    }
    return {fmt::format("api:{} => {} count=1", api.name, fmt::join(actions, " and ")), frame};
}

}  // namespace

Result<std::string> ruleForChanges(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& original,
                                   const std::shared_ptr<const ValueTree>& edited, const ValueDraft* body,
                                   const ClusterSnapshot* cluster) {
    if (*original->bytes == *edited->bytes) {
        return std::string();
    }
    if (std::string reason = whyNotOnlyBody(original, edited); !reason.empty()) {
        return failure(MessageId::Other, {std::move(reason)});
    }
    const MessageLayout& layout = *original->layouts.back();
    const auto before = frameDraftFromTree(*original);
    const auto decoded = body == nullptr ? frameDraftFromTree(*edited) : std::nullopt;
    const ApiInfo* api = registry.api(layout.spec->apiKey.value_or(-1));
    if (api == nullptr || !before || (body == nullptr && !decoded)) {
        return failure(MessageId::Other, {"the bytes are not a response of a known API"});
    }
    const auto changes = draftChanges(before->body, decoded ? decoded->body : *body, layout.version);
    if (auto checked = changes.and_then([&](const auto& found) { return checkChanges(found, bodyOf(edited)); });
        !checked) {
        return std::unexpected(std::move(checked.error()));
    }
    TriedRule rule = tryChanges(registry, *api, *original, *changes, cluster);
    if (rule.text.size() > kMaxChangeRuleBytes) {
        return failure(MessageId::Other, {fmt::format("it would have {} bytes, and the limit is {}", rule.text.size(),
                                                      kMaxChangeRuleBytes)});
    }
    if (rule.frame != nullptr && *rule.frame == *edited->bytes) {
        return std::move(rule.text);
    }
    if (std::ranges::count(*changes, true, &DraftChange::mayMalform) > 1) {
        return failure(MessageId::Other, {"the response is malformed in several places, and no action can follow the "
                                          "first malformation"});
    }
    return failure(MessageId::Other, {"no values of its fields give exactly these bytes"});
}

}  // namespace brokerscope

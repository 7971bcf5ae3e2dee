#include "core/proxy/change_rule.h"

#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/proxy/draft_changes.h"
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

Result<std::string> ruleText(const std::string& api, const std::vector<DraftChange>& changes, const NodeRef& body) {
    if (changes.size() > kMaxDraftChanges) {
        return failure(MessageId::Other, {fmt::format("it would have more than {} actions", kMaxDraftChanges)});
    }
    std::vector<std::string> filter{"api:" + api};
    std::string actions;
    for (const DraftChange& change : changes) {
        for (const std::string& test : change.tests) {
            if (std::ranges::count(filter, test) == 0) {
                filter.push_back(test);
            }
        }
        actions += actions.empty() ? "" : " and ";
        if (change.value.empty()) {
            actions += "remove response." + change.path;
            continue;
        }
        if (!hiddenSpans(body.find(change.owner).value_or(body)).empty()) {
            return failure(
                MessageId::Other,
                {fmt::format("{} may hold a secret, and rules are shown and stored as plain text", change.path)});
        }
        actions += fmt::format("set response.{}={}", change.path, change.value);
    }
    std::string rule = fmt::format("{} => {} count=1", fmt::join(filter, " "), actions);
    if (rule.size() > kMaxChangeRuleBytes) {
        return failure(MessageId::Other,
                       {fmt::format("it would have {} bytes, and the limit is {}", rule.size(), kMaxChangeRuleBytes)});
    }
    return rule;
}

// Null: the rule is invalid, or one of its actions does not fit.
FrameBytes frameAfterRule(const SchemaRegistry& registry, const ValueTree& original, const std::string& text) {
    const auto rules = parseFaultRules(text, registry);
    if (!rules || rules->size() != 1) {
        return nullptr;
    }
    std::vector<PathEdit> edits{pathEditOf(rules->front())};
    std::ranges::transform(rules->front().furtherActions, std::back_inserter(edits), pathEditOf);
    const MessageLayout& layout = *original.layouts.back();
    FrameBytes frame = original.bytes;
    for (auto edit = edits.begin(); edit != edits.end() && frame != nullptr; ++edit) {
        const auto tree =
            decodeResponseFrame(registry, layout.spec->apiKey.value_or(-1), layout.version, frame, {{}, true});
        frame = applyPathEdit(*tree, *edit).value_or(nullptr);
    }
    return frame;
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
    const auto changes = draftChanges(before->body, decoded ? decoded->body : *body, layout.version, cluster);
    auto text = changes.and_then([&](const auto& found) { return ruleText(api->name, found, bodyOf(edited)); });
    if (!text) {
        return text;
    }
    if (const FrameBytes result = frameAfterRule(registry, *original, *text);
        result != nullptr && *result == *edited->bytes) {
        return text;
    }
    if (std::ranges::count(*changes, true, &DraftChange::mayMalform) > 1) {
        return failure(MessageId::Other, {"the response is malformed in several places, and no action can follow the "
                                          "first malformation"});
    }
    return failure(MessageId::Other, {"no values of its fields give exactly these bytes"});
}

}  // namespace brokerscope

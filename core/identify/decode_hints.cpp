#include "core/identify/decode_hints.h"
#include "core/identify/detail/encoding_repair.h"

#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/identify/identification.h"
#include "core/identify/message_candidates.h"
#include "core/identify/plausibility.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxHints = 3;

std::string versionsText(const Candidate& candidate) {
    return candidate.minVersion < candidate.version ? fmt::format("v{}-{}", candidate.minVersion, candidate.version)
                                                    : fmt::format("v{}", candidate.version);
}

// "correlation id 9, error 27 REBALANCE_IN_PROGRESS"; of a candidate with a header.
std::string headerFacts(const IdentifyContext& context, const Candidate& candidate) {
    const NodeRef root = NodeRef::root(candidate.tree);
    const auto id = root.child(1).findField("correlationId");
    const auto error = root.child(2).findField("errorCode");
    std::string facts = fmt::format("correlation id {}", id ? id->node().integer : 0);
    if (error && error->node().integer != 0) {
        facts += ", error " + context.registry.errorName(static_cast<int>(error->node().integer));
    }
    return facts;
}

std::string sameNameHint(const IdentifyContext& context, const NamedDecode& asked, const Candidate& fit) {
    const std::string fits = fmt::format("{} {}", fit.name, versionsText(fit));
    const bool isResponse = fit.name.ends_with("Response");
    if (fit.framing == asked.framing) {
        const auto error = NodeRef::root(fit.tree).findField("errorCode");
        const bool isFallback =
            fit.name == "ApiVersionsResponse" && fit.minVersion == 0 && error &&
            context.registry.errorName(static_cast<int>(error->node().integer)).starts_with("UNSUPPORTED_VERSION");
        return isFallback ? "this is the v0 fallback: a broker responds with ApiVersionsResponse v0 to a version that "
                            "it does not support"
                          : fmt::format("fits {} of {}", versionsText(fit), fit.name);
    }
    switch (fit.framing) {
        case Framing::Frame:
            return fmt::format("starts with a size prefix and a header ({}); fits {} as a frame",
                               headerFacts(context, fit), fits);
        case Framing::Header:
            return fmt::format("starts with a {} header ({}) and has no size prefix; fits {}",
                               isResponse ? "response" : "request", headerFacts(context, fit), fits);
        case Framing::Versioned:
            return fmt::format("starts with its int16 version or record type; fits {} when no version is specified",
                               fits);
        default:
            return fmt::format("has no {}; fits {} as a body",
                               asked.framing == Framing::Frame ? "size prefix and no header" : "version prefix", fits);
    }
}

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
    if (const auto other = otherProtocol(*bytes)) {
        return {"not Kafka: " + *other};
    }
    std::vector<std::string> hints;
    const auto layout = context.registry.layout(asked.name, asked.version, context.choice).value_or(nullptr);
    const auto tree = asked.framing == Framing::Versioned
                          ? decodeVersioned(context, asked.name, bytes).value_or(Candidate()).tree
                          : decodeAsAsked(context, asked, *bytes);
    for (const EncodingRepair& repair : findRepairs(context.registry, tree, layout)) {
        hints.push_back(repair.message);
    }
    const std::size_t maxHints = std::max(kMaxHints, hints.size() + 1);
    std::vector<Candidate> fits =
        asked.name.empty() ? std::vector<Candidate>() : messageCandidates(context, bytes, asked.name);
    std::erase_if(fits, [](const Candidate& fit) { return !fit.isComplete(); });
    if (!hints.empty() && !tree->hasErrors()) {
        return hints;
    }
    // What keeps the version that was asked for comes first.
    std::ranges::stable_partition(fits, [&asked](const Candidate& fit) {
        return fit.minVersion <= asked.version && asked.version <= fit.version;
    });
    for (std::size_t i = 0; i < fits.size() && hints.size() < maxHints; ++i) {
        hints.push_back(sameNameHint(context, asked, fits[i]));
    }
    if (!hints.empty()) {
        return hints;
    }
    const Identification found = identify(context, {{Notation::Binary, *bytes}});
    if (!found.candidates.empty() && found.candidates.front().isComplete()) {
        hints.push_back(found.frames > 1 ? fmt::format("there are {} frames, the first is {}", found.frames,
                                                       found.candidates.front().description())
                                         : "fits " + found.candidates.front().description());
    }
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

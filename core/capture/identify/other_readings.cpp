#include "core/capture/identify/other_readings.h"

#include "core/capture/identify/message_candidates.h"
#include "core/capture/identify/plausibility.h"
#include "core/records/record_trees.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr double kOtherVersionCost = 2;  // bits, as all costs
constexpr double kVersionDistanceCost = 0.1;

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

std::string readingSummary(const NamedDecode& asked, const Candidate& fit) {
    if (fit.framing == asked.framing) {
        return fmt::format("the body has the layout of {}, not v{}", versionsText(fit), asked.version);
    }
    if (asked.framing != Framing::Frame) {
        return {};
    }
    return fit.framing == Framing::Header ? "the size prefix is missing" : "the size prefix and the header are missing";
}

// `bytes` are a whole message, or the body after `header`.
void addSameName(const IdentifyContext& context, const NamedDecode& asked,
                 const std::shared_ptr<const ByteBuffer>& bytes, ByteSpan header, EncodingRepairs& readings) {
    for (const Candidate& fit : messageCandidates(context, bytes, asked.name)) {
        const bool isOtherFraming = fit.framing != asked.framing;
        const int distance = std::abs(std::clamp(asked.version, fit.minVersion, fit.version) - asked.version);
        if (!fit.isComplete() || (header.length > 0 && (isOtherFraming || distance == 0))) {
            continue;
        }
        const double cost = treeCost(context.registry, fit.tree) +
                            (distance > 0 ? kOtherVersionCost + kVersionDistanceCost * distance : 0);
        readings.push_back({.kind = isOtherFraming ? "otherFraming" : "otherVersion",
                            .span = {BufferId::Main, header.end(), 0},
                            .message = sameNameHint(context, asked, fit),
                            .repaired = fit.tree,
                            .cost = cost,
                            .changesBytes = false,
                            .summary = readingSummary(asked, fit)});
    }
}

// The body has the layout of another version, after a header with or without a tag section.
void addOtherBodies(const IdentifyContext& context, NamedDecode asked, const std::shared_ptr<const ValueTree>& frame,
                    EncodingRepairs& readings) {
    const bool isRequest = asked.name.ends_with("Request");
    const NodeRef root = NodeRef::root(frame);
    const auto last = root.find(isRequest ? "header.clientId" : "header.correlationId");
    const auto layout = isRequest ? context.registry.requestHeader(1) : context.registry.responseHeader(0);
    if (!last || last->isUnread() || !layout) {
        return;
    }
    ByteSpan header{BufferId::Main, root.child(1).span().offset, last->span().end() - root.child(1).span().offset};
    const double headerCost = treeCost(context.registry, decodeWithin(*layout, frame->bytes, header, context.limits));
    const ByteView rest = ByteView(*frame->bytes).subspan(header.end());
    EncodingRepairs bodies;
    asked.framing = Framing::Body;
    addSameName(context, asked, std::make_shared<const ByteBuffer>(rest.begin(), rest.end()), header, bodies);
    if (!rest.empty() && rest.front() == 0) {
        ++header.length;
        addSameName(context, asked, std::make_shared<const ByteBuffer>(rest.begin() + 1, rest.end()), header, bodies);
    }
    for (EncodingRepair& reading : bodies) {
        if (std::ranges::count(readings, reading.message, &EncodingRepair::message) == 0) {
            reading.cost += headerCost;
            readings.push_back(std::move(reading));
        }
    }
}

bool hasWrongSize(const ValueTree& frame) {
    return std::ranges::any_of(
        frame.diagnostics, [](const NodeDiagnostic& one) { return one.diagnostic.id == MessageId::FrameSizeMismatch; });
}

// Whoever cuts the header off a flexible message easily leaves its last byte.
void addAfterHeaderTags(const IdentifyContext& context, const NamedDecode& asked,
                        const std::shared_ptr<const ByteBuffer>& bytes, EncodingRepairs& readings) {
    const auto layout = context.registry.layout(asked.name, asked.version, context.choice).value_or(nullptr);
    if (layout == nullptr || !layout->root->flexible || bytes->empty() || bytes->front() != 0) {
        return;
    }
    const auto tree = decodeWithin(layout, bytes, {BufferId::Main, 1, bytes->size() - 1}, context.limits);
    if (!tree->hasErrors()) {
        readings.push_back({.kind = "headerTags",
                            .span = {BufferId::Main, 0, 1},
                            .message = "the first byte is the tag section of the header; the body starts at byte 1",
                            .repaired = tree,
                            .cost = treeCost(context.registry, tree),
                            .changesBytes = false});
    }
}

}  // namespace

EncodingRepairs otherReadings(const IdentifyContext& context, const NamedDecode& asked,
                              const std::shared_ptr<const ByteBuffer>& bytes,
                              const std::shared_ptr<const ValueTree>& tree) {
    EncodingRepairs readings;
    if (asked.name.empty()) {
        return readings;
    }
    addSameName(context, asked, bytes, {}, readings);
    if (asked.framing == Framing::Body) {
        addAfterHeaderTags(context, asked, bytes, readings);
    } else if (tree != nullptr && tree->nodes.front().kind == NodeKind::Frame && !hasWrongSize(*tree)) {
        addOtherBodies(context, asked, tree, readings);
    }
    std::ranges::stable_sort(readings, {}, &EncodingRepair::cost);
    return readings;
}

bool endsEarly(const ValueTree& tree) {
    static constexpr std::array kOfEarlyEnd{MessageId::TruncatedValue,    MessageId::VarintTruncated,
                                            MessageId::LengthBeyondEnd,   MessageId::CountBeyondEnd,
                                            MessageId::TagCountBeyondEnd, MessageId::TagSizeBeyondEnd};
    bool isEarly = false;
    for (const auto& [node, diagnostic] : tree.diagnostics) {
        if (std::ranges::count(kOfEarlyEnd, diagnostic.id) > 0) {
            isEarly = true;
        } else if (diagnostic.severity == Severity::Error && diagnostic.id != MessageId::FrameSizeMismatch) {
            return false;
        }
    }
    return isEarly;
}

}  // namespace brokerscope

#include "core/capture/identify/hints.h"

#include "core/capture/identify/frame_repair.h"
#include "core/capture/identify/identification.h"
#include "core/capture/identify/other_readings.h"
#include "core/capture/identify/payload_candidates.h"
#include "core/codec/frame_size.h"
#include "core/exchange/document/batch_checker.h"
#include "core/exchange/document/record_sets.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <mutex>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxListedHints = 4;
constexpr std::size_t kMaxListedReadings = 2;  // so that a repair keeps its place
// In bits. Some version fits many damaged messages by accident, with values that no real one has.
constexpr double kMaxReadingBehindRepair = 16;
// In the steps of a search for repairs.
constexpr std::int64_t kSharedSteps = 10'000'000;
constexpr std::int64_t kStepsEarnedPerMessage = 2'000;
constexpr std::int64_t kReadingSteps = 2'000;  // and one for each byte
constexpr std::size_t kMaxRememberedMessages = 1'000;

NamedDecode askedOf(const ValueTree& tree, const std::shared_ptr<const MessageLayout>& body) {
    const Node& root = tree.nodes.front();
    const bool isFrame = root.kind == NodeKind::Frame;
    const MessageLayout* layout = isFrame && tree.layouts.size() == 1 ? body.get() : tree.layouts.back().get();
    if (layout == nullptr || layout->spec->name.starts_with("Record") || root.offset > sizeof(std::int16_t)) {
        return {};
    }
    if (isFrame) {
        const bool hasSize = tree.nodes.size() > 1 && (tree.nodes[1].flags & NodeDerived) == 0;
        return {layout->spec->name, layout->version, hasSize ? Framing::Frame : Framing::Header};
    }
    return {layout->spec->name, layout->version, root.offset > 0 ? Framing::Versioned : Framing::Body};
}

bool mayHaveHints(const std::shared_ptr<const ValueTree>& tree) {
    return tree != nullptr && !tree->nodes.empty() && !tree->layouts.empty() && tree->descriptions == nullptr &&
           (tree->hasErrors() || tree->unread == 0);
}

// Nothing: the size prefix does not show a cut. Without one, a cut is only a guess.
std::optional<EncodingRepair> cutReading(const ValueTree& tree, const NamedDecode& asked) {
    const ByteView bytes = *tree.bytes;
    if (!endsEarly(tree)) {
        return std::nullopt;
    }
    EncodingRepair cut{.kind = kCutHint, .span = {BufferId::Main, bytes.size(), 0}, .changesBytes = false};
    if (asked.framing != Framing::Frame) {
        cut.message = "the bytes may be cut: they end within the message (a guess)";
        return cut;
    }
    const std::int64_t following = std::ssize(bytes) - std::int64_t{kFrameSizeBytes};
    const std::int64_t size = following < 0 ? 0 : readInteger(FieldType::Int32, bytes.data());
    cut.message = fmt::format("the frame is cut: its size is {}, and the {} bytes after it fit as far as they go", size,
                              following);
    return size > following && following >= 0 ? std::optional(cut) : std::nullopt;
}

bool isVerified(const EncodingRepair& hint) {
    return hint.repaired != nullptr;
}

void sayStrength(EncodingRepairs& hints, bool isExhaustive) {
    const std::string strength = hints.size() == 1 ? "verified to the end of the message"
                                                   : fmt::format("one of {} that decode to the end", hints.size());
    for (EncodingRepair& hint : hints) {
        if (isVerified(hint)) {
            hint.message += fmt::format(" ({}{})", strength, isExhaustive ? "" : "; the search ended at its limit");
        }
    }
}

EncodingRepair limitHint(const std::string& message) {
    return {.kind = kSearchLimitHint, .message = message, .changesBytes = false};
}

// They belong to the worst diagnostic.
EncodingRepairs withDiagnostic(EncodingRepairs hints, const std::shared_ptr<const ValueTree>& tree) {
    if (hints.empty() || tree == nullptr) {
        return hints;
    }
    std::vector<Diagnostic> diagnostics;
    if (!tree->hasErrors()) {
        diagnostics = recordSetsRemarks(NodeRef::root(tree), {});
    }
    std::ranges::transform(tree->diagnostics, std::back_inserter(diagnostics), &NodeDiagnostic::diagnostic);
    std::erase_if(diagnostics, std::not_fn(mayHaveRepair));
    for (EncodingRepair& hint : hints) {
        hint.diagnostic = diagnostics.empty() ? Diagnostic() : std::ranges::max(diagnostics, {}, &Diagnostic::severity);
    }
    return hints;
}

// For a frame that nothing else explains.
void searchFurther(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                   const std::shared_ptr<const MessageLayout>& body, bool triesPairs, RepairResult& found) {
    const bool isRequest = tree->layouts.front()->spec->name == "RequestHeader";
    if (tree->nodes.front().kind != NodeKind::Frame || (!isRequest && body == nullptr) ||
        std::ranges::none_of(tree->diagnostics, [](const auto& one) {
            return one.diagnostic.severity == Severity::Error && one.diagnostic.id != MessageId::LimitExceeded;
        })) {
        return;
    }
    if (auto repair = repairFrameStart(registry, *tree->bytes, isRequest ? nullptr : body.get())) {
        found.repairs.push_back(std::move(*repair));
    } else if (triesPairs) {
        RepairResult pairs = searchRepairPairs(registry, tree, body);
        found.steps += pairs.steps;
        found.isExhaustive = found.isExhaustive && (pairs.isExhaustive || pairs.repairs.empty());
        found.repairs = std::move(pairs.repairs);
    }
}

RepairResult searchHints(const IdentifyContext& context, const NamedDecode& asked,
                         const std::shared_ptr<const ValueTree>& tree, const std::shared_ptr<const MessageLayout>& body,
                         bool triesPairs) {
    RepairResult found = searchRepairs(context.registry, tree, body);
    EncodingRepairs& hints = found.repairs;
    if (tree->hasErrors() && tree->bytes->size() <= kMaxRepairedBytes) {
        EncodingRepairs readings = otherReadings(context, asked, tree->bytes, tree);
        found.steps += kReadingSteps + tree->bytes->size();
        readings.resize(std::min(readings.size(), hints.empty() ? kMaxListedHints : kMaxListedReadings));
        const auto odd = std::ranges::find_if(readings, [&hints](const EncodingRepair& one) {
            return !hints.empty() && one.cost > hints.front().cost + kMaxReadingBehindRepair;
        });
        hints.insert(hints.begin(), readings.begin(), odd);
        hints.insert(hints.end(), odd, readings.end());
        hints.resize(std::min(hints.size(), kMaxListedHints));
    }
    if (hints.empty()) {
        searchFurther(context.registry, tree, body, triesPairs, found);
    }
    sayStrength(hints, found.isExhaustive);
    if (const auto cut = hints.empty() ? cutReading(*tree, asked) : std::nullopt) {
        hints.push_back(*cut);
    }
    if (!found.isExhaustive && tree->hasErrors() && std::ranges::none_of(hints, isVerified)) {
        hints.push_back(limitHint(tree->bytes->size() > kMaxRepairedBytes
                                      ? "no search for a mistake was made: the message is larger than 16 MiB"
                                      : "the search for a mistake ended at its limit, without a result"));
    }
    hints = withDiagnostic(std::move(hints), tree);
    return found;
}

class SharedHints {
public:
    EncodingRepairs find(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                         const std::shared_ptr<const MessageLayout>& body) {
        const NamedDecode asked = askedOf(*tree, body);
        const Key key{&registry, asked.name, asked.version, hashWithoutCorrelationId(tree)};
        std::unique_lock lock(m_mutex);
        if (const auto known = m_known.find(key); known != m_known.end()) {
            return known->second;
        }
        m_steps = std::min(kSharedSteps, m_steps + kStepsEarnedPerMessage + std::ssize(*tree->bytes));
        if (m_steps <= 0) {
            return withDiagnostic(
                {limitHint(
                    "no search for a mistake was made: earlier messages used up the limit; decode this one alone")},
                tree);
        }
        // Garbage must not spend the whole budget on pairs of mistakes.
        const bool triesPairs = m_steps > kSharedSteps / 2;
        lock.unlock();
        RepairResult found = searchHints({registry}, asked, tree, body, triesPairs);
        for (EncodingRepair& hint : found.repairs) {
            hint.repaired = nullptr;
        }
        lock.lock();
        m_steps -= static_cast<std::int64_t>(found.steps);
        if (m_known.size() == kMaxRememberedMessages) {
            m_known.clear();
        }
        return m_known[key] = std::move(found.repairs);
    }

private:
    using Key = std::tuple<const SchemaRegistry*, std::string, int, std::size_t>;

    static std::size_t hashWithoutCorrelationId(const std::shared_ptr<const ValueTree>& frame) {
        std::string bytes(asText(*frame->bytes));
        if (const auto id = NodeRef::root(frame).find("header.correlationId")) {
            bytes.erase(id->span().offset, id->span().length);
        }
        return std::hash<std::string>()(bytes);
    }

    std::mutex m_mutex;
    std::map<Key, EncodingRepairs> m_known;
    std::int64_t m_steps = kSharedSteps;
};

}  // namespace

EncodingRepairs findHints(const IdentifyContext& context, const std::shared_ptr<const ValueTree>& tree,
                          const std::shared_ptr<const MessageLayout>& body) {
    if (!mayHaveHints(tree)) {
        return {};
    }
    const NamedDecode asked = askedOf(*tree, body);
    return searchHints(context, asked, tree, body, true).repairs;
}

EncodingRepairs findNamedHints(const IdentifyContext& context, const NamedDecode& asked,
                               const std::shared_ptr<const ByteBuffer>& bytes,
                               const std::shared_ptr<const ValueTree>& tree) {
    const auto layout = context.registry.layout(asked.name, asked.version, context.choice).value_or(nullptr);
    if (tree != nullptr && !tree->hasErrors()) {
        return findHints(context, tree, layout);
    }
    if (const auto other = otherProtocol(*bytes)) {
        return withDiagnostic({{.kind = "notKafka", .message = "not Kafka: " + *other, .changesBytes = false}}, tree);
    }
    EncodingRepairs hints = mayHaveHints(tree) ? findHints(context, tree, layout)
                                               : withDiagnostic(otherReadings(context, asked, bytes, nullptr), tree);
    if (std::ranges::any_of(hints, isVerified)) {
        return hints;
    }
    const Identification found = identify(context, {{Notation::Binary, *bytes}});
    if (!found.candidates.empty() && found.candidates.front().isComplete()) {
        const Candidate& best = found.candidates.front();
        const std::string message =
            found.frames > 1 ? fmt::format("there are {} frames, the first is {}", found.frames, best.description())
                             : "fits " + best.description();
        const bool isCutBatch = best.framing == Framing::Records && best.isGuess && asked.name.starts_with("Record");
        if (!isCutBatch && (best.payload == nullptr || hasOwnEvidence(best))) {
            std::erase_if(hints, [](const EncodingRepair& one) { return one.kind == kCutHint; });
            hints.insert(hints.begin(),
                         {.kind = "otherMessage", .message = message, .repaired = best.tree, .changesBytes = false});
        }
    }
    return withDiagnostic(std::move(hints), tree);
}

EncodingRepairs findSharedHints(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                                const std::shared_ptr<const MessageLayout>& body) {
    static SharedHints s_shared;
    if (!mayHaveHints(tree) || (!tree->hasErrors() && !firstBatchFault(tree))) {
        return {};
    }
    EncodingRepairs hints = s_shared.find(registry, tree, body);
    // An exchange says itself that bytes are missing, and why.
    std::erase_if(hints, [](const EncodingRepair& one) { return one.kind == kCutHint; });
    return hints;
}

std::vector<const EncodingRepair*> likelyHints(const EncodingRepairs& hints) {
    std::vector<const EncodingRepair*> likely;
    for (const EncodingRepair& hint : hints) {
        if (!hint.summary.empty()) {
            likely.push_back(&hint);
        }
    }
    if (!likely.empty()) {
        const double best = std::ranges::min(likely, {}, &EncodingRepair::cost)->cost;
        std::erase_if(likely, [best](const EncodingRepair* hint) { return hint->cost > best + kMaxRepairBehindBest; });
    }
    return likely;
}

std::string_view withoutStrength(const EncodingRepair& hint) {
    const std::string_view message = hint.message;
    const bool hasStrength = message.ends_with(')') && isVerified(hint) && hint.kind != "otherMessage";
    return hasStrength ? message.substr(0, message.rfind(" (")) : message;
}

std::shared_ptr<const MessageLayout> responseLayoutFor(const SchemaRegistry& registry, const ValueTree* request) {
    if (request == nullptr || request->layouts.empty()) {
        return nullptr;
    }
    const MessageLayout& asked = *request->layouts.back();
    return registry.response(asked.spec->apiKey.value_or(-1), asked.version).value_or(nullptr);
}

}  // namespace brokerscope

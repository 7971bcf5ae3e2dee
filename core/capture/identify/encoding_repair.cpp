#include "core/capture/identify/encoding_repair.h"

#include "core/base/strings/counted.h"
#include "core/capture/identify/batch_repair.h"
#include "core/capture/identify/frame_repair.h"
#include "core/capture/identify/mistake_walk.h"
#include "core/capture/identify/plausibility.h"
#include "core/capture/identify/repair_text.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/document/batch_checker.h"
#include "core/exchange/document/record_sets.h"
#include "core/records/record_trees.h"
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxRepairSteps = 5'000'000;
constexpr std::size_t kMaxConfirmedBytes = 67'108'864;
constexpr std::size_t kMaxConfirmations = 200;
constexpr std::size_t kMaxListedRepairs = 3;
constexpr std::uint32_t kMaxUncountedElements = 100;
constexpr std::uint64_t kMaxPairSteps = 500'000;
constexpr std::size_t kMaxPairBytes = 4'096;
constexpr double kFurtherPlaceCost = 1;
constexpr std::uint64_t kMaxSurplusBytes = 8;
constexpr double kSurplusCost = 3;
constexpr std::uint64_t kDecodedBytesPerStep = 4;

// In bits. A mistake in the framing of flexible versions is more frequent than one in a certain field.
double mistakeCost(const Mistake& mistake, const ByteSplice& first, int version) {
    if (mistake.kind == Mistake::Kind::WrongWidth) {
        return first.length == 2 * first.bytes.size() || 2 * first.length == first.bytes.size() ? 5 : 8;
    }
    if (mistake.kind == Mistake::Kind::FieldOmitted) {
        const bool wasAddedLater = static_cast<const FieldSpec*>(mistake.part)->versions.min > 0;
        return wasAddedLater ? 2 : 4;
    }
    if (mistake.kind == Mistake::Kind::OtherVersionField) {
        // Encoders confuse neighbouring versions.
        const auto& versions = static_cast<const FieldSpec*>(mistake.part)->versions;
        const int distance = std::max(versions.min - version, version - versions.max);
        return 4 * std::clamp(distance, 1, 4) - 2;
    }
    constexpr double kRareMistakeCost = 6;
    const bool isFrequent = mistake.kind <= Mistake::Kind::CompactLength ||
                            mistake.kind == Mistake::Kind::MissingTags || mistake.kind == Mistake::Kind::ExtraTags;
    return isFrequent ? 0 : kRareMistakeCost;
}

// A mistake to try, and what its reach adds to its cost.
struct MistakeToTry {
    Mistake mistake;
    double cost = 0;
};

// The candidates that an encoder would repeat: in every element, and in a function that many fields share. Such a
// mistake shows first at the first of those fields.
std::vector<MistakeToTry> repeatedMistakes(const std::vector<Mistake>& candidates) {
    std::vector<MistakeToTry> repeated;
    std::set<std::tuple<Mistake::Kind, const void*, std::uint32_t>> parts;
    std::set<std::tuple<Mistake::Kind, bool, Mistake::Reach, bool, FieldType>> helpers;
    for (Mistake mistake : candidates) {
        mistake.reach = Mistake::Reach::EveryElement;
        if (parts.emplace(mistake.kind, mistake.part, mistake.width).second) {
            repeated.push_back({mistake});
        }
        const auto addFirst = [&](Mistake::Reach reach, bool isArray, FieldType type) {
            mistake.reach = reach;
            if (helpers.emplace(mistake.kind, mistake.isInHeader, reach, isArray, type).second) {
                repeated.push_back({mistake, kFurtherPlaceCost});
            }
        };
        if (mistake.kind <= Mistake::Kind::ExtraTags) {
            addFirst(Mistake::Reach::Everywhere, false, {});
        }
        if (mistake.kind < Mistake::Kind::MissingTags) {
            const auto* field = static_cast<const FieldSpec*>(mistake.part);
            addFirst(Mistake::Reach::EveryArray, field->isArray, {});
            addFirst(Mistake::Reach::EveryOfType, field->isArray, field->type);
            if (mistake.kind == Mistake::Kind::ClassicLength && !field->isArray) {
                addFirst(Mistake::Reach::EveryNotNull, false, field->type);
            }
        }
    }
    return repeated;
}

class RepairSearch {
public:
    RepairSearch(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                 std::shared_ptr<const MessageLayout> body)
        : m_registry(registry)
        , m_tree(tree)
        , m_layouts(tree->layouts)
        , m_isFrame(tree->nodes.front().kind == NodeKind::Frame)
        , m_start(tree->nodes.front().offset) {
        m_hasSize = m_isFrame && tree->nodes.size() > 1 && (tree->nodes[1].flags & NodeDerived) == 0;
        m_start += m_hasSize ? kFrameSizeBytes : 0;
        const ByteView header = ByteView(*tree->bytes).subspan(std::min(m_start, tree->bytes->size()));
        if (m_isFrame && m_layouts.size() == 1) {
            if (m_layouts.front()->spec->name == "RequestHeader" && header.size() >= kCertainHeaderBytes) {
                body = registry
                           .request(static_cast<int>(readInteger(FieldType::Int16, header.data())),
                                    static_cast<int>(readInteger(FieldType::Int16, &header[2])))
                           .value_or(nullptr);
            }
            m_layouts.push_back(std::move(body));
        }
    }

    RepairResult run(bool wantsPairs) {
        if (m_layouts.back() == nullptr || m_layouts.back()->unknownBody || m_start > m_tree->bytes->size()) {
            return {};
        }
        const std::string& name = m_layouts.back()->spec->name;
        m_isRecordSet = name == "RecordSet" || name == "RecordBatch";
        if (wantsPairs) {
            repairPairs();
        } else if (m_isRecordSet || decodes(*m_tree)) {
            repairSets();
        } else {
            repairFields();
        }
        std::ranges::stable_sort(m_found, {}, &EncodingRepair::cost);
        EncodingRepairs best;
        for (EncodingRepair& repair : m_found) {
            const auto isSame = [&](const EncodingRepair& one) {
                // Of a pair, `kind` and `path` describe only the first mistake.
                return wantsPairs ? one.summary == repair.summary : one.kind == repair.kind && one.path == repair.path;
            };
            if (best.empty() ||
                (best.size() < kMaxListedRepairs && repair.cost <= best.front().cost + kMaxRepairBehindBest &&
                 std::ranges::none_of(best, isSame))) {
                best.push_back(std::move(repair));
            }
        }
        return {std::move(best), m_isExhaustive, m_steps};
    }

private:
    static bool decodes(const ValueTree& tree) { return !tree.hasErrors() && tree.unread == 0; }

    void repairFields() {
        const ByteView bytes = *m_tree->bytes;
        MistakeWalk walk(bytes, m_start, m_layouts);
        const auto following = static_cast<std::int64_t>(bytes.size() - m_start);
        const std::int64_t size = m_hasSize ? readInteger(FieldType::Int32, bytes.data()) : following;
        if (size != following) {
            if (following - size == static_cast<std::int64_t>(m_tree->unread)) {
                removeSurplus();
            }
            repairSize(size, following);
            return;
        }
        // A valid message that a limit has cut needs no repair.
        const auto isLimit = [](const NodeDiagnostic& one) { return one.diagnostic.id == MessageId::LimitExceeded; };
        if (std::ranges::any_of(m_tree->diagnostics, isLimit) && walk.fits({})) {
            return;
        }
        removeSurplus();
        const std::vector<Mistake> candidates = walk.candidates();
        for (const MistakeToTry& one : repeatedMistakes(candidates)) {
            attempt(walk, one.mistake, one.cost);
        }
        std::for_each(candidates.rbegin(), candidates.rend(),
                      [&](const Mistake& one) { attempt(walk, one, kFurtherPlaceCost); });
        m_steps += walk.steps();
    }

    void repairSize(std::int64_t size, std::int64_t following) {
        const ByteSplice right{0, kFrameSizeBytes, fixedBytes(following, kFrameSizeBytes)};
        EncodingRepair repair{.kind = "wrongSize",
                              .span = {BufferId::Main, 0, kFrameSizeBytes},
                              .path = "size",
                              .message = fmt::format("the size counts the {} bytes after it, and not itself. {}",
                                                     following, correctionText(*m_tree->bytes, right)),
                              .summary = fmt::format("the size is {}, but {} bytes follow it", size, following)};
        if (size == std::ssize(*m_tree->bytes)) {
            repair.kind = "sizeCountsItself";
            repair.summary = "the size counts its own 4 bytes";
        } else if (std::equal(right.bytes.rbegin(), right.bytes.rend(), m_tree->bytes->begin())) {
            repair = littleEndianSize(*m_tree->bytes);
        }
        confirm(std::move(repair), {});
    }

    // Two free choices fit much by accident. One must be a mistake of framing, and the values must be plausible.
    void repairPairs() {
        const ByteView bytes = *m_tree->bytes;
        if (!m_hasSize || readInteger(FieldType::Int32, bytes.data()) != std::ssize(bytes.subspan(m_start))) {
            return;
        }
        MistakeWalk walk(bytes, m_start, m_layouts);
        for (const MistakeToTry& first : repeatedMistakes(walk.candidates())) {
            if (first.mistake.kind > Mistake::Kind::WrongWidth || walk.steps() >= kMaxPairSteps) {
                continue;
            }
            std::vector<Mistake> later = walk.candidates(first.mistake);
            const Mistake::Kind last =
                first.mistake.kind <= Mistake::Kind::ExtraTags ? Mistake::Kind::WrongWidth : Mistake::Kind::ExtraTags;
            std::erase_if(later,
                          [&](const Mistake& one) { return one.kind > last || one.offset < first.mistake.offset; });
            m_steps += later.size();
            for (const MistakeToTry& second : repeatedMistakes(later)) {
                attemptPair(walk, first, second);
            }
        }
        std::erase_if(m_found, [&](const EncodingRepair& one) { return one.cost > rawCost(bytes); });
        m_isExhaustive = walk.steps() < kMaxPairSteps && m_confirmed.size() < kMaxConfirmations;
        m_steps += walk.steps();
    }

    void attemptPair(MistakeWalk& walk, const MistakeToTry& first, const MistakeToTry& second) {
        if (m_confirmed.size() >= kMaxConfirmations || !walk.fits(first.mistake, second.mistake)) {
            return;
        }
        m_confirmed.emplace(Mistake::Kind::None, nullptr, m_confirmed.size(), 0);
        EncodingRepair repair = walk.describe(0);
        const EncodingRepair other = walk.describe(1);
        repair.message += ". Also, " + other.message;
        repair.summary += ", and " + other.summary;
        const int version = m_layouts.back()->version;
        repair.cost = first.cost + mistakeCost(first.mistake, walk.firstSplice(0), version) + second.cost +
                      mistakeCost(second.mistake, walk.firstSplice(1), version);
        confirm(std::move(repair), walk.splices());
    }

    void removeSurplus() {
        const auto isLeftOver = [](const NodeDiagnostic& one) { return one.diagnostic.id == MessageId::BytesLeft; };
        const std::uint64_t count = m_tree->unread;
        if (count == 0 || count > kMaxSurplusBytes || std::ranges::none_of(m_tree->diagnostics, isLeftOver)) {
            return;
        }
        const std::size_t end = m_tree->bytes->size() - count;
        const ByteSplice surplus{end, count};
        confirm({.kind = "surplusBytes",
                 .span = {BufferId::Main, end, count},
                 .message =
                     fmt::format("the message ends at byte {}, with {} too many after it", end, counted(count, "byte")),
                 .cost = kSurplusCost + droppedCost(ByteView(*m_tree->bytes).subspan(end)),
                 .summary = counted(count, "byte follows", "bytes follow") + " the end of the message"},
                {&surplus, 1});
    }

    void attempt(MistakeWalk& walk, Mistake mistake, double cost) {
        while (attemptOnce(walk, mistake, cost) && mistake.kind == Mistake::Kind::CountOmitted &&
               walk.hasReadUncountedElements() && mistake.elements < kMaxUncountedElements) {
            ++mistake.elements;
        }
    }

    // False: a limit is reached.
    bool attemptOnce(MistakeWalk& walk, const Mistake& mistake, double cost) {
        const bool isWithinLimits =
            walk.steps() < kMaxRepairSteps &&
            m_confirmed.size() < std::min(kMaxConfirmations, kMaxConfirmedBytes / (m_tree->bytes->size() + 1));
        m_isExhaustive = m_isExhaustive && isWithinLimits;
        if (isWithinLimits && walk.fits(mistake) && !walk.splices().empty() &&
            m_confirmed.emplace(mistake.kind, mistake.part, mistake.offset, walk.splices().size()).second) {
            EncodingRepair repair = walk.describe(0);
            repair.cost = cost + mistakeCost(mistake, walk.splices().front(), m_layouts.back()->version);
            for (const ByteSplice& splice : walk.splices()) {
                if (mistake.kind == Mistake::Kind::OtherVersionField) {
                    repair.cost += droppedCost(ByteView(*m_tree->bytes).subspan(splice.offset, splice.length));
                }
            }
            confirm(std::move(repair), walk.splices());
        }
        return isWithinLimits;
    }

    // Dropping bytes must not be cheaper than explaining them.
    static double droppedCost(ByteView bytes) {
        return 8 * static_cast<double>(
                       std::ranges::count_if(bytes, [](std::uint8_t byte) { return byte > 1 && byte != 0xff; }));
    }

    void repairSets() {
        std::optional<EncodingRepair> first;
        std::vector<ByteSplice> splices;
        const auto repairSet = [&](ByteView set, const NodeRef& field) {
            const auto offset = static_cast<std::size_t>(set.data() - m_tree->bytes->data());
            auto repaired = repairBatches(set, offset, produceVersionOf(*m_tree));
            m_steps += set.size();
            if (repaired && repaired->bytes.empty()) {
                repaired->first.path.insert(0, field.isValid() ? field.path() + '.' : "");
                m_found.push_back(std::move(repaired->first));
                return;
            }
            if (repaired && field.isValid()) {
                repaired->first.path.insert(0, field.path() + '.');
                splices.push_back({field.prefixSpan().offset, field.prefixSpan().length,
                                   lengthPrefixBytes(*field.field(), std::ssize(repaired->bytes))});
            }
            if (repaired) {
                first = first.value_or(repaired->first);
                splices.push_back({offset, set.size(), std::move(repaired->bytes)});
            }
        };
        if (m_isRecordSet) {
            repairSet(ByteView(*m_tree->bytes).subspan(m_start), {});
        } else {
            forEachRecordSet(NodeRef::root(m_tree),
                             [&](const NodeRef& field, const NodeRef&) { repairSet(field.content(), field); });
        }
        if (first) {
            confirm(std::move(*first), splices);
        }
    }

    void confirm(EncodingRepair repair, std::span<const ByteSplice> splices) {
        ByteBuffer bytes;
        auto copied = m_tree->bytes->begin();
        for (const ByteSplice& splice : splices) {
            const auto at = m_tree->bytes->begin() + static_cast<std::ptrdiff_t>(splice.offset);
            bytes.insert(bytes.end(), copied, at);
            bytes.insert(bytes.end(), splice.bytes.begin(), splice.bytes.end());
            copied = at + static_cast<std::ptrdiff_t>(splice.length);
        }
        bytes.insert(bytes.end(), copied, m_tree->bytes->end());
        if (m_hasSize) {
            fitFrameSize(bytes);
        }
        m_steps += bytes.size() / kDecodedBytesPerStep;
        repair.addedBytes = std::ssize(bytes) - std::ssize(*m_tree->bytes);
        repair.repaired = decode(std::make_shared<const ByteBuffer>(std::move(bytes)));
        if (decodes(*repair.repaired)) {
            repair.cost += m_isRecordSet ? 0 : treeCost(m_registry, repair.repaired);
            m_found.push_back(std::move(repair));
        }
    }

    std::shared_ptr<const ValueTree> decode(const std::shared_ptr<const ByteBuffer>& bytes) const {
        const MessageLayout& body = *m_layouts.back();
        const ByteSpan span{BufferId::Main, m_start, bytes->size() - m_start};
        if (!m_isFrame) {
            return m_isRecordSet ? openRecordSet(bytes, span, {}) : decodeWithin(m_layouts.back(), bytes, span, {});
        }
        if (body.spec->type == MessageType::Request) {
            return m_hasSize ? decodeRequestFrame(m_registry, bytes) : decodeRequestWithin(m_registry, bytes, span);
        }
        const int apiKey = body.spec->apiKey.value_or(-1);
        return m_hasSize ? decodeResponseFrame(m_registry, apiKey, body.version, bytes)
                         : decodeResponseWithin(m_registry, apiKey, body.version, bytes, span);
    }

    const SchemaRegistry& m_registry;
    std::shared_ptr<const ValueTree> m_tree;
    std::vector<std::shared_ptr<const MessageLayout>> m_layouts;
    bool m_isFrame;
    std::size_t m_start;
    bool m_hasSize = false;
    bool m_isRecordSet = false;
    bool m_isExhaustive = true;
    std::uint64_t m_steps = 0;
    std::set<std::tuple<Mistake::Kind, const void*, std::size_t, std::size_t>> m_confirmed;
    EncodingRepairs m_found;
};

}  // namespace

bool mayHaveRepair(const Diagnostic& diagnostic) {
    return diagnostic.severity != Severity::Note || diagnostic.id == MessageId::BatchPartial;
}

RepairResult searchRepairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                           std::shared_ptr<const MessageLayout> body) {
    if (tree->nodes.empty() || tree->layouts.empty()) {
        return {};
    }
    if (tree->bytes->size() > kMaxRepairedBytes) {
        return {.isExhaustive = false};
    }
    return RepairSearch(registry, tree, std::move(body)).run(false);
}

RepairResult searchRepairPairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                               std::shared_ptr<const MessageLayout> body) {
    if (tree->nodes.empty() || tree->layouts.empty() || tree->bytes->size() > kMaxPairBytes) {
        return {};
    }
    return RepairSearch(registry, tree, std::move(body)).run(true);
}

}  // namespace brokerscope

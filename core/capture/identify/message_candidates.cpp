#include "core/capture/identify/message_candidates.h"
#include "core/base/strings/parse_integer.h"
#include "core/capture/identify/encoding_repair.h"

#include "core/base/strings/text_scan.h"
#include "core/capture/identify/other_readings.h"
#include "core/capture/identify/plausibility.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/sasl_token.h"
#include "core/records/batch_crc.h"
#include "core/records/record_trees.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <set>

namespace brokerscope {
namespace {

using SharedBytes = std::shared_ptr<const ByteBuffer>;
using SharedTree = std::shared_ptr<const ValueTree>;

constexpr std::size_t kPrefixBytes = 2;
constexpr std::size_t kMaxCandidates = 10;
constexpr std::size_t kMaxAccidentalFit = 32;  // bytes
constexpr std::ptrdiff_t kMaxAccidentalLengths = 5;
// Megabytes of zeros fit hundreds of definitions for most of their length: the search ends after so many bytes.
constexpr std::uint64_t kMaxDecodedBytes = 268'435'456;
constexpr std::int64_t kMaxPaddedBytes = 16'384;  // zeros that stand in for a missing end
// In bits, as all costs.
constexpr double kMaxBehindBest = 40;
constexpr double kErrorCost = 24;  // what treeCost() adds for one
constexpr double kByteCost = 8;
constexpr double kMissingFramingCost = 4;
constexpr double kOlderVersionCost = 0.01;  // among equals, the newest version comes first

int int16At(ByteView bytes, std::size_t at) {
    return static_cast<int>(readInteger(FieldType::Int16, bytes.data() + at));
}

// The definition of a record key whose type is the prefix; releases before 4.0 call the type a version.
const DefinitionHead* keyDefinition(const SchemaRegistry& registry, std::string_view name) {
    const auto& heads = registry.definitions();
    const auto found = std::ranges::find_if(heads, [name](const DefinitionHead& head) {
        return head.name == name && head.type == MessageType::CoordinatorKey && head.apiKey;
    });
    return found == heads.end() ? nullptr : &*found;
}

bool isMemberPayload(std::string_view name) {
    return (name.starts_with("ConsumerProtocol") || name.starts_with("Connect")) &&
           (name.ends_with("Subscription") || name.ends_with("Assignment"));
}

bool haveSameLayout(const Candidate& a, const Candidate& b) {
    const auto isSame = [](const Node& x, const Node& y) {
        return x.kind == y.kind && x.offset == y.offset && x.size == y.size &&
               (x.field == nullptr || y.field == nullptr || x.field->spec->name == y.field->spec->name);
    };
    return a.name == b.name && a.isComplete() == b.isComplete() && a.note == b.note && b.version + 1 >= a.minVersion &&
           b.version <= a.version + 1 && a.framing == b.framing &&
           std::ranges::equal(a.tree->nodes, b.tree->nodes, isSame);
}

// A legacy message without its end, whose size is the sum of its parts:
//   offset(8) size(4) crc(4) magic attributes [timestamp(8)] key value
bool isCutMessage(ByteView bytes, const BatchEntry& entry) {
    std::uint64_t at = entry.magic == 0 ? 18 : 26;
    for (int part = 0; part < 2; ++part) {
        if (at + 4 > bytes.size()) {
            return false;
        }
        at += 4 + static_cast<std::uint64_t>(std::max<std::int64_t>(readInteger(FieldType::Int32, &bytes[at]), 0));
    }
    return (entry.magic == 0 || entry.magic == 1) && at == entry.wholeSize && at > bytes.size();
}

// A fit with few lengths is explained as well by Avro or Protobuf if it has their lengths inside a string or their text
// inside an id, or if it is short and saves nothing over raw bytes.
bool looksLikePayload(const Candidate& candidate, double raw) {
    const ValueTree& tree = *candidate.tree;
    const auto isMisread = [&tree](const Node& node) {
        const ByteView content =
            node.kind == NodeKind::String || node.kind == NodeKind::Uuid ? tree.content(node) : ByteView();
        return node.kind == NodeKind::String
                   ? !isPlainText(content)
                   : std::ranges::count_if(content, [](std::uint8_t byte) { return byte > 0 && byte < 0x80; }) > 12;
    };
    const bool isShort = tree.bytes->size() > 4 && tree.bytes->size() <= kMaxAccidentalFit;
    return std::ranges::count_if(tree.nodes, &Node::prefixSize) <= kMaxAccidentalLengths &&
           (std::ranges::any_of(tree.nodes, isMisread) || (isShort && candidate.cost > raw));
}

// Zeros are the shortest values. With them in place of the missing end, a layout must not need more than the frame's
// size, and one that needs exactly that size is the likeliest.
double missingEndCost(const SharedTree& frame, std::int64_t size, const Limits& limits) {
    constexpr double kInexactCost = 4;
    if (size > kMaxPaddedBytes || NodeRef::root(frame).childCount() < 3) {
        return kInexactCost;
    }
    ByteBuffer padded = *frame->bytes;
    padded.resize(kFrameSizeBytes + static_cast<std::size_t>(size));
    const std::uint64_t start = NodeRef::root(frame).child(2).span().offset;
    const ByteSpan body{BufferId::Main, start, padded.size() - start};
    const auto whole =
        decodeWithin(frame->layouts.back(), std::make_shared<const ByteBuffer>(std::move(padded)), body, limits);
    if (endsEarly(*whole)) {
        return kErrorCost;
    }
    return whole->unread == 0 ? 0 : kInexactCost;
}

// What a frame that is shorter than its size costs beside treeCost(). If its size foretells where it fails, that is no
// second error, and the length that it fails at is an ordinary value. Any four bytes are a large size.
double cutCost(const SharedTree& frame, const Limits& limits) {
    constexpr double kUsualSizeBits = 10;
    constexpr double kUnreadByteBits = 6;
    constexpr double kTextSavingBits = 2;  // per byte, as in a whole string
    const std::int64_t size = readInteger(FieldType::Int32, frame->bytes->data());
    const double sizeCost = 2 * std::max(0.0, std::log2(static_cast<double>(size)) - kUsualSizeBits);
    if (!endsEarly(*frame)) {
        return sizeCost;
    }
    const Diagnostic& last = frame->diagnostics.back().diagnostic;
    if (last.id != MessageId::LengthBeyondEnd && last.id != MessageId::CountBeyondEnd) {
        return sizeCost - kErrorCost + missingEndCost(frame, size, limits);
    }
    const auto length = parseInteger<std::int64_t>(last.arguments.front());
    if (!length || *length > size + std::int64_t{kFrameSizeBytes} - std::int64_t(last.span.end())) {
        return sizeCost;
    }
    const ByteView rest = ByteView(*frame->bytes).subspan(last.span.end());
    const bool isText = last.id == MessageId::LengthBeyondEnd && size <= kMaxPaddedBytes && isPlainText(rest);
    return sizeCost - kErrorCost + missingEndCost(frame, size, limits) -
           kUnreadByteBits * static_cast<double>(last.span.length) -
           (isText ? kTextSavingBits * static_cast<double>(rest.size()) : 0);
}

// The bytes after it, such as a line break, are one error and no evidence against it.
bool endsAtItsSize(const ValueTree& frame) {
    return frame.unread > 0 && frame.diagnostics.size() == 2 &&
           frame.diagnostics.back().diagnostic.id == MessageId::BytesLeft &&
           static_cast<std::size_t>(readInteger(FieldType::Int32, frame.bytes->data())) + kFrameSizeBytes +
                   frame.unread ==
               frame.bytes->size();
}

// Loggers cut at a fixed length, which is most often within the records.
bool endsInBatch(const ValueTree& tree) {
    const Node& last = tree.nodes.back();
    return last.kind == NodeKind::Records && last.size > last.prefixSize && endsEarly(tree);
}

// A Produce request is not, since a response with a small correlation id and a topic has the same start.
bool isCertain(const Candidate& candidate) {
    if (candidate.isGuess || candidate.framing != Framing::Frame) {
        return false;
    }
    const NodeRef header = NodeRef::root(candidate.tree).child(1);
    const std::string clientId = textField(header, "clientId").value_or("");
    return !clientId.empty() && isPlainText(asBytes(clientId)) &&
           integerField(header, "requestApiKey", 0) != api_key::kProduce;
}

class CandidateSearch {
public:
    CandidateSearch(const IdentifyContext& context, SharedBytes bytes, std::string_view name, bool isTruncated)
        : m_context(context)
        , m_bytes(std::move(bytes))
        , m_name(name)
        , m_rawCost(rawCost(*m_bytes))
        , m_isTruncated(isTruncated) {
        const std::int64_t size =
            m_bytes->size() < kFrameSizeBytes ? 0 : readInteger(FieldType::Int32, m_bytes->data());
        m_isWholeFrame = size >= kLeastFrameSize && kFrameSizeBytes + static_cast<std::size_t>(size) == m_bytes->size();
        m_isCutFrame = size + std::int64_t{kFrameSizeBytes} > std::ssize(*m_bytes);
        m_mayBeFrame = size >= kLeastFrameSize && static_cast<std::uint64_t>(size) <= context.limits.frame;
    }

    std::vector<Candidate> run() {
        if (m_mayBeFrame) {
            tryRequest(Framing::Frame);
            tryPlainToken();
        }
        // A size prefix and a header with a client id are facts, whatever the body is.
        if (m_name.empty() && !m_found.empty() && isCertain(m_found.front())) {
            tryRepairs();
            return ranked();
        }
        tryRequest(Framing::Header);
        tryRecords();
        // A whole request that names itself leaves no doubt, and the search through all definitions is the slow part.
        constexpr double kCertainSaving = 32;
        if (std::ranges::none_of(m_found, [this](const Candidate& one) {
                return !one.isGuess && one.isComplete() && (one.framing == Framing::Frame || !m_isWholeFrame) &&
                       one.cost + kCertainSaving < m_rawCost;
            })) {
            for (const ApiInfo& api : m_context.registry.apis()) {
                tryApi(api);
            }
            tryVersioned();
            tryMirrorMaker();
            tryLoneRecord();
            tryRepairs();
        }
        return ranked();
    }

private:
    using Failures = std::vector<std::pair<SharedTree, std::shared_ptr<const MessageLayout>>>;

    bool isWanted(std::string_view name) const { return m_name.empty() || m_name == name; }
    bool mayTry(std::string_view name) const { return isWanted(name) && m_decodedBytes < kMaxDecodedBytes; }
    SharedTree charged(SharedTree tree) {
        m_decodedBytes += m_bytes->size() - std::min<std::uint64_t>(tree->unread, m_bytes->size());
        return tree;
    }
    ByteSpan all() const { return {BufferId::Main, 0, m_bytes->size()}; }

    void add(SharedTree tree, Framing framing, double extraCost, bool isGuess = true, std::string note = {}) {
        const MessageLayout& layout = *tree->layouts.back();
        Candidate candidate{
            layout.spec->name, layout.version, layout.version, framing, std::move(tree), 0, isGuess, 0, all(), {},
            std::move(note)};
        // Without a size prefix or a request header, any definition fits the first few bytes.
        const bool isAnchored =
            !isGuess || framing == Framing::Frame || framing == Framing::Header || endsInBatch(*candidate.tree);
        const bool isHeaderOnly = layout.spec->type == MessageType::Header;
        // A first number that equals the length of the rest is a size.
        if (isHeaderOnly || (m_isWholeFrame && framing != Framing::Frame) || !isWanted(candidate.name) ||
            (!candidate.isComplete() && !isAnchored)) {
            return;
        }
        candidate.cost = treeCost(m_context.registry, candidate.tree) + extraCost +
                         definitionCost(m_context.registry, *layout.spec) - kOlderVersionCost * layout.version;
        if (framing == Framing::Frame && m_isCutFrame) {
            candidate.cost += cutCost(candidate.tree, m_context.limits);
        } else if (framing == Framing::Frame && endsAtItsSize(*candidate.tree)) {
            candidate.cost -= kErrorCost + kByteCost;
        }
        const bool isNamedFrame = (!isGuess && m_isWholeFrame) || isCertain(candidate);
        // An exact fit is rarely an accident where it spans a whole frame or many bytes, however odd the values are.
        const bool isLongFit = (framing == Framing::Frame && m_isWholeFrame) || m_bytes->size() > kMaxAccidentalFit;
        const double allowance = !candidate.isComplete() ? 0 : isLongFit ? 2 * m_rawCost : 12;
        if (isGuess && m_name.empty() && !(framing == Framing::Frame && m_isWholeFrame) &&
            looksLikePayload(candidate, m_rawCost)) {
            return;
        }
        if (isNamedFrame || !m_name.empty() || candidate.cost < m_rawCost + allowance) {
            m_found.push_back(std::move(candidate));
        }
    }

    void tryRequest(Framing framing) {
        const auto& [registry, choice, limits] = m_context;
        SharedTree tree = framing == Framing::Frame
                              ? noteFailure(decodeRequestFrame(registry, m_bytes, choice, limits), nullptr)
                              : decodeRequestWithin(registry, m_bytes, all(), choice, limits);
        if (tree->layouts.size() < 2) {
            return;
        }
        // A response has its correlation id where a request has key and version: all small ids read as Produce.
        const std::size_t at = framing == Framing::Frame ? kFrameSizeBytes : 0;
        bool isNamed = !tree->hasErrors() || framing == Framing::Frame;
        if (int16At(*m_bytes, at) == api_key::kProduce) {
            // A response of zeros is a valid Produce request without a client id and topics.
            isNamed = !tree->hasErrors() && std::ranges::any_of(tree->nodes, [](const Node& node) {
                return node.kind == NodeKind::String && node.size > node.prefixSize;
            });
        }
        // The key and the version are paid for as the choice of the definition; a cut frame is not wrong twice.
        const double paid = std::log2(int16At(*m_bytes, at) + 1.0) + std::log2(int16At(*m_bytes, at + 2) + 1.0) + 6;
        add(std::move(tree), framing, (framing == Framing::Frame ? 0 : kMissingFramingCost) - paid, !isNamed);
    }

    // A client that got SaslHandshake v0 sends "authorization id NUL user NUL password" as a frame without a header.
    void tryPlainToken() {
        constexpr std::int64_t kMaxTokenBytes = 4096;
        const ByteView token = ByteView(*m_bytes).subspan(kFrameSizeBytes);
        const auto isControl = [](std::uint8_t byte) { return byte > 0 && byte < ' ' && byte != '\n'; };
        const bool isToken = std::ranges::count(token, 0) == 2 && token.back() != 0 && token[1] != 0 &&
                             std::ranges::none_of(token, isControl) && mayBeSaslToken(m_context.registry, *m_bytes);
        // One that is cut or has a line break is masked too, if it starts as nearly all do.
        const bool isDamaged =
            isToken && token[0] == 0 && readInteger(FieldType::Int32, m_bytes->data()) <= kMaxTokenBytes;
        if (m_name.empty() && ((isToken && m_isWholeFrame) || isDamaged)) {
            m_found = {{.name = "SaslToken",
                        .framing = Framing::Frame,
                        .tree = decodeMessage(saslTokenLayout(), m_bytes, m_context.limits),
                        .isGuess = !m_isWholeFrame,
                        .span = all(),
                        .note = "a SASL PLAIN token without a Kafka header, as sent after SaslHandshake v0"}};
        }
    }

    // Its length must be that of the bytes, and all its fields must fill it.
    void tryLoneRecord() {
        const auto layout = m_context.registry.layout("Record", 2).value_or(nullptr);
        const SharedTree tree = layout != nullptr ? decodeMessage(layout, m_bytes, m_context.limits) : nullptr;
        if (tree != nullptr && isWanted("Record") && tree->diagnostics.empty() && tree->unread == 0 &&
            integerField(NodeRef::root(tree), "attributes", -1) == 0) {
            m_found.push_back({"Record", 2, 2, Framing::Body, tree, m_rawCost / 2, true, 0, all()});
        }
    }

    void tryApi(const ApiInfo& api) {
        const auto& [registry, choice, limits] = m_context;
        for (int version = api.response.min; mayTry(api.name + "Response") && version <= api.response.max; ++version) {
            const auto layout = registry.response(api.key, version, choice);
            if (!layout) {
                continue;
            }
            if (m_mayBeFrame) {
                addResponse(
                    noteFailure(charged(decodeResponseFrame(registry, api.key, version, m_bytes, choice, limits)),
                                *layout),
                    Framing::Frame, version);
            }
            addResponse(charged(decodeResponseWithin(registry, api.key, version, m_bytes, all(), choice, limits)),
                        Framing::Header, version);
            add(charged(decodeMessage(*layout, m_bytes, limits)), Framing::Body, kMissingFramingCost);
        }
        for (int version = api.request.min; mayTry(api.name + "Request") && version <= api.request.max; ++version) {
            if (const auto layout = registry.request(api.key, version, choice)) {
                add(charged(decodeMessage(*layout, m_bytes, limits)), Framing::Body, kMissingFramingCost);
            }
        }
    }

    void addResponse(SharedTree tree, Framing framing, int version) {
        // ApiVersions falls back to v0, which is tried anyway.
        const bool isCutFrame = framing == Framing::Frame;
        if (tree->layouts.size() > 1 && tree->layouts.back()->version == version &&
            (isCutFrame || !tree->hasErrors())) {
            add(std::move(tree), framing, isCutFrame ? 0 : kMissingFramingCost);
        }
    }

    void tryVersioned() {
        std::set<std::string> names{"ConnectAssignment", "ConnectSubscription"};
        for (const DefinitionHead& head : m_context.registry.definitions()) {
            if (head.type == MessageType::CoordinatorKey || head.type == MessageType::CoordinatorValue ||
                isMemberPayload(head.name)) {
                names.insert(head.name);
            }
        }
        for (const std::string& name : names) {
            if (auto candidate = mayTry(name) ? decodeVersioned(m_context, name, m_bytes) : failure(MessageId::Other)) {
                if (name.starts_with("ConsumerProtocol") && !candidate->isComplete()) {
                    tryOlderLayouts(name, candidate->version);
                }
                if (m_isTruncated) {
                    addTruncated(*candidate);
                }
                add(charged(std::move(candidate->tree)), Framing::Versioned, kMissingFramingCost);
            }
        }
    }

    // kafkajs states v1 and writes v0.
    void tryOlderLayouts(const std::string& name, int stated) {
        for (int version = 0; version < stated && m_name.empty(); ++version) {
            if (const auto layout = m_context.registry.layout(name, version, m_context.choice)) {
                add(decodeWithin(*layout, m_bytes, {BufferId::Main, kPrefixBytes, m_bytes->size() - kPrefixBytes},
                                 m_context.limits),
                    Framing::Versioned, kMissingFramingCost + 2, true,
                    fmt::format("it states v{} and has the layout of v{}", stated, version));
            }
        }
    }

    // It fits if zeros in place of the missing end make it whole.
    void addTruncated(Candidate candidate) {
        ByteBuffer padded = *m_bytes;
        padded.resize(padded.size() + kMaxPaddedBytes);
        const auto whole =
            decodeVersioned(m_context, candidate.name, std::make_shared<const ByteBuffer>(std::move(padded)));
        const auto isLeftOver = [](const NodeDiagnostic& each) { return each.diagnostic.id == MessageId::BytesLeft; };
        if (whole && whole->tree->unread < kMaxPaddedBytes &&
            std::ranges::all_of(whole->tree->diagnostics, isLeftOver)) {
            candidate.cost = treeCost(m_context.registry, candidate.tree) - kErrorCost +
                             definitionCost(m_context.registry, *candidate.tree->layouts.back()->spec);
            candidate.isGuess = true;
            if (candidate.cost + kMissingFramingCost < m_rawCost) {
                m_found.push_back(std::move(candidate));
            }
        }
    }

    void tryMirrorMaker() {
        for (const char* name : {"MirrorCheckpointValue", "MirrorHeartbeatValue", "MirrorCheckpointKey"}) {
            const bool hasVersion0 = m_bytes->size() > kPrefixBytes && int16At(*m_bytes, 0) == 0;
            if (hasVersion0 == std::string_view(name).ends_with("Value") && mayTry(name)) {
                if (const auto layout = m_context.registry.layout(name, 0)) {
                    add(decodeMessage(*layout, m_bytes, m_context.limits), Framing::Body, kMissingFramingCost);
                }
            }
        }
    }

    // A frame that nothing explains well may have one mistake. The failed decodes of each definition are in `m_failed`.
    void tryRepairs() {
        constexpr double kRepairCost = 12;
        const auto isGood = [this](const Candidate& one) { return one.isComplete() && 2 * one.cost < m_rawCost; };
        if (std::ranges::any_of(m_found, isGood)) {
            return;
        }
        for (const auto& [tree, layout] : m_failed) {
            const EncodingRepairs repairs = searchRepairs(m_context.registry, tree, layout).repairs;
            if (repairs.empty() || repairs.front().repaired == nullptr) {
                continue;
            }
            const MessageLayout& body = *repairs.front().repaired->layouts.back();
            const bool isRequest = body.spec->type == MessageType::Request;
            const double cost = repairs.front().cost +
                                (isRequest ? 0 : kRepairCost + definitionCost(m_context.registry, *body.spec)) -
                                kOlderVersionCost * body.version;
            if (cost < m_rawCost + kRepairCost) {
                const bool isGuess = !isRequest || body.spec->apiKey == api_key::kProduce;
                const SharedTree failed = tree;
                std::erase_if(m_found, [&failed](const Candidate& one) { return one.tree == failed; });
                m_found.push_back({body.spec->name,
                                   body.version,
                                   body.version,
                                   Framing::Frame,
                                   tree,
                                   cost,
                                   isGuess,
                                   0,
                                   all(),
                                   {},
                                   repairs.front().message});
            }
        }
    }

    SharedTree noteFailure(SharedTree frame, std::shared_ptr<const MessageLayout> layout) {
        constexpr std::size_t kMaxUnnamedRepairBytes = 4096;
        const bool hasSize = m_isWholeFrame || readInteger(FieldType::Int32, m_bytes->data()) == std::ssize(*m_bytes);
        if (hasSize && m_name.empty() && m_bytes->size() <= kMaxUnnamedRepairBytes && frame->hasErrors()) {
            m_failed.emplace_back(frame, std::move(layout));
        }
        return frame;
    }

    void tryRecords() {
        constexpr std::size_t kBatchHeaderBytes = 61;
        BatchIterator batches(*m_bytes);
        BatchEntry first;
        if (!isWanted("RecordSet") || !batches.next(first)) {
            return;
        }
        const auto crc = checkCrc(first);
        const bool isVerified = crc && crc->isGood();
        const bool hasBatchHeader =
            (first.magic == 2 || isCutMessage(*m_bytes, first)) && first.offset >= 0 && first.offset < (1LL << 48) &&
            (first.magic < 2 || first.wholeSize >= kBatchHeaderBytes) && first.wholeSize <= m_context.limits.frame;
        if (isVerified || (hasBatchHeader && !m_isWholeFrame)) {
            const double cost = isVerified ? m_rawCost / 4 : m_rawCost - 16;
            m_found.push_back({"RecordSet", 0, 0, Framing::Records, openRecordSet(m_bytes, all(), m_context.limits),
                               cost, !isVerified, 0, all()});
        }
    }

    std::vector<Candidate> ranked() {
        std::ranges::stable_sort(m_found, {}, &Candidate::cost);
        std::vector<Candidate> best;
        bool hasComplete = false;
        for (Candidate& candidate : m_found) {
            const auto same =
                std::ranges::find_if(best, [&](const Candidate& one) { return haveSameLayout(one, candidate); });
            if (same != best.end()) {
                same->minVersion = std::min(same->minVersion, candidate.version);
                same->version = std::max(same->version, candidate.version);
            } else if (best.size() < kMaxCandidates && (candidate.isComplete() || !hasComplete) &&
                       (best.empty() || !m_name.empty() || candidate.cost < best.front().cost + kMaxBehindBest)) {
                hasComplete = hasComplete || candidate.isComplete();
                best.push_back(std::move(candidate));
            }
        }
        return best;
    }

    const IdentifyContext& m_context;
    SharedBytes m_bytes;
    std::string_view m_name;
    double m_rawCost;
    bool m_isTruncated;
    std::uint64_t m_decodedBytes = 0;
    bool m_isWholeFrame = false;
    bool m_isCutFrame = false;  // if it is a frame
    bool m_mayBeFrame = false;
    std::vector<Candidate> m_found;
    Failures m_failed;
};

}  // namespace

std::vector<Candidate> messageCandidates(const IdentifyContext& context, const SharedBytes& bytes,
                                         std::string_view name, bool isTruncated) {
    return bytes->empty() ? std::vector<Candidate>() : CandidateSearch(context, bytes, name, isTruncated).run();
}

bool hasVersionPrefix(const MessageSpec& spec) {
    return spec.type == MessageType::CoordinatorKey || spec.type == MessageType::CoordinatorValue ||
           isMemberPayload(spec.name) ||
           (spec.component.ends_with("coordinator") && (spec.name.ends_with("Key") || spec.name.ends_with("Value")));
}

Result<Candidate> decodeVersioned(const IdentifyContext& context, std::string_view name, const SharedBytes& bytes) {
    if (bytes->size() < kPrefixBytes) {
        return failure(MessageId::TruncatedValue, {std::to_string(kPrefixBytes), std::to_string(bytes->size())});
    }
    const int prefix = int16At(*bytes, 0);
    const DefinitionHead* key = keyDefinition(context.registry, name);
    if (key != nullptr && key->apiKey != prefix) {
        return failure(MessageId::InvalidValue, {"record type", std::to_string(prefix), "that of " + key->name});
    }
    auto layout = key != nullptr ? context.registry.layout(name, key->validVersions.min, {key->release, key->isPreview})
                                 : context.registry.layout(name, prefix, context.choice);
    if (!layout) {
        return std::unexpected(std::move(layout.error()));
    }
    const int version = (*layout)->version;
    const ByteSpan body{BufferId::Main, kPrefixBytes, bytes->size() - kPrefixBytes};
    return Candidate{std::string(name),
                     version,
                     version,
                     Framing::Versioned,
                     decodeWithin(std::move(*layout), bytes, body, context.limits),
                     0,
                     false,
                     0,
                     {BufferId::Main, 0, bytes->size()}};
}

}  // namespace brokerscope

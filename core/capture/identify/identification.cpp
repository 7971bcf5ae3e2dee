#include "core/capture/identify/identification.h"

#include "core/capture/identify/message_candidates.h"
#include "core/capture/identify/payload_candidates.h"
#include "core/capture/identify/plausibility.h"
#include "core/capture/packets/ip_packet.h"
#include "core/capture/packets/link_layer.h"
#include "core/capture/packets/tcp_segment.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/payloads/payload.h"
#include "core/records/batch_crc.h"
#include "core/records/batch_header.h"
#include "core/records/record_trees.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <map>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxFrames = 100;

std::shared_ptr<const ByteBuffer> copyOf(ByteView bytes) {
    return std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end());
}

std::string tlsAlertName(std::uint8_t code) {
    // RFC 8446, 6.
    static const std::map<int, std::string> kNames{
        {0, "close_notify"},          {10, "unexpected_message"}, {20, "bad_record_mac"},
        {40, "handshake_failure"},    {42, "bad_certificate"},    {45, "certificate_expired"},
        {46, "certificate_unknown"},  {48, "unknown_ca"},         {50, "decode_error"},
        {70, "protocol_version"},     {80, "internal_error"},     {112, "unrecognized_name"},
        {116, "certificate_required"}};
    const auto found = kNames.find(code);
    return found == kNames.end() ? fmt::format("code {}", code) : found->second;
}

// RFC 8446, 5.1: content type, legacy version 3.x, length.
std::optional<std::string> tlsRecordName(ByteView bytes) {
    constexpr std::size_t kHeaderBytes = 5;
    if (bytes.size() < 3 || bytes[0] < 20 || bytes[0] > 23 || bytes[1] != 3 || bytes[2] > 4) {
        return std::nullopt;
    }
    const ByteView content = bytes.subspan(std::min(kHeaderBytes, bytes.size()));
    if (bytes[0] == 21) {
        const bool isPlain = content.size() >= 2 && bytes[3] == 0 && bytes[4] == 2;
        return isPlain ? fmt::format("a TLS alert ({})", tlsAlertName(content[1])) : "a TLS alert";
    }
    if (bytes[0] == 22 && !content.empty() && (content[0] == 1 || content[0] == 2)) {
        return content[0] == 1 ? "a TLS ClientHello" : "a TLS ServerHello";
    }
    return bytes[0] == 23 ? "encrypted TLS application data" : "a TLS handshake record";
}

// RFC 2743, 3.1: 0x60, a DER length, and the OID of Kerberos 5 or SPNEGO.
bool isGssapiToken(ByteView bytes) {
    if (bytes.size() < 2 || bytes[0] != 0x60) {
        return false;
    }
    const std::size_t lengthBytes = bytes[1] < 0x80 ? 0 : bytes[1] & 0x7fU;
    const std::string_view rest = asText(bytes.subspan(std::min(2 + lengthBytes, bytes.size())));
    return rest.starts_with("\x06\x09\x2a\x86\x48\x86\xf7\x12\x01\x02\x02") ||
           rest.starts_with("\x06\x06\x2b\x06\x01\x05\x05\x02");
}

// What one reading of the text turned out to be.
struct Outcome {
    std::vector<Candidate> candidates;
    std::size_t frames = 1;
    std::optional<std::string> notKafka;
    std::vector<std::string> notes;

    bool isComplete() const { return !candidates.empty() && candidates.front().isComplete(); }
    bool isPayload() const { return !candidates.empty() && candidates.front().framing == Framing::Payload; }
    // Bits that the leading candidates save over unstructured bytes.
    double saving(ByteView bytes) const {
        double saved = 0;
        for (std::size_t i = 0; i < std::min(frames, candidates.size()); ++i) {
            saved += rawCost(bytes.subspan(candidates[i].span.offset, candidates[i].span.length)) - candidates[i].cost;
        }
        return candidates.empty() && !notKafka ? -1e9 : saved;
    }
};

// The response to one of the earlier frames, by its correlation id.
std::optional<Candidate> pairedResponse(const IdentifyContext& context, const std::vector<Candidate>& earlier,
                                        ByteView frame) {
    constexpr std::size_t kIdBytes = 4;
    for (const Candidate& request : earlier) {
        const MessageSpec& spec = *request.tree->layouts.back()->spec;
        const ByteView sent = *request.tree->bytes;
        if (spec.type != MessageType::Request || sent.size() < kLeastRequestBytes ||
            frame.size() < kFrameSizeBytes + kIdBytes ||
            !std::ranges::equal(sent.subspan(kLeastRequestBytes - kIdBytes, kIdBytes),
                                frame.subspan(kFrameSizeBytes, kIdBytes))) {
            continue;
        }
        auto tree = decodeResponseFrame(context.registry, spec.apiKey.value_or(-1), request.version, copyOf(frame),
                                        context.choice, context.limits);
        if (!tree->hasErrors()) {
            const MessageLayout& layout = *tree->layouts.back();
            const double cost = treeCost(context.registry, tree);
            return Candidate{layout.spec->name, layout.version, layout.version, Framing::Frame,
                             std::move(tree),   cost,           false};
        }
    }
    return std::nullopt;
}

Outcome identifyFrames(const IdentifyContext& context, ByteView bytes) {
    const std::vector<ByteView> frames = splitFrames(bytes, context.limits.frame);
    Outcome outcome;
    std::vector<Candidate> others;
    for (std::size_t i = 0; frames.size() > 1 && i < std::min(frames.size(), kMaxFrames); ++i) {
        auto paired = pairedResponse(context, outcome.candidates, frames[i]);
        std::vector<Candidate> found =
            paired ? std::vector{std::move(*paired)} : messageCandidates(context, copyOf(frames[i]));
        std::erase_if(found, [](const Candidate& one) {
            return one.framing != Framing::Frame || (one.isGuess && !one.note.empty());
        });
        const auto offset = static_cast<std::uint64_t>(frames[i].data() - bytes.data());
        if (found.empty() && i == 0) {
            return {};
        }
        if (found.empty()) {
            outcome.notes.push_back(fmt::format("the frame at byte {} was not identified", offset));
        }
        for (std::size_t rank = 0; rank < found.size(); ++rank) {
            found[rank].span = {BufferId::Main, offset, frames[i].size()};
            (rank == 0 ? outcome.candidates : others).push_back(std::move(found[rank]));
        }
    }
    if (frames.size() > kMaxFrames) {
        outcome.notes.push_back(
            fmt::format("only the first {} of {} frames were identified", kMaxFrames, frames.size()));
    }
    outcome.frames = outcome.candidates.size();
    outcome.candidates.insert(outcome.candidates.end(), others.begin(), others.end());
    return outcome;
}

Outcome identifyStream(const IdentifyContext& context, ByteView bytes, bool isTruncated = false) {
    if (auto other = otherProtocol(bytes)) {
        return {{}, 1, std::move(other), {}};
    }
    Outcome one{messageCandidates(context, copyOf(bytes), {}, isTruncated), 1, {}, {}};
    Outcome several = identifyFrames(context, bytes);
    return several.saving(bytes) > one.saving(bytes) ? several : one;
}

std::optional<Outcome> identifyPacket(const IdentifyContext& context, ByteView bytes) {
    // Raw IP, Ethernet, Linux cooked v1 and v2, BSD loopback.
    for (const std::uint32_t linkType : {101U, 1U, 113U, 276U, 0U}) {
        const LinkPayload link = linkPayload(linkType, bytes, bytes.size());
        const auto packet = link.content == LinkContent::Ip ? readIp(link.bytes, link.original).packet : std::nullopt;
        const auto segment = packet && packet->protocol == kTcpProtocol ? readTcp(*packet) : std::nullopt;
        if (!segment) {
            continue;
        }
        Outcome outcome = identifyStream(context, segment->payload);
        const auto offset = static_cast<std::uint64_t>(packet->payload.data() - bytes.data()) + packet->payload.size() -
                            segment->payload.size();
        for (Candidate& candidate : outcome.candidates) {
            candidate.framing = Framing::Packet;
            candidate.span.offset += offset;
        }
        outcome.notes.insert(
            outcome.notes.begin(),
            fmt::format("a TCP packet from {} to {}, with {} bytes of payload at byte {}",
                        SocketAddress{packet->source, segment->sourcePort}.toEndpoint().toString(),
                        SocketAddress{packet->destination, segment->destinationPort}.toEndpoint().toString(),
                        segment->payload.size(), offset));
        return outcome;
    }
    return std::nullopt;
}

// Among guesses, of which there may be none.
void rankPayload(std::vector<Candidate>& candidates, Candidate payload, ByteView bytes) {
    constexpr double kMaxCostOverRaw = 1.25;
    if (!payload.isGuess) {
        candidates = {std::move(payload)};
        return;
    }
    const bool hasSize = bytes.size() > kFrameSizeBytes &&
                         readInteger(FieldType::Int32, bytes.data()) == std::ssize(bytes.subspan(kFrameSizeBytes));
    bool isBest = !hasSize || hasOwnEvidence(payload);
    if (!candidates.empty()) {
        const Candidate& rival = candidates.front();
        const bool isAnchored = rival.framing == Framing::Records || (rival.framing == Framing::Frame && hasSize);
        // A layout that merely decodes has no more evidence than the framing.
        isBest = rival.cost > payload.cost && (!isAnchored || payload.payload->schema != nullptr);
    }
    if (isBest && (payload.payload->schema != nullptr || payload.cost < kMaxCostOverRaw * rawCost(bytes))) {
        candidates.insert(candidates.begin(), std::move(payload));
    }
}

// The batches with a right checksum that follow each other from `start` on. Each try spends `checkable` bytes.
ByteView verifiedBatchesAt(ByteView bytes, std::size_t start, std::int64_t& checkable) {
    std::size_t end = start;
    BatchIterator batches(bytes, start);
    for (BatchEntry entry; checkable > 0 && batches.next(entry) && entry.kind == EntryKind::Batch;) {
        checkable -= std::ssize(entry.bytes);
        if (const auto crc = checkCrc(entry); !crc || !crc->isGood()) {
            break;
        }
        end += entry.bytes.size();
    }
    return bytes.subspan(start, end - start);
}

// A fragment of a message may hold whole batches.
std::optional<Candidate> embeddedBatches(const IdentifyContext& context, const NotationReading& reading) {
    constexpr std::int64_t kMaxChecksumBytes = 67'108'864;
    std::int64_t checkable = kMaxChecksumBytes;
    const ByteView bytes = reading.bytes;
    for (std::size_t at = 1; at + BatchHeader::kSize <= bytes.size() && checkable > 0; ++at) {
        const ByteView set =
            bytes[at + BatchHeader::kMagicAt] == 2 ? verifiedBatchesAt(bytes, at, checkable) : ByteView();
        if (!set.empty()) {
            return Candidate{
                .name = "RecordSet",
                .framing = Framing::Records,
                .tree = openRecordSet(copyOf(set), {BufferId::Main, 0, set.size()}, context.limits),
                .cost = rawCost(set) / 4,
                .isGuess = false,
                .span = {BufferId::Main, at, set.size()},
                .note = fmt::format("no whole message fits, but a batch with a right checksum starts at byte {}",
                                    reading.origin + at)};
        }
    }
    return std::nullopt;
}

Outcome identifyReading(const IdentifyContext& context, const NotationReading& reading,
                        const std::shared_ptr<const PayloadSettings>& payloads) {
    if (auto packet = identifyPacket(context, reading.bytes)) {
        return std::move(*packet);
    }
    Outcome outcome = identifyStream(context, reading.bytes, reading.truncated);
    std::vector<Candidate>& candidates = outcome.candidates;
    const bool isNamed = outcome.notKafka || outcome.frames > 1 || (!candidates.empty() && !candidates.front().isGuess);
    if (auto payload = isNamed ? std::nullopt : payloadCandidate(context.limits, payloads, reading.bytes)) {
        rankPayload(candidates, std::move(*payload), reading.bytes);
    }
    const bool isUnexplained = !isNamed && !outcome.isComplete();
    if (auto batches = isUnexplained ? embeddedBatches(context, reading) : std::nullopt) {
        candidates.push_back(std::move(*batches));
    }
    if (!candidates.empty() && !candidates.front().note.empty()) {
        outcome.notes.push_back(candidates.front().note);
    }
    return outcome;
}

}  // namespace

std::vector<ByteView> splitFrames(ByteView bytes, std::uint64_t maxFrame) {
    std::vector<ByteView> frames;
    while (!bytes.empty()) {
        const std::int64_t size = bytes.size() < kFrameSizeBytes ? 0 : readInteger(FieldType::Int32, bytes.data());
        if (size < kLeastFrameSize || static_cast<std::uint64_t>(size) > maxFrame) {
            return {};
        }
        frames.push_back(bytes.first(std::min(kFrameSizeBytes + static_cast<std::size_t>(size), bytes.size())));
        bytes = bytes.subspan(frames.back().size());
    }
    return frames;
}

std::string Identification::describe(const Candidate& candidate) const {
    if (candidate.reading != 0) {
        return fmt::format("{}, if read as {}", candidate.description(),
                           notationName(readings.at(candidate.reading).notation));
    }
    return frames > 1 ? fmt::format("{}, at byte {}", candidate.description(), candidate.span.offset)
                      : candidate.description();
}

std::optional<std::string> otherProtocol(ByteView bytes) {
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 11> kStarts{
        {{"HTTP/", "an HTTP response"},
         {"GET /", "an HTTP request"},
         {"POST /", "an HTTP request"},
         {"PUT /", "an HTTP request"},
         {"HEAD /", "an HTTP request"},
         {"OPTIONS ", "an HTTP request"},
         {"CONNECT ", "an HTTP CONNECT request"},
         {"PRI * HTTP/2", "the HTTP/2 preface"},
         {"SSH-", "an SSH greeting"},
         {"AMQP", "an AMQP header"},
         {"PROXY ", "a PROXY protocol header"}}};
    for (const auto& [start, name] : kStarts) {
        if (asText(bytes).starts_with(start) || asText(bytes) == start.substr(0, kFrameSizeBytes)) {
            return std::string(name);
        }
    }
    if (isGssapiToken(bytes) || (bytes.size() > kFrameSizeBytes && isGssapiToken(bytes.subspan(kFrameSizeBytes)))) {
        return "a GSSAPI (Kerberos) token without a Kafka header, as sent after SaslHandshake v0";
    }
    return tlsRecordName(bytes);
}

Identification identify(const IdentifyContext& context, NotationReadings readings,
                        const std::shared_ptr<const PayloadSettings>& payloads) {
    // The usual reading gives way only to one that is clearly better.
    constexpr double kUnusualReadingCost = 12;
    std::vector<Outcome> outcomes;
    std::size_t best = 0;
    const auto merit = [&](std::size_t i) {
        return outcomes[i].saving(readings[i].bytes) - (i == 0 ? 0 : kUnusualReadingCost) -
               (outcomes[i].isComplete() ? 0 : 1e6);
    };
    for (std::size_t i = 0; i < readings.size(); ++i) {
        outcomes.push_back(identifyReading(context, readings[i], payloads));
        // A list of numbers is JSON too.
        best = !(readings[i].notation == Notation::Binary && outcomes[i].isPayload()) && !outcomes.front().notKafka &&
                       merit(i) > merit(best)
                   ? i
                   : best;
    }
    std::swap(readings.front(), readings[best]);
    std::swap(outcomes.front(), outcomes[best]);
    Outcome& chosen = outcomes.front();
    Identification result{
        {}, std::move(chosen.candidates), chosen.frames, std::move(chosen.notKafka), std::move(chosen.notes)};
    for (std::size_t i = 1; i < outcomes.size(); ++i) {
        // Some definition fits almost anything: a guess is no rival to bytes that name themselves.
        const bool isNamed =
            !result.candidates.empty() && !result.candidates[0].isGuess && result.candidates[0].isComplete();
        if (outcomes[i].isComplete() && readings[i].notation != Notation::Binary &&
            !(isNamed && outcomes[i].candidates.front().isGuess)) {
            result.notes.push_back("the text also decodes as " + readings[i].description());
            result.candidates.push_back(std::move(outcomes[i].candidates.front()));
            result.candidates.back().reading = i;
        }
    }
    result.readings = std::move(readings);
    return result;
}

}  // namespace brokerscope

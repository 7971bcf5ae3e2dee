#pragma once

#include "core/base/notation/notation_reading.h"
#include "core/capture/identify/candidate.h"

#include <optional>

namespace brokerscope {

struct PayloadSettings;

// The answer to "what are these bytes?".
struct Identification {
    NotationReadings readings;  // that of the first candidate comes first
    // Best first. Of several frames the best candidate of each comes first, in the order of the bytes.
    std::vector<Candidate> candidates;
    std::size_t frames = 1;               // the number of those leading candidates
    std::optional<std::string> notKafka;  // "a TLS alert (handshake_failure)"
    std::vector<std::string> notes;       // about the packet around the bytes, and other readings that decode too

    const NotationReading& reading() const { return readings.front(); }
    // The description of a candidate, with its position or notation where that differs between candidates.
    std::string describe(const Candidate& candidate) const;
};

// Identifies a message, several frames, a record set or a packet in any of the readings, of which there is at least
// one, or a record's payload. Any thread; with `payloads` it may block for a schema.
Identification identify(const IdentifyContext& context, NotationReadings readings,
                        const std::shared_ptr<const PayloadSettings>& payloads = nullptr);

// By their size prefixes; the last one may be cut. Empty: one of the sizes is impossible.
std::vector<ByteView> splitFrames(ByteView bytes, std::uint64_t maxFrame);

// What the bytes are if they belong to another protocol: TLS, HTTP, SSH, a bare GSSAPI token.
std::optional<std::string> otherProtocol(ByteView bytes);

}  // namespace brokerscope

#pragma once

#include "core/base/limits.h"
#include "core/schema/schema_registry.h"
#include "core/value/value_tree.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// What surrounds a message in the bytes.
enum class Framing : std::uint8_t {
    Frame,      // size prefix and header
    Header,     // a header, but no size prefix
    Body,       // nothing
    Versioned,  // its int16 version (of a record key: its type)
    Records,    // a record set
    Packet,     // an IP packet or a link-layer frame around any of the above
    Payload     // a record's key or value
};

std::string_view framingName(Framing framing);  // "frame", "header", "body", "versioned", "records", "packet"

struct Payload;

// One possible reading of unknown bytes.
struct Candidate {
    std::string name;  // of the definition: "MetadataResponse"
    int version = 0;
    int minVersion = 0;  // the versions from here to `version` have the same layout for these bytes
    Framing framing = Framing::Frame;
    std::shared_ptr<const ValueTree> tree;
    double cost = 0;          // see treeCost(); lower is more plausible
    bool isGuess = true;      // else the bytes name it: a request header, a checksum, the request before a response
    std::size_t reading = 0;  // index of the notation reading that it decodes
    ByteSpan span = {};       // within that reading's bytes: one of several frames, a packet's payload, or all
    std::shared_ptr<const Payload> payload = {};  // of Framing::Payload
    std::string note = {};                        // how the bytes deviate from the definition

    bool isComplete() const { return !tree->hasErrors() && tree->unread == 0; }
    // "MetadataResponse v1-2, without size prefix (guess)"
    std::string description() const;
};

// The definitions and limits to decode with. Borrows the registry.
struct IdentifyContext {
    const SchemaRegistry& registry;
    SchemaChoice choice = {};
    Limits limits = {};
};

}  // namespace brokerscope

#pragma once

#include "core/capture/log_lines/protocol_line.h"

namespace brokerscope {

// A logged message, encoded with our definitions.
struct RebuiltFrame {
    std::shared_ptr<const ByteBuffer> bytes;  // with size prefix and header
    std::uint64_t wireBytes = 0;              // omitted records included; 0: their size is not logged
    bool lacksRecords = false;
    bool isRedacted = false;  // the writer replaced a value
};

// `type` is Request or Response. Nothing unless the line has a valid value for every field of that version, records and
// tagged fields excepted: a default is never passed off as what was sent.
std::optional<RebuiltFrame> rebuildFrame(const SchemaRegistry& registry, const SchemaChoice& choice,
                                         const ProtocolLine& line, MessageType type);

}  // namespace brokerscope

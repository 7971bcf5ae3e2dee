// Any text or file: read in every notation, identified, and given hints as a failed decode.
#include "core/base/notation/read_notation.h"
#include "core/capture/identify/decode_hints.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/capture/identify/hints.h"
#include "core/capture/identify/identification.h"
#include "core/codec/decoder.h"
#include "core/schema/definitions/api_keys.h"

#include <cstdlib>

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    IdentifyContext context{SchemaRegistry::embedded()};
    context.limits.frame = 65536;
    auto readings = readNotationOrBinary(asText(ByteView(data, size)), context.limits);
    if (!readings) {
        return 0;
    }
    const Identification found = identify(context, std::move(*readings));
    for (const Candidate& candidate : found.candidates) {
        for (const EncodingRepair& repair : findHints(context, candidate.tree)) {
            if ((repair.repaired != nullptr && repair.repaired->hasErrors()) ||
                repair.span.end() > candidate.tree->bytes->size()) {
                std::abort();
            }
        }
        if (const auto fault = firstFault(candidate.tree); fault && faultText(*fault, *candidate.tree).empty()) {
            std::abort();
        }
        if (candidate.span.end() > found.readings.at(candidate.reading).bytes.size() ||
            found.describe(candidate).empty()) {
            std::abort();
        }
    }
    const auto bytes = std::make_shared<const ByteBuffer>(found.reading().bytes);
    findNamedHints(
        context, {"MetadataResponse", 12, Framing::Frame}, bytes,
        decodeResponseFrame(context.registry, api_key::kMetadata, 12, bytes, context.choice, context.limits));
    return 0;
}

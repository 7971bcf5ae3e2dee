#include "core/requests/files/pasted_dump.h"

#include "core/base/notation/read_notation.h"

namespace brokerscope {
namespace {

DumpShape shapeOf(Notation notation) {
    switch (notation) {
        case Notation::HexDump:
            return DumpShape::HexDump;
        case Notation::DecimalList:
        case Notation::HexList:
            return DumpShape::Array;
        case Notation::Escaped:
            return DumpShape::Escaped;
        case Notation::Base64:
            return DumpShape::Base64;
        default:
            return DumpShape::Hex;
    }
}

}  // namespace

Result<PastedDump> readDump(std::string_view text, const Limits& limits) {
    return readNotation(text, limits).transform([](NotationReadings readings) {
        return PastedDump{shapeOf(readings.front().notation), std::move(readings.front().bytes)};
    });
}

}  // namespace brokerscope

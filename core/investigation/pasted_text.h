#pragma once

#include "core/capture/identify/identification.h"

namespace brokerscope {

// What a text from the clipboard is.
struct PastedText {
    enum class Kind : std::uint8_t { Capture, Log, Bytes };

    Kind kind = Kind::Bytes;
    std::string text = {};              // of the first two: what to read
    Result<Identification> bytes = {};  // it may have no candidate. Errors: those of readNotation()
};

// Any thread; with `payloads` it may block for a schema.
PastedText classifyPastedText(const IdentifyContext& context, const std::string& text,
                              const std::shared_ptr<const PayloadSettings>& payloads = {});
// A short text as a line that the known errors match: the name for an error's code or exception class, and the broker's
// wording for a size that spells another protocol. Any other text is returned unchanged.
std::string asErrorLine(const SchemaRegistry& registry, const std::string& text);
bool isKnownErrorText(const SchemaRegistry& registry, const std::string& text);

}  // namespace brokerscope

#pragma once

#include "core/base/limits.h"
#include "core/requests/files/composed_request.h"
#include "core/schema/schema_registry.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A request out of a text that another program wrote. Movable only.
struct PastedRequest {
    ComposedRequest request;           // of bytes only `raw` is set
    std::string what;                  // what the text was taken for: "a line of a broker's request log"
    std::vector<std::string> remarks;  // what it could not give, and what was added to it
};

// What a text is taken for that does not say its API and version.
struct PastePlace {
    std::int16_t apiKey = -1;
    std::int16_t version = -1;
};

// Reads, whichever the text is:
//   - a line of a broker's request log (JSON since KIP-673), whatever the logger put around it;
//   - an exchange as `bscope send` and `capture` print it, a test vector of a frame;
//   - a body as JSON, its names spelled as any client does (groupId, GroupID, group_id); others are left out and named;
//   - bytes in a shape of readDump(). A size prefix is put in front where they are a whole request only with one.
// Errors: those of readDump() and draftFromJson(), UnknownApiKey, UnknownVersion; Other where there is no request in
// the text. Any thread.
Result<PastedRequest> readPastedRequest(const SchemaRegistry& registry, std::string_view text, PastePlace place,
                                        const Limits& limits);

}  // namespace brokerscope

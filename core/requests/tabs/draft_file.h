#pragma once

#include "core/requests/files/composed_request.h"
#include "core/schema/schema_registry.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// Requests that are being written, kept from one run of the program to the next. JSON lines, a draft each:
//   {"apiKey":3,"version":12,"header":{…},"body":{…},"raw":"0000…"}
// Header and body are as draftToJson() writes them, but records may be a list; "raw" is there where bytes stand in
// their place. Any thread.

// Each draft has a header and a body. One with a secret in it is left out. The file is its owner's alone, and is
// replaced whole or not at all. Errors: FileUnwritable.
Result<void> saveDrafts(const std::string& path, const std::vector<ComposedRequest>& drafts,
                        const SchemaRegistry& registry, const std::string& unread = {});

// The lines that one program last read or wrote, by API key.
using DraftLines = std::map<int, std::string>;
DraftLines draftLines(const std::vector<ComposedRequest>& drafts, const SchemaRegistry& registry);

// As saveDrafts(), for a file that other programs write too: only the drafts that differ from `base` are written or
// removed, and `base` becomes `drafts`. Of two changes to one API's draft the later stays. The caller locks the file.
Result<void> mergeDrafts(const std::string& path, const std::vector<ComposedRequest>& drafts,
                         const SchemaRegistry& registry, DraftLines& base);

struct LoadedDrafts {
    std::vector<ComposedRequest> drafts;  // in the file's order
    std::vector<std::string> problems;    // of lines that could not be read: "FILE:2: why"
    std::string unread;                   // those lines, to be saved again: other definitions may read them
};
// A file that is not there has none.
LoadedDrafts loadDrafts(const std::string& path, const SchemaRegistry& registry);

}  // namespace brokerscope

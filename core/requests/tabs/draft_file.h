#pragma once

#include "core/requests/files/composed_request.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_edits/commented_json.h"

#include <string>
#include <vector>

namespace brokerscope {

// The lines of drafts.jsonl, which releases up to 0.3.0 wrote. A line of the tabs file extends one:
//   {"apiKey":3,"version":12,"header":{…},"body":{…},"raw":"0000…"}
// Header and body are as draftToJson() writes them, but records may be a list; "raw" is there where bytes stand in
// their place. A response has "response" instead of "body", so that no earlier release sends it. Any thread.

// One line, with its line feed. The draft must have a header and a body.
std::string lineOfDraft(const ComposedRequest& draft);
Result<ComposedRequest> draftOfLine(const CommentedJson& line, const SchemaRegistry& registry);

struct LoadedDrafts {
    std::vector<ComposedRequest> drafts;  // in the file's order
    std::vector<std::string> problems;    // of lines that could not be read: "FILE:2: why"
};
// A file that is not there has none.
LoadedDrafts loadDrafts(const std::string& path, const SchemaRegistry& registry);

}  // namespace brokerscope

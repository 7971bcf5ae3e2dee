#pragma once

#include "core/requests/tabs/draft_file.h"
#include "core/value/json_edits/commented_json.h"

namespace brokerscope {

// One line of the format in draft_file.h, with its line feed. The draft must have a header and a body.
std::string lineOfDraft(const ComposedRequest& draft);
Result<ComposedRequest> draftOfLine(const CommentedJson& line, const SchemaRegistry& registry);

}  // namespace brokerscope

#pragma once

#include "core/collections/commented_json.h"
#include "core/collections/draft_file.h"

namespace brokerscope {

// One line of the format in draft_file.h, with its line feed. The draft must have a header and a body.
std::string lineOfDraft(const ComposedRequest& draft);
Result<ComposedRequest> draftOfLine(const CommentedJson& line, const SchemaRegistry& registry);

}  // namespace brokerscope

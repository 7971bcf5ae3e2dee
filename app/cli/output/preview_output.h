#pragma once

#include "core/workbench/preview/detail/write_preview.h"

namespace brokerscope {

// A table of the effects, then the warnings; each line ends with a line feed.
std::string writePreviewText(const WritePreview& preview);
// The object of `send --dry-run`.
std::string writePreviewJson(const WritePreview& preview, int apiKey, const std::string& api, int version);

}  // namespace brokerscope

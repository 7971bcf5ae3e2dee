#pragma once

#include "core/workbench/preview/write_preview.h"

namespace brokerscope {

// Whole lines. The first names the request, and ends with `titleSuffix`.
std::string writePreviewText(const WritePreview& preview, std::string_view titleSuffix);
// One object, without a line end.
std::string writePreviewJson(const WritePreview& preview);

}  // namespace brokerscope

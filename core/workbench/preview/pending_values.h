#pragma once

#include "core/workbench/preview/write_gate.h"

namespace brokerscope {

// Puts stand-ins where an earlier response will give the value: "unknown" for a text, -1 for a signed number, and else
// the default, which for each flag is the value that writes. Returns false if one of them decides what is written to.
bool replacePendingValues(DraftStruct& body, const IsPendingField& isPending, const std::string& prefix = {});

}  // namespace brokerscope

#pragma once

#include "core/findings/finding.h"

#include <string>

namespace brokerscope {

// Where to look, on one line with control characters escaped:
// "frame 12, 15; response.errorCode in frame 15; 2026-11-30T10:41:07.204Z". The field is that of
// mainExchangeCitation().
std::string findingEvidenceText(const Finding& finding);

}  // namespace brokerscope

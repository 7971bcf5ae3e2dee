#pragma once

#include "core/investigation/findings/finding.h"

#include <string>

namespace brokerscope {

// Where to look, on one line with control characters escaped:
// "frame 12, 15; response.errorCode in frame 15; 2026-11-30T10:41:07.204Z". The field is that of
// mainExchangeCitation().
std::string findingEvidenceText(const Finding& finding);

// "2026-03-02 11:00:00 to 11:59:00 UTC; over". Empty: it has no time.
std::string findingTimeText(const Finding& finding);

}  // namespace brokerscope

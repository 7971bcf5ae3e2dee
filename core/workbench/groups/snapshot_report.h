#pragma once

#include "core/investigation/investigation_snapshot.h"
#include "core/text/groups/html_report.h"

namespace brokerscope {

// Of all groups and findings.
HtmlReport htmlReportOf(const InvestigationSnapshot& snapshot, const std::string& source);

}  // namespace brokerscope

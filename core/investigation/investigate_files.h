#pragma once

#include "core/base/cancel_token.h"
#include "core/base/limits.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

struct InvestigationOptions {
    SchemaChoice choice = {};
    Limits limits = {};
    std::set<std::string> groups = {};  // only these groups and their findings; empty: everything
    TextLogOptions logs = {};
    std::string keyLog = {};    // for captures of TLS; empty: SSLKEYLOGFILE, and each capture's path with ".keylog"
    FindingPeriod period = {};  // of the findings; timelines stay whole
};

struct InvestigationResult {
    std::vector<Finding> findings;          // errors first; their `evidence` is frame numbers
    std::vector<SharedTimeline> timelines;  // by the name of the group
    std::vector<std::string> problems;      // what could not be read. With any, findings may be missing
    std::uint64_t exchanges = 0;
};

// The analysis that `bscope findings` and the window show. The paths are captures, recordings, text logs, segments of
// __consumer_offsets, or folders and archives of those. Blocks. Any thread.
InvestigationResult investigateFiles(const SchemaRegistry& registry, const std::vector<std::string>& paths,
                                     const InvestigationOptions& options = {}, const CancelToken& cancel = {});

}  // namespace brokerscope

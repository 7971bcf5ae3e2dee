#include "core/investigation/investigate_files.h"

#include "core/investigation/investigation.h"

namespace brokerscope {

InvestigationResult investigateFiles(const SchemaRegistry& registry, const std::vector<std::string>& paths,
                                     const InvestigationOptions& options, const CancelToken& cancel) {
    Investigation investigation(registry, {.files = classifyFiles(paths, options.limits, cancel)},
                                {.options = options});
    investigation.run(cancel);
    const InvestigationSnapshot& snapshot = *investigation.finish();
    return {*snapshot.findings, snapshot.timelinesByName(), snapshot.problems(), snapshot.files.exchanges};
}

}  // namespace brokerscope

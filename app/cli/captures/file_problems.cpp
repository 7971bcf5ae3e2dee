#include "app/cli/captures/file_problems.h"

#include "app/cli/captures/captured_output.h"
#include "app/cli/support/input_files.h"
#include "core/investigation/investigation.h"
#include "core/text/diagnostic_json.h"

#include <algorithm>

namespace brokerscope {

FileProblemSinks printFileProblems(const CommandContext& context, int& status) {
    const auto print = [&context, &status](bool isError, const std::string& path, const std::string& text) {
        const std::string line = path.empty() ? text : path + ": " + text;
        if (isError) {
            status = std::max(status, context.fail(kDataError, line));
        } else {
            context.remark("bscope: " + line);
        }
    };
    return {
        [&context, &status](const FilePlace&, const Error& error) { status = std::max(status, context.fail(error)); },
        [print](const FilePlace& place, const Diagnostic& diagnostic) {
            print(diagnostic.severity == Severity::Error, place.path,
                  diagnostic.span == ByteSpan() ? diagnostic.text() : diagnosticLine(diagnostic));
        },
        [print](const std::string& path, const CaptureDiagnostic& diagnostic) {
            if (isLoss(diagnostic) || diagnostic.diagnostic.severity == Severity::Warning ||
                diagnostic.diagnostic.code() == "RECORDING_HAS_VIEW") {
                print(isLoss(diagnostic), path, captureRemarkLine(diagnostic));
            }
        }};
}

std::vector<std::string> groupNamesInFiles(const CommandContext& context, const SourceFiles& files) {
    Investigation all(context.registry(), {.files = files}, {investigationOptions(context), InvestigationGoal::Events});
    all.run({});
    std::vector<std::string> known;
    for (const SharedTimeline& timeline : all.finish()->timelines) {
        known.push_back(timeline->group);
    }
    return known;
}

}  // namespace brokerscope

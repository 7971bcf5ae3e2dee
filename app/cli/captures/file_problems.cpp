#include "app/cli/captures/file_problems.h"

#include "app/cli/captures/captured_output.h"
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

}  // namespace brokerscope

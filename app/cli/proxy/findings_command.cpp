#include "app/cli/proxy/findings_command.h"

#include "app/cli/captures/captured_output.h"
#include "app/cli/proxy/finding_output.h"
#include "app/cli/support/counted.h"
#include "app/cli/support/input_files.h"
#include "core/findings/finding_analysis.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace brokerscope {
namespace {

constexpr const char* kFindingsFooter =
    R"(Reports problems in clients' traffic, such as a new producer per record, a session timeout or a metadata storm, with the
setting to change. It reads what capture reads. The evidence is frame numbers: show one with capture --filter frame:N.

Formats: text; json (one object per finding).
The exit status is 1 if any finding is a warning or an error.

Examples:
  bscope findings kafka.pcap
  bscope findings run.bsrec --format json)";

int runFindings(const CommandContext& context, const std::vector<std::string>& paths) {
    const auto format = context.format({"text", "json"});
    PipeCopies copies(context);
    const auto files = format.and_then([&](const std::string&) { return copies.replacePipes(paths); })
                           .and_then([&](const std::vector<std::string>& readable) {
                               return CaptureFiles::open(context.registry(), readable, captureFilesOptions(context));
                           });
    if (!files) {
        return context.fail(files.error());
    }
    FindingAnalysis analysis(context.registry(), context.choice(), context.limits);
    std::uint64_t exchanges = 0;
    (*files)->readAll([&](const CaptureOutput& output) {
        for (const CapturedExchange& captured : output.exchanges) {
            analysis.add(captured.exchange, captured.packet());
        }
        for (const CaptureDiagnostic& diagnostic : output.diagnostics) {
            context.remark(captureRemarkLine(diagnostic));
        }
        exchanges += output.exchanges.size();
        return true;
    });
    const std::vector<Finding> findings = analysis.findings();
    for (const Finding& finding : findings) {
        printFinding(context, finding, *format == "json");
    }
    if (const auto failed = (*files)->failure()) {
        return context.fail(*failed);
    }
    for (const std::string& note : (*files)->notes()) {
        context.remark(note);
    }
    if (findings.empty()) {
        context.remark("no findings in " + counted(exchanges, "exchange", "exchanges"));
    }
    return !findings.empty() && findings.front().severity != Severity::Note ? kDataError : kDone;
}

}  // namespace

void addFindingsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto paths = std::make_shared<std::vector<std::string>>();
    CLI::App* command = app.add_subcommand("findings", "Report client problems in a packet capture or recording");
    command->footer(kFindingsFooter);
    command->add_option("FILE", *paths, "Captures or archives of them, - for standard input, or a recording")
        ->required();
    command->callback(
        [&context, &action, paths] { action = [&context, paths] { return runFindings(context, *paths); }; });
}

}  // namespace brokerscope

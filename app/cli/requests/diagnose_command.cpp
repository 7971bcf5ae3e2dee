#include "app/cli/requests/diagnose_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/qt_application.h"
#include "app/cli/streams/status_colour.h"
#include "app/cli/support/waiting_line.h"
#include "core/base/strings/control_characters.h"
#include "core/workbench/connecting/connection_diagnosis.h"

#include <CLI/CLI.hpp>
#include <cmath>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr const char* kDiagnoseFooter =
    R"(Steps: config, dns, tcp, tls, apiVersions, token, sasl, metadata, brokers. Steps that do not apply are skipped. The
first failure ends the list, with its cause, the evidence and the next step. Secrets are masked.

JSON: {"ok":false,"steps":[{"step":"tls","ok":false,"ms":4.1,"details":{...}}],"cause":"HOSTNAME_MISMATCH",
"message":"...","next":"...","warnings":[{"code":"...","message":"...","next":"..."}]}. "cause" is null on success.

The exit status is 2 for an unusable configuration or key store, and 3 for any other failure. Warnings do not change it.

Examples:
  bscope --config client.properties diagnose
  bscope -b broker:9093 -X security.protocol=SSL -X ssl.ca.location=ca.pem diagnose --format json)";

std::string diagnosisJson(const ConnectionDiagnosis& diagnosis) {
    using DiagnosisJson = nlohmann::ordered_json;
    DiagnosisJson steps = DiagnosisJson::array();
    for (const DiagnosisStep& step : diagnosis.steps) {
        DiagnosisJson details = DiagnosisJson::object();
        for (const auto& [name, value] : step.details) {
            details[name] = std::visit([](const auto& held) { return DiagnosisJson(held); }, value);
        }
        steps.push_back({{"step", stepName(step.step)},
                         {"ok", step.ok},
                         {"ms", std::round(step.milliseconds * 10) / 10},
                         {"details", details}});
    }
    const auto part = [&diagnosis](std::string FailureCause::*member) {
        return diagnosis.cause ? DiagnosisJson(*diagnosis.cause.*member) : DiagnosisJson();
    };
    DiagnosisJson warnings = DiagnosisJson::array();
    for (const FailureCause& warning : diagnosis.warnings) {
        warnings.push_back({{"code", warning.code}, {"message", warning.message}, {"next", warning.nextStep}});
    }
    const DiagnosisJson all{{"ok", !diagnosis.cause},
                            {"steps", steps},
                            {"cause", part(&FailureCause::code)},
                            {"message", part(&FailureCause::message)},
                            {"next", part(&FailureCause::nextStep)},
                            {"warnings", warnings}};
    return all.dump(-1, ' ', true, DiagnosisJson::error_handler_t::replace);
}

void printDiagnosis(const CommandContext& context, const ConnectionDiagnosis& diagnosis) {
    const auto print = [&context](const std::string& line, Severity severity = Severity::Note) {
        context.line(
            inColourOf(context.colours() ? severity : Severity::Note, escapedControls(line, LineBreaks::Escaped)));
    };
    for (const DiagnosisStep& step : diagnosis.steps) {
        print(fmt::format("{:<4} {:<11} {:7.1f} ms", step.ok ? "ok" : "FAIL", stepName(step.step), step.milliseconds),
              step.ok ? Severity::Note : Severity::Error);
        for (const auto& [name, value] : step.details) {
            std::string label = name;
            for (const std::string& line : stepValueLines(value)) {
                print(fmt::format("       {:<18} {}", std::exchange(label, {}), line));
            }
        }
    }
    for (const FailureCause& warning : diagnosis.warnings) {
        print("");
        print("warning: " + warning.code + ": " + warning.message, Severity::Warning);
        print("Next: " + warning.nextStep);
    }
    if (diagnosis.cause) {
        print("");
        print(diagnosis.cause->code + ": " + diagnosis.cause->message, Severity::Error);
        print("Next: " + diagnosis.cause->nextStep);
    }
}

int runDiagnose(const CommandContext& context) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    const auto application = qtApplicationUnlessPresent();
    const ConnectionDiagnosis diagnosis =
        whileShowing(context, "connecting", [&] { return diagnoseConnection(clusterSettings(context)); });
    if (*format == "json") {
        context.line(diagnosisJson(diagnosis));
    } else {
        printDiagnosis(context, diagnosis);
    }
    if (!diagnosis.cause) {
        return kDone;
    }
    return diagnosis.steps.back().step == ConnectionStep::Config ? kUsageError : kNoAnswer;
}

}  // namespace

void addDiagnoseCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    CLI::App* command = app.add_subcommand("diagnose", "Connect step by step and explain the first failure");
    command->footer(kDiagnoseFooter);
    command->callback([&context, &action] { action = [&context] { return runDiagnose(context); }; });
}

}  // namespace brokerscope

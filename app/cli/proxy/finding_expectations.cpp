#include "app/cli/proxy/finding_expectations.h"

#include "core/investigation/findings/finding_catalog.h"

#include <algorithm>

namespace brokerscope {

void FindingExpectations::addOptions(CLI::App& command, CLI::Option* required) {
    for (CLI::Option* option :
         {command.add_option("--ignore", ignored, "Findings that do not affect the exit status"),
          command.add_option("--expect", expected, "Findings that must be present for status 0")}) {
        option->type_name("CODE,...")->delimiter(',')->allow_extra_args(false)->check([](const std::string& code) {
            std::string error = "unknown code \"" + code + "\". The codes are";
            for (const auto& [known, kind] : findingCatalog()) {
                error += ' ' + known;
            }
            return findingCatalog().contains(code) ? "" : error;
        });
        if (required != nullptr) {
            option->needs(required);
        }
    }
}

int FindingExpectations::statusOf(const CommandContext& context, const std::vector<Finding>& findings) const {
    const bool hasUnexpected = std::ranges::any_of(findings, [this](const Finding& finding) {
        return finding.severity != Severity::Note &&
               std::ranges::count(ignored, finding.code) + std::ranges::count(expected, finding.code) == 0;
    });
    int status = hasUnexpected ? kDataError : kDone;
    for (const std::string& code : expected) {
        if (std::ranges::count(findings, code, &Finding::code) == 0) {
            status = context.fail(kDataError, "the expected finding " + code + " is missing");
        }
    }
    return status;
}

}  // namespace brokerscope

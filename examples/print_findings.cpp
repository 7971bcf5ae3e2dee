// Prints the findings of captures, recordings, segments and text logs.
#include "core/investigation/investigate_files.h"

#include <iostream>

using namespace brokerscope;

int main(int argc, char** argv) {
    if (argc < 2) {
        std::cerr << "Usage: print_findings FILE...\n";
        return 2;
    }
    const std::vector<std::string> paths(argv + 1, argv + argc);
    const InvestigationResult result = investigateFiles(SchemaRegistry::embedded(), paths);

    for (const Finding& finding : result.findings) {
        std::cout << severityName(finding.severity) << ' ' << finding.code << ": " << finding.title << '\n'
                  << "  " << finding.subject.toString() << '\n'
                  << "  " << finding.message << '\n'
                  << "  " << finding.advice << '\n';
        const Citation* citation = mainCitation(finding);
        if (citation != nullptr && !citation->field.empty()) {
            std::cout << "  Evidence: " << citation->field << '\n';
        }
    }
    for (const std::string& problem : result.problems) {
        std::cerr << problem << '\n';
    }
    return result.problems.empty() ? 0 : 2;
}

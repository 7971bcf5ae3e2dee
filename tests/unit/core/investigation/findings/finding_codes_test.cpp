#include "core/investigation/findings/finding_catalog.h"
#include "core/schema/schema_registry.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <set>

namespace brokerscope {
namespace {

// Such as "LAG_GROWING" or "LAG_GROWING/over".
void addCodeLiterals(const std::filesystem::path& path, std::set<std::string>& literals) {
    static const std::regex s_literal(R"re("([A-Z]+(?:_[A-Z]+)+(?:/\w+)?)")re");
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        if (line.find('"') == std::string::npos) {
            continue;
        }
        for (std::sregex_iterator match(line.begin(), line.end(), s_literal); match != std::sregex_iterator();
             ++match) {
            literals.insert((*match)[1]);
        }
    }
}

// The detectors look a code up without a check.
TEST(FindingCodes, EachOneThatTheSourcesNameIsInTheCatalog) {
    std::set<std::string> literals;
    const std::filesystem::path folder(BROKERSCOPE_SOURCE_DIR "/core/investigation");
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
        if (entry.is_regular_file()) {
            addCodeLiterals(entry.path(), literals);
        }
    }
    ASSERT_THAT(literals, ::testing::Contains("LAG_GROWING/over"));
    for (const auto& error : SchemaRegistry::embedded().errorCodes()) {
        literals.erase(error.name);
    }
    std::erase_if(literals, [](const std::string& literal) { return findingKinds().contains(literal); });
    EXPECT_THAT(literals, ::testing::UnorderedElementsAre("FRAME_SIZE", "PROXY_ALTERED", "PROXY_BROKER_SIDE"))
        << "only these are codes of diagnostics";
}

}  // namespace
}  // namespace brokerscope

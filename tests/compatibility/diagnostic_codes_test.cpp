// Recordings and JSON output hold these codes.
#include "core/base/message_text.h"

#include <filesystem>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ReleasedCodes, EveryDiagnosticCodeHasItsMessage) {
    std::vector<std::string> codes;
    for (const auto& release : std::filesystem::directory_iterator(BROKERSCOPE_SOURCE_DIR "/tests/compatibility")) {
        std::ifstream file(release.path() / "diagnostic_codes.txt");
        for (std::string code; file >> code;) {
            EXPECT_EQ(messageCode(messageIdOf(code)), code);
            codes.push_back(code);
        }
    }
    EXPECT_THAT(codes, ::testing::IsSupersetOf({"CRC_MISMATCH", "PROXY_NO_RESPONSE", "TOPIC_ID_CONFLICT"}));
}

}  // namespace
}  // namespace brokerscope

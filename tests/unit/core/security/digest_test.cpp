#include "core/security/digest.h"

#include <cstdlib>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// Exit handlers run in reverse order, so this one runs after any that OpenSSL registers.
[[noreturn]] void useOpenSslDuringExit() {
    if (std::atexit([] { std::_Exit(secureRandomBytes(8).size() == 8 ? 0 : 1); }) == 0) {
        secureRandomBytes(8);
    }
    std::exit(2);
}

TEST(OpenSslDeathTest, StaysUsableForThreadsThatEndDuringExit) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");  // a new process, in which OpenSSL is not yet in use
    EXPECT_EXIT(useOpenSslDuringExit(), ::testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace brokerscope

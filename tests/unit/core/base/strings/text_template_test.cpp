#include "core/base/strings/text_template.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(TextTemplate, FillsEachNameOnce) {
    const auto lookUp = [](std::string_view name) { return name == "a" ? std::optional("{b}") : std::nullopt; };
    EXPECT_EQ(fillTemplate("} {a}-{a} {a", lookUp), "} {b}-{b} {a");
    EXPECT_EQ(fillTemplate("{a} {b}", lookUp), std::nullopt);
}

}  // namespace
}  // namespace brokerscope

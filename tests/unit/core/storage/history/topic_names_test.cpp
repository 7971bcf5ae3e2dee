#include "core/storage/history/record_phrase.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(WithTopicNames, KnownIdsGetTheirNamesAndNothingElseChanges) {
    const TopicNameOf nameOf = [](const Uuid& id) {
        return id.toString() == "WCqeRKHYQt6clRnzpC7j9w" ? std::optional<std::string>("orders") : std::nullopt;
    };
    EXPECT_EQ(withTopicNames("vGzDkOtNQvqTtUc8zj6Qpg has g:WCqeRKHYQt6clRnzpC7j9w:0", nameOf),
              "vGzDkOtNQvqTtUc8zj6Qpg has g:WCqeRKHYQt6clRnzpC7j9w (orders):0");
    EXPECT_EQ(withTopicNames("xWCqeRKHYQt6clRnzpC7j9w", nameOf), "xWCqeRKHYQt6clRnzpC7j9w");
}

}  // namespace

}  // namespace brokerscope

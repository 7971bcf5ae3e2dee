#include "core/value/filter/filter_path.h"

#include "core/value/filter/filter.h"
#include "core/value/filter/filter_literal.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(FilterPath, ReadsWhatItPrints) {
    for (const char* text : {"topics[0].partitions[2].errorCode", "request.topics[].name", "response.errorCode",
                             "header.clientId", "response.a[3][]"}) {
        const auto path = FilterPath::parse(text);
        ASSERT_TRUE(path) << text;
        EXPECT_EQ(path->toString(), text);
    }
    EXPECT_EQ(FilterPath::parse("response.topics[7].name")->schemaPath(), "topics[].name");
    EXPECT_EQ(FilterPath::parse("response.topics[7].name")->scope, PathScope::Response);
}

TEST(FilterPath, ANameInAPayloadMayBeAnyText) {
    for (const char* name : {"order-id", "@type", "名前", "a.b c", "", "\"\\'", "a:[0]", "\n"}) {
        const FilterPath path{PathScope::Message, {{"value", PathStep::kAny, false}, {name, PathStep::kAny, false}}};
        const auto filter = Filter::parse(path.toString() + " != 1", {{}, nullptr, false, true});
        ASSERT_TRUE(filter) << name;
        EXPECT_EQ(filter->root()->test.path, path) << name;
    }
    for (const char* text : {"value.\"a", "value.\"a\\", "value.\"a\"b", "request.group-id", "topics.\"a\""}) {
        EXPECT_FALSE(FilterPath::parse(text)) << text;
    }
}

TEST(FilterPath, APathAloneTestsWhetherTheFieldExists) {
    for (const char* text : {R"(value."a b")", "value.error", "key[0]"}) {
        const auto filter = Filter::parse(text, {{}, nullptr, false, true});
        ASSERT_TRUE(filter) << text;
        EXPECT_EQ(filter->root()->test.path.toString(), text);
        EXPECT_FALSE(filter->root()->test.op);
    }
}

TEST(FilterPath, AConnectiveEndsItBesideQuotedNames) {
    const auto filter = Filter::parse(R"(value.a||value."b||c"[0]&&key.d:1)", {{}, nullptr, false, true});
    ASSERT_TRUE(filter);
    std::string names;
    for (const FilterTest* test : filter->tests()) {
        names += test->name + ' ';
    }
    EXPECT_EQ(names, R"(value.a value."b||c"[0] key.d )");
}

TEST(FilterPath, HasALimitOfSteps) {
    std::string path = "a";
    for (int i = 0; i < 70; ++i) {
        path += ".a";
    }
    EXPECT_FALSE(FilterPath::parse(path));
}

TEST(PathValues, LabelsAreComparedToo) {
    const FilterValue value{std::int64_t{5}, "LEADER_NOT_AVAILABLE"};
    EXPECT_EQ(compareValue(value, FilterOperator::Equal, FilterLiteral::make("leader_not_available", false)),
              FilterOutcome::Match);
    EXPECT_EQ(compareValue(value, FilterOperator::NotEqual, FilterLiteral::make("NONE", false)), FilterOutcome::Match);
    EXPECT_EQ(compareValue(value, FilterOperator::Contains, FilterLiteral::make("leader", false)),
              FilterOutcome::Match);
    EXPECT_EQ(compareValue(value, FilterOperator::Equal, FilterLiteral::make("5", false)), FilterOutcome::Match);
    EXPECT_EQ(compareValue(value, FilterOperator::Less, FilterLiteral::make("LEADER_NOT_AVAILABLE", false)),
              FilterOutcome::Miss);
}

}  // namespace
}  // namespace brokerscope

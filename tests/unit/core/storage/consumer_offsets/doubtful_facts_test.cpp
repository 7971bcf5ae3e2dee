#include "core/storage/consumer_offsets/group_object.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"
#include "tests/unit/core/storage/consumer_offsets/replayed_log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using namespace ::brokerscope::testing;
using Object = nlohmann::json;

WrittenRecord cutTo(WrittenRecord record, std::size_t size) {
    record.value->resize(size);
    return record;
}

Object objectOf(ReplayedLog& log) {
    std::string text;
    appendObjectJson(text,
                     groupObject(log.replay(), log.group(), [](std::int32_t type) { return std::to_string(type); }));
    return Object::parse(text);
}

// Version, two bytes of the epoch: nothing was said.
TEST(DoubtfulFacts, DefaultsBehindAFaultAreNone) {
    ReplayedLog log;
    log.write({member(5, "m"), cutTo(epoch(3, 7), 4)});
    const Object group = objectOf(log);
    EXPECT_FALSE(group.contains("epoch")) << group;
    EXPECT_FALSE(group.contains("metadataHash"));
    EXPECT_EQ(group["doubtful"], 2);
    EXPECT_EQ(group["doubtfulFacts"], Object::parse(R"({"epoch":"7:1","state":"7:1"})"));
    log.write({epoch(3, 8)});
    EXPECT_EQ(objectOf(log)["epoch"], 8);
    EXPECT_TRUE(objectOf(log)["doubtfulFacts"].empty());
}

TEST(DoubtfulFacts, FieldsBeforeTheFaultDoNotCount) {
    ReplayedLog log;
    // version, null instance id, null rack id, client id "c", and a length
    log.write({cutTo(member(5, "m"), 7)});
    log.write({cutTo(current(8, "m", {4, 3, 0, {1, 2}, {}, {}}), 11)});
    const Object group = objectOf(log);
    EXPECT_EQ(group["members"]["m"], Object::parse(R"({"metadata":{},"current":{}})"));
    EXPECT_EQ(group["doubtfulFacts"],
              Object::parse(R"({"members[m].metadata":"7:0","members[m].current":"7:1","state":"7:0"})"));
}

TEST(DoubtfulFacts, OffsetsThatBroke) {
    ReplayedLog log;
    const WrittenRecord whole = commit(3, 42);
    log.write({whole});
    log.write({cutTo(commit(3, 43), 5)});  // within the offset
    Object group = objectOf(log);
    EXPECT_FALSE(group.contains("offsets")) << "the one before is in force no more";
    EXPECT_EQ(group["doubtfulFacts"], Object::parse(R"({"offsets[t-3]":"7:1"})"));
    log.write({cutTo(commit(3, 44), 10)});
    group = objectOf(log);
    EXPECT_FALSE(group.contains("offsets")) << group;
    log.write({commitGone(3)});
    EXPECT_TRUE(objectOf(log)["doubtfulFacts"].empty());
}

// A version that nobody knows says something else than what is known.
TEST(DoubtfulFacts, WhatAnUnknownVersionReplaces) {
    ReplayedLog log;
    log.write({epoch(3, 7), member(5, "m")});
    WrittenRecord unknown = epoch(3, 8);
    (*unknown.value)[1] = 99;
    log.write({unknown});
    const Object group = objectOf(log);
    EXPECT_EQ(group["epoch"], 7);
    EXPECT_EQ(group["doubtfulFacts"]["epoch"], "7:2");
    EXPECT_FALSE(group["doubtfulFacts"].contains("members[m].metadata"));
}

TEST(DoubtfulFacts, AMemberOfAClassicGroup) {
    ReplayedLog log;
    WrittenRecord cut = classic(3, {{"m1", {}, "01"}, {"m2", {}, "2"}});
    cut.value->resize(cut.value->size() - 6);
    log.write({cut});
    const Object group = objectOf(log);
    EXPECT_FALSE(group.contains("generationId")) << group;
    EXPECT_FALSE(group.contains("members")) << group;
    EXPECT_EQ(group["state"], "Unknown");
    EXPECT_EQ(group["doubtfulFacts"]["state"], "7:0");
}

// C101: state is of the layout that the records are shown in.
TEST(DoubtfulFacts, AVersionOfItsOwnForEachMember) {
    ReplayedLog log;
    const std::string trap =
        "00030008636f6e73756d657200000009000572616e676500016d0000018bcfe5680000000001000300016d0003692d31000163"
        "00092f31302e302e302e39000493e00000afc80000000d000000000001000174ffffffff000000150000000000010001740000"
        "000100000000ffffffff";
    log.write({{groupKey(2, "g"), *fromHex(trap)}});
    const Object group = objectOf(log);
    ASSERT_EQ(group["members"].size(), 1u);
    EXPECT_EQ(group["members"]["m"]["clientId"], "c") << group;
    EXPECT_EQ(group["members"]["m"]["instanceId"], "i-1");
    EXPECT_EQ(group["doubtful"], 0);
}

}  // namespace
}  // namespace brokerscope

#include "core/exchange/summary/info_paths.h"

#include "core/codec/byte_writer.h"
#include "core/codec/decoder.h"
#include "core/exchange/summary/info_template.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// A Metadata response v5 without brokers. Each topic has one partition, led by the broker with the topic's number. The
// second topic has an error, and every tenth partition an offline replica.
NodeRef metadataWithTopics(std::uint32_t count) {
    ByteWriter out;
    out.putFixed(0, 8);           // throttle time, no brokers
    out.putFixed(UINT16_MAX, 2);  // no cluster id
    out.putFixed(0, 4);           // controller
    out.putFixed(count, 4);
    for (std::uint32_t topic = 0; topic < count; ++topic) {
        const std::string name = "t" + std::to_string(topic);
        out.putFixed(topic == 1 ? 3 : 0, 2);
        out.putFixed(name.size(), 2);
        out.putBytes(asBytes(name));
        out.putByte(0);      // not internal
        out.putFixed(1, 4);  // partitions
        out.putFixed(0, 2);  // error code
        out.putFixed(0, 4);  // index
        out.putFixed(topic, 4);
        out.putFixed(0, 8);  // no replicas, none in sync
        out.putFixed(topic % 10 == 0 ? 1 : 0, 4);
        if (topic % 10 == 0) {
            out.putFixed(topic + 7, 4);
        }
    }
    const auto layout = SchemaRegistry::embedded().response(3, 5);
    return NodeRef::root(decodeMessage(*layout, std::make_shared<const ByteBuffer>(out.finish())));
}

TEST(InfoPaths, OnePassThroughALargeArrayFindsWhatEachSearchDoes) {
    const NodeRef response = metadataWithTopics(1500);
    ASSERT_FALSE(response.tree().sparse.empty());
    const std::vector<std::pair<std::string_view, std::string_view>> parts{
        {"{response.topics:topic}", "1499 topics"},
        {"{response.topics.partitions[offlineReplicas!]|count}", "150"},
        {"{response.topics.name}", "t0, t2, t3 and 1496 more"},
        {"{response.topics.partitions[offlineReplicas=]|count}", "1349"},
        {"{response.topics[name=t1400].partitions.leaderId}", "1400"},
        {"{response.topics.partitions[leaderId=1490].offlineReplicas}", "1497"},
        {"{response.topics.partitions[leaderId>1497].leaderId}", "1498, 1499"},
        {"{response.topics.partitions.offlineReplicas<response.topics.partitions.leaderId}lower", ""},
        {"{response.brokers=}no brokers", "no brokers"},
        {"{response.nothing}", ""}};
    InfoScope scope{[&response](std::string_view) { return response; }, {}};
    InfoPaths paths;
    for (const auto& [part, expected] : parts) {
        addInfoPaths(paths, part);
    }
    paths.collect(scope.root);
    for (InfoPaths* collected : {&paths, static_cast<InfoPaths*>(nullptr)}) {
        scope.collected = collected;
        for (const auto& [part, expected] : parts) {
            std::string text;
            appendInfoTemplate(text, part, scope);
            EXPECT_EQ(text, expected) << part;
        }
    }
}

}  // namespace
}  // namespace brokerscope

// Written as a program against commit b457a55a would be: the headers of core/workbench have their old paths.
#include "core/workbench/answer_collector.h"
#include "core/workbench/file_task.h"

#include <filesystem>
#include <fstream>
#include <gmock/gmock.h>
#include <iterator>

namespace brokerscope {
namespace {

std::vector<std::string> releasedList(const std::string& name, const std::string& release = "b457a55a") {
    std::ifstream file(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/" + release + '/' + name);
    return {std::istream_iterator<std::string>(file), {}};
}

TEST(ReleasedLibrary, EveryIncludePathResolves) {
    auto headers = releasedList("headers.txt");
    std::ranges::copy(releasedList("headers.txt", "10f86e45"), std::back_inserter(headers));
    std::ranges::copy(releasedList("headers.txt", "4e3b6fce"), std::back_inserter(headers));
    std::ranges::copy(releasedList("headers.txt", "964ccef0"), std::back_inserter(headers));
    std::ranges::copy(releasedList("headers.txt", "a97491c4"), std::back_inserter(headers));
    std::ranges::copy(releasedList("headers.txt", "c442fc01"), std::back_inserter(headers));
    ASSERT_THAT(headers, ::testing::Contains("core/topology/topic_ids.h"));
    ASSERT_THAT(headers, ::testing::Contains("core/findings/occurrence.h"));
    ASSERT_THAT(headers, ::testing::Contains("core/records/partitioner.h"));
    ASSERT_THAT(headers, ::testing::Contains("core/text_logs/text_logs.h"));
    ASSERT_THAT(headers, ::testing::Contains("core/proxy/proxy.h"));
    ASSERT_THAT(headers, ::testing::Contains("core/workbench/hanging_producers.h"));
    for (const std::string& header : headers) {
        EXPECT_TRUE(std::filesystem::exists(BROKERSCOPE_SOURCE_DIR "/" + header) ||
                    std::filesystem::exists(BROKERSCOPE_BINARY_DIR "/include/" + header))
            << header;
    }
    static_assert(std::is_class_v<HangingProducers>, "answer_collector.h declares it");
    EXPECT_EQ((ProducerTransaction{.topic = "orders", .partition = 3}.partitionName()), "orders-3");
}

TEST(ReleasedLibrary, EveryDiagnosticCodeHasItsEnumerator) {
    std::vector<std::string> codes;
    codes.reserve(static_cast<std::size_t>(MessageId::Count));
    for (int id = 0; id < static_cast<int>(MessageId::Count); ++id) {
        codes.emplace_back(messageCode(static_cast<MessageId>(id)));
    }
    EXPECT_EQ(codes, releasedList("diagnostic_codes.txt"));
}

TEST(ReleasedLibrary, EveryLaterDiagnosticCodeHasItsMessage) {
    auto codes = releasedList("diagnostic_codes.txt", "10f86e45");
    std::ranges::copy(releasedList("diagnostic_codes.txt", "4e3b6fce"), std::back_inserter(codes));
    std::ranges::copy(releasedList("diagnostic_codes.txt", "964ccef0"), std::back_inserter(codes));
    std::ranges::copy(releasedList("diagnostic_codes.txt", "c442fc01"), std::back_inserter(codes));
    std::ranges::copy(releasedList("diagnostic_codes.txt", "a8fda1d4"), std::back_inserter(codes));
    ASSERT_THAT(codes, ::testing::Contains("TOPIC_ID_CONFLICT"));
    ASSERT_THAT(codes, ::testing::Contains("BATCH_IN_OLD_PRODUCE"));
    ASSERT_THAT(codes, ::testing::Contains("BROKER_LOST"));
    ASSERT_THAT(codes, ::testing::Contains("SCHEMA_NOT_FOUND"));
    ASSERT_THAT(codes, ::testing::Contains("PROXY_NO_RESPONSE"));
    for (const std::string& code : codes) {
        EXPECT_EQ(messageCode(messageIdOf(code)), code);
    }
}

}  // namespace
}  // namespace brokerscope

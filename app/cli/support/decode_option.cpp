#include "app/cli/support/decode_option.h"

#include "core/storage/files/topic_of_file.h"
#include "core/storage/layouts/topic_record_reader.h"

#include <CLI/CLI.hpp>

namespace brokerscope {
namespace {

constexpr const char* kAuto = "auto";
constexpr const char* kNone = "none";

}  // namespace

void addDecodeOption(CLI::App& command, DecodeOption& option) {
    command
        .add_option("--decode", option.word,
                    "Decode keys and values as records of an internal topic: auto (from the topic, file or folder "
                    "name), none, offsets, transactions, share, metadata, remote")
        ->check(CLI::IsMember({kAuto, kNone, "offsets", "transactions", "share", "metadata", "remote"}))
        ->type_name("TOPIC")
        ->capture_default_str();
}

const InternalTopicFacts* decodedTopic(const TopicRecordReader& reader, const DecodeOption& option,
                                       const std::optional<std::string>& file) {
    if (option.word == kNone) {
        return nullptr;
    }
    if (!option.isAuto()) {
        return reader.topicByWord(option.word);
    }
    return file && *file != "-" ? reader.topic(topicOfFile(*file)) : nullptr;
}

const InternalTopicFacts* decodedTopicNamed(const TopicRecordReader& reader, const DecodeOption& option,
                                            std::string_view topic) {
    if (option.isAuto()) {
        return reader.topic(topic);
    }
    return decodedTopic(reader, option, std::nullopt);
}

}  // namespace brokerscope

#include "app/cli/offsets/answer_sentence.h"

#include "app/cli/support/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/text/formats/assignment_text.h"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// A row whose facts are asked by their names.
class RowWords {
public:
    explicit RowWords(const AnswerRow& row) : m_row(row) {}

    std::string name(std::string_view fact) const { return escapedName(text(fact)); }
    const std::string& text(std::string_view fact) const { return m_row.get<std::string>(fact); }
    std::int64_t number(std::string_view fact) const { return m_row.get<std::int64_t>(fact); }
    // "1 record", "2 records".
    std::string count(std::string_view fact, std::string_view one, std::string_view many) const {
        return counted(static_cast<std::uint64_t>(number(fact)), one, many);
    }
    std::string place(std::string_view fact) const { return placeText(m_row.get<RecordPlace>(fact)); }
    std::string topicPartition() const { return fmt::format("{}-{}", name("topic"), number("topicPartition")); }
    const AnswerRow& row() const { return m_row; }

private:
    const AnswerRow& m_row;
};

std::string hangingSentence(const RowWords& words) {
    const auto& ids = words.row().get<std::vector<std::string>>("transactionalIds");
    std::string known;
    for (const std::string& id : ids) {
        known += fmt::format("{}{}", known.empty() ? "" : " ", escapedName(id));
    }
    return fmt::format("producer {} epoch {} blocks {} from offset {}, last write {}: the transaction is open on the "
                       "leader, but no coordinator lists it{}",
                       words.number("producerId"), words.number("producerEpoch"), words.topicPartition(),
                       words.number("startOffset"), utcTime(words.number("lastMs")),
                       known.empty() ? "" : fmt::format(" (the log maps this producer to {})", known));
}

std::string openSentence(const RowWords& words) {
    return fmt::format(
        "transaction {} of producer {} epoch {} ({}) blocks {}, open since {}, for {}{} ms, timeout {} ms{} ({})",
        words.name("transactionalId"), words.number("producerId"), words.number("producerEpoch"), words.text("state"),
        escapedName(fmt::format("{}", fmt::join(words.row().get<std::vector<std::string>>("partitions"), " "))),
        utcTime(words.number("sinceMs")), words.row().get<bool>("atLeast") ? "at least " : "", words.number("openMs"),
        words.number("timeoutMs"), words.row().get<bool>("hanging") ? ": hanging" : "", words.place("from"));
}

std::string pendingSentence(const RowWords& words) {
    return fmt::format("group {}: offset {} of {} is pending in a transaction of producer {} ({}); compaction of {}-{} "
                       "stops at that transaction, which holds back {}",
                       words.name("group"), words.number("offset"), words.topicPartition(), words.number("producerId"),
                       words.place("from"), kOffsetsTopic, words.row().get<RecordPlace>("from").partition,
                       words.count("blockedBytes", "byte", "bytes"));
}

std::string sizeSentence(const RowWords& words) {
    return fmt::format("group {}: {}, {} with a committed offset, about {} of state", words.name("group"),
                       words.count("members", "member", "members"),
                       words.count("partitions", "partition", "partitions"), words.count("bytes", "byte", "bytes"));
}

std::string aloneSentence(const RowWords& words) {
    return fmt::format("group {} is a simple (offset-only) group with {}: no group record, so no members",
                       words.name("group"), words.count("partitions", "partition", "partitions"));
}

std::string missingSentence(const RowWords& words) {
    return fmt::format("group {} has offset {} for {}, whose topic does not exist ({})", words.name("group"),
                       words.number("offset"), words.topicPartition(), words.place("from"));
}

std::string backwardSentence(const RowWords& words) {
    return fmt::format("group {} moved backwards on {} from {} ({}) to {} ({})", words.name("group"),
                       words.topicPartition(), words.number("before"), words.place("from"), words.number("after"),
                       words.place("to"));
}

std::string rateSentence(const RowWords& words) {
    return fmt::format("group {} writes {:.2f} commit records per second over {} from {}; {} in all, {} in the busiest "
                       "second",
                       words.name("group"), words.row().get<double>("perSecond"),
                       roundedDuration(words.number("periodMs")), utcTime(words.number("sinceMs")),
                       words.count("commits", "commit record", "commit records"), words.number("mostInASecond"));
}

std::string resetSentence(const RowWords& words) {
    std::vector<std::string> moves;
    if (words.number("partitionsBack") > 0) {
        moves.push_back(fmt::format("{} moved back by {}", words.count("partitionsBack", "partition", "partitions"),
                                    words.count("offsetsBack", "offset", "offsets")));
    }
    if (words.number("partitionsForward") > 0) {
        moves.push_back(fmt::format("{} moved forward by {}",
                                    words.count("partitionsForward", "partition", "partitions"),
                                    words.count("offsetsForward", "offset", "offsets")));
    }
    return fmt::format("group {} was reset at {}: {} ({})", words.name("group"), utcTime(words.number("timestamp")),
                       fmt::join(moves, ", "), words.place("from"));
}

std::string typeSentence(const RowWords& words) {
    std::string text = fmt::format("{}: {}, {}", words.text("type"), words.count("records", "record", "records"),
                                   words.count("bytes", "byte", "bytes"));
    if (words.row().find("keptRecords") != nullptr) {
        text += fmt::format("; full compaction would keep {} ({}) and {}",
                            words.count("keptRecords", "value", "values"), words.count("keptBytes", "byte", "bytes"),
                            words.count("tombstones", "tombstone", "tombstones"));
    }
    return text;
}

std::string controlSentence(const RowWords& words) {
    return fmt::format("control records: {}, {}", words.count("records", "record", "records"),
                       words.count("bytes", "byte", "bytes"));
}

// In the order of the questions.
constexpr std::array kSentences{hangingSentence, openSentence,    pendingSentence,  sizeSentence,
                                aloneSentence,   missingSentence, backwardSentence, rateSentence,
                                typeSentence,    controlSentence, resetSentence};

}  // namespace

std::string answerSentence(TopicQuestion question, const AnswerRow& row) {
    return kSentences[static_cast<std::size_t>(question)](RowWords(row));
}

}  // namespace brokerscope

// A search must find what plain evaluation finds on complete rows: no literal is looked for first, every text column is
// visited, and the fields of internal topics come from trees.
#include "core/exchange/document/path_values.h"
#include "core/payloads/payload_decoder.h"
#include "core/payloads/schema_store.h"
#include "core/records/record_trees.h"
#include "core/workbench/topics/record_filter.h"
#include "tests/unit/core/workbench/topics/random_records.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cctype>

namespace brokerscope {
namespace {

using testing::RandomRecords;

class PlainFields : public FieldSource {
public:
    explicit PlainFields(const TopicRowFields& fields) : m_fields(fields), m_reader(*fields.context().registry) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        m_fields.visitColumn(column, visit);
    }
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        const InternalTopicFacts* topic = m_reader.topic(m_fields.context().decodedAs);
        if (topic == nullptr || m_fields.batch().isControl) {
            m_fields.visitPath(path, visit);
            return;
        }
        const RecordView& view = *m_fields.record();
        const TopicRecord record = m_reader.read(*topic, view.key, view.value);
        const bool isKey = path.steps.front().name == "key";
        const TopicRecordPart& part = isKey ? record.key : record.value;
        if (part.layout == nullptr || (isKey ? view.key : view.value).isMissing) {
            m_fields.visitPath(path, visit);
            return;
        }
        const ByteView content = (isKey ? view.key : view.value).bytes;
        const auto bytes = std::make_shared<const ByteBuffer>(content.begin(), content.end());
        const ByteSpan span{BufferId::Main, part.fieldsAt, bytes->size() - part.fieldsAt};
        const NestedOpener opener(m_reader.registry());
        visitPathValues(NodeRef::root(decodeWithin(part.layout, bytes, span, {})), PathSteps(path.steps).subspan(1),
                        {&opener, {}}, visit);
    }

private:
    const TopicRowFields& m_fields;
    TopicRecordReader m_reader;
};

// Writes filters whose literals are parts of what the rows show, so that many of them match.
class RandomFilters {
public:
    RandomFilters(RandomRecords& random, const TopicPiece& rows, const TopicRowContext& context)
        : m_random(random), m_rows(rows), m_fields(context) {}

    std::string filter() {
        switch (m_random.below(6)) {
            case 0:
                return test() + " " + test();
            case 1:
                return "(" + test() + " or " + test() + ") -(" + test() + ")";
            default:
                return test();
        }
    }

private:
    std::string sampleOf(const std::string& name) {
        m_fields.setRow(m_rows, m_rows.rows[m_random.below(m_rows.rows.size())]);
        std::vector<std::string> samples;
        const auto take = [&samples](const FilterValue& value) {
            if (value.isLeaf()) {
                samples.push_back(writtenValue(value));
            }
            return false;
        };
        if (const auto column = topicRowVocabulary().columnIndex(name)) {
            m_fields.visitColumn(*column, take);
        } else {
            m_fields.visitPath(FilterPath::parse(name).value(), take);
        }
        return samples.empty() ? "1" : samples[m_random.below(samples.size())];
    }

    // Often from the start or the end, where a preview differs from the bytes.
    std::string partOf(const std::string& text) {
        const std::size_t size = std::min(text.size(), 1 + m_random.below(9));
        const std::size_t last = text.size() - size;
        std::string part = text.substr(m_random.pick({std::size_t{0}, last, m_random.below(last + 1)}), size);
        for (char& letter : part) {
            if (m_random.below(4) == 0) {
                letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
            }
        }
        return part;
    }

    static std::string inQuotes(const std::string& text) {
        std::string literal = "\"";
        for (const char letter : text) {
            literal += letter == '"' || letter == '\\' ? "\\" : "";
            literal += letter;
        }
        return literal + '"';
    }

    std::string test() {
        const std::string column = m_random.pick({"about", "says", "says", "key", "value", "header", "text", "type",
                                                  "group", "topic", "member", "offset", "size", "time", "producer"});
        const std::string path = m_random.pick({"value.a", "value.a", "value.b", "value.a.b", "value.a[]", "key.a",
                                                "key.topic", "key.partition", "value.offset", "value.metadata",
                                                "value.topicId", "value.commitTimestamp", "key.sourceClusterAlias"});
        const std::string name = m_random.below(2) == 0 ? column : path;
        switch (m_random.below(9)) {
            case 0:
                return name + ":" + inQuotes(sampleOf(name));
            case 1:
                return name + m_random.pick({":", ":", "!=", "<", ">="}) + sampleOf(name);
            case 2:
                return name + ":*" + partOf(sampleOf(name)) + "*";
            case 3:
                return std::string(m_random.pick({"faulty", "tombstone", "control", "transactional"})) + ":true";
            case 4:
            case 5:
                return name + "~" + inQuotes(partOf(sampleOf(name)));
            default:
                return inQuotes(partOf(sampleOf(column)));
        }
    }

    RandomRecords& m_random;
    const TopicPiece& m_rows;
    TopicRowFields m_fields;
};

std::vector<bool> plainMatches(const Filter& filter, const TopicPiece& rows, const TopicRowContext& context) {
    TopicRowFields fields(context);
    const PlainFields plain(fields);
    std::vector<bool> matches;
    for (const TopicRow& row : rows.rows) {
        fields.setRow(rows, row);
        matches.push_back(filter.matches(plain));
    }
    return matches;
}

std::vector<bool> searchedMatches(const Filter& filter, const TopicPiece& rows, const TopicRowContext& context) {
    RecordFilter search(filter, context);
    std::vector<bool> matches;
    for (const TopicBatch& batch : rows.batches) {
        BatchEntry entry;
        BatchIterator(*batch.place.bytes).next(entry);
        search.open(0, entry);
        for (std::size_t number = 0; number < batch.rows; ++number) {
            matches.push_back(search.matches(number));
        }
    }
    return matches;
}

std::vector<bool> storedMatches(const Filter& filter, const TopicPiece& rows, const TopicRowContext& context) {
    TopicRowFields fields(context);
    std::vector<bool> matches;
    for (const TopicRow& row : rows.rows) {
        fields.setRow(rows, row);
        matches.push_back(filter.matches(fields));
    }
    return matches;
}

// Returns the number of filters that matched some rows, but not all.
int compareFilters(std::uint32_t seed, const TopicRowContext& context) {
    constexpr int kFilters = 120;
    RandomRecords random(seed);
    TopicRowBuilder builder(*context.registry, {.decodedAs = context.decodedAs,
                                                .nameOf = context.nameOf,
                                                .topic = context.topic,
                                                .payloads = context.payloads});
    for (ByteBuffer& batch : random.batches(!context.decodedAs.empty())) {
        testing::addBatch(builder, 0, std::move(batch));
    }
    const SharedTopicPiece rows = builder.take();
    RandomFilters filters(random, *rows, context);
    int selective = 0;
    for (int i = 0; i < kFilters; ++i) {
        const std::string text = filters.filter();
        const auto filter = parseRowFilter(text, context);
        if (!filter) {
            continue;
        }
        SCOPED_TRACE(fmt::format("seed {}: {}", seed, text));
        const auto expected = plainMatches(Filter::parse(text, topicRowVocabulary()).value(), *rows, context);
        EXPECT_EQ(searchedMatches(*filter, *rows, context), expected);
        EXPECT_EQ(storedMatches(*filter, *rows, context), expected);
        const auto count = std::ranges::count(expected, true);
        selective += count > 0 && count < std::ssize(expected) ? 1 : 0;
    }
    return selective;
}

// With --gtest_repeat and --gtest_shuffle, each round has other seeds.
void expectEquivalence(const TopicRowContext& context, std::uint32_t seeds) {
    constexpr int kMinSelectiveOfSeed = 30;
    const auto round = GTEST_FLAG_GET(shuffle) ? ::testing::UnitTest::GetInstance()->random_seed() : 0;
    int selective = 0;
    for (std::uint32_t seed = 0; seed < seeds && !::testing::Test::HasFailure(); ++seed) {
        selective += compareFilters((static_cast<std::uint32_t>(round) * seeds) + seed, context);
    }
    EXPECT_GT(selective, kMinSelectiveOfSeed * static_cast<int>(seeds));
}

TopicRowContext randomTopicContext(bool hasSchemas, PayloadChoices choices = {}) {
    std::vector<SchemaSource> sources;
    if (hasSchemas) {
        sources.emplace_back(&RandomRecords::schemaOf);
    }
    TopicRowContext context{&SchemaRegistry::embedded(), "orders", ""};
    context.payloads = std::make_shared<const PayloadSettings>(
        PayloadSettings{std::make_shared<SchemaStore>(std::move(sources), Limits()), std::move(choices)});
    return context;
}

TEST(FilterEquivalence, RecordsOfEveryFormat) {
    expectEquivalence(randomTopicContext(true), 8);
}

TEST(FilterEquivalence, RecordsWithoutTheirSchemas) {
    expectEquivalence(randomTopicContext(false), 3);
}

TEST(FilterEquivalence, RecordsWithAChosenFormat) {
    expectEquivalence(randomTopicContext(true, {PayloadChoice{PayloadFormat::Int64}, {PayloadFormat::Json}}), 2);
}

TEST(FilterEquivalence, RecordsOfConsumerOffsets) {
    TopicRowContext context{&SchemaRegistry::embedded(), "__consumer_offsets", "__consumer_offsets"};
    context.nameOf = [](const Uuid& id) { return id.isZero() ? std::nullopt : std::optional<std::string>("named"); };
    expectEquivalence(context, 4);
}

TEST(FilterEquivalence, ASideThatIsRuledOutIsNeverDecoded) {
    const TopicRowContext context = randomTopicContext(true);
    PayloadDecoder decoder(context.payloads, context.topic, {});
    RandomRecords random(1);
    RecordReader reader;
    Payload payload;
    std::map<PayloadFormat, int> decoded;
    const auto decodeBatch = [&](const ByteBuffer& bytes) {
        BatchEntry entry;
        BatchIterator(bytes).next(entry);
        for (reader.open(entry); reader.next();) {
            if (decoder.decode(reader.record(), RecordSide::Value, payload, false)) {
                EXPECT_TRUE(decoder.mayDecode(reader.record(), RecordSide::Value));
                decoded[payload.format] += payload.diagnostics.empty() ? 1 : 0;
            }
        }
    };
    for (int round = 0; round < 20; ++round) {
        std::ranges::for_each(random.batches(false), decodeBatch);
    }
    for (const auto format :
         {PayloadFormat::Avro, PayloadFormat::Protobuf, PayloadFormat::Json, PayloadFormat::MirrorMaker}) {
        EXPECT_GT(decoded[format], 0) << payloadFormatName(format);
    }
}

}  // namespace
}  // namespace brokerscope

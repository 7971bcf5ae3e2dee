// history_maker KIND FILE MEGABYTES: a history of requests, for scripts/bench.sh history. KIND is `metadata` (all
// topics of a cluster, again and again), `mixed` (large responses of seven APIs, no two alike) or `small`.
#include "core/codec/byte_writer.h"
#include "core/exchange/recording/exchange_history.h"
#include "core/schema/overlays/field_meaning.h"

#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <map>
#include <random>

using namespace brokerscope;

namespace {

using ArraySizes = std::map<std::string, std::uint32_t>;  // by the field's name; other arrays are empty

struct RequestKind {
    std::int16_t apiKey;
    std::int16_t version;  // a flexible one
    ArraySizes request;
    ArraySizes response;
};

// Writes a message with generated values. The same element number gives the same name and id in both messages.
class MessageMaker {
public:
    MessageMaker(ByteWriter& out, const ArraySizes& sizes, std::uint32_t seed)
        : m_out(out), m_sizes(sizes), m_seed(seed), m_random(seed) {}

    void putStruct(const StructLayout& layout, std::uint32_t element) {
        for (const FieldLayout& field : layout.fields) {
            if (!field.isArray) {
                putValue(field, element);
                continue;
            }
            const auto size = m_sizes.find(field.spec->jsonName);
            const std::uint32_t count = size != m_sizes.end() ? size->second : 0;
            m_out.putVarint(count + 1);
            for (std::uint32_t i = 0; i < count; ++i) {
                putValue(field, i);
            }
        }
        m_out.putVarint(0);
    }

private:
    void putValue(const FieldLayout& field, std::uint32_t element) {
        const FieldMeaning* meaning = field.spec->meaning;
        if (field.type == FieldType::Struct) {
            putStruct(*field.structure, element);
        } else if (field.type == FieldType::String) {
            const std::string text = fmt::format("dept-{}.{}.{}-{}", m_seed, element % 23, "stream", element);
            m_out.putVarint(static_cast<std::uint32_t>(text.size()) + 1);
            m_out.putBytes(asBytes(text));
        } else if (field.type == FieldType::Uuid) {
            m_out.putFixed(m_seed + 1, sizeof(std::uint64_t));
            m_out.putFixed(element * 0x9e3779b97f4a7c15ULL, sizeof(std::uint64_t));
        } else if (fixedSize(field.type) == 0) {
            m_out.putVarint(1);
        } else if (field.type == FieldType::Int16 || field.type == FieldType::Bool) {
            m_out.putFixed(0, fixedSize(field.type));  // no error code, and no secret
        } else {
            const bool isPartition = meaning != nullptr && meaning->entity == "partition";
            m_out.putFixed(isPartition ? element : m_random() % 6, fixedSize(field.type));
        }
    }

    ByteWriter& m_out;
    const ArraySizes& m_sizes;
    std::uint32_t m_seed;
    std::minstd_rand m_random;
};

std::shared_ptr<const ByteBuffer> frameOf(const RequestKind& kind, bool isRequest, std::uint32_t seed) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    ByteWriter out;
    out.putFixed(0, sizeof(std::int32_t));
    if (isRequest) {
        out.putFixed(static_cast<std::uint64_t>(kind.apiKey), sizeof(std::int16_t));
        out.putFixed(static_cast<std::uint64_t>(kind.version), sizeof(std::int16_t));
    }
    out.putFixed(1, sizeof(std::int32_t));  // the correlation id
    if (isRequest) {
        out.putFixed(0, sizeof(std::int16_t));  // an empty client id
    }
    out.putVarint(0);
    const auto layout =
        isRequest ? registry.request(kind.apiKey, kind.version) : registry.response(kind.apiKey, kind.version);
    MessageMaker(out, isRequest ? kind.request : kind.response, seed).putStruct(*layout.value()->root, 0);
    out.patchInt32(0, static_cast<std::int32_t>(out.position() - sizeof(std::int32_t)));
    return std::make_shared<const ByteBuffer>(out.finish());
}

// The requests about a cluster with so many topics. Metadata comes first.
std::vector<RequestKind> requestKinds(std::uint32_t topics, std::uint32_t partitions) {
    const ArraySizes some{{"topics", topics / 10 + 1}, {"partitions", partitions}, {"partitionIndexes", partitions}};
    const auto with = [&some](ArraySizes more) {
        more.insert(some.begin(), some.end());
        return more;
    };
    const ArraySizes metadata{
        {"brokers", 3}, {"topics", topics}, {"partitions", partitions}, {"replicaNodes", 3}, {"isrNodes", 3}};
    return {{3, 12, {}, metadata},
            {32, 4, {{"resources", topics / 10 + 1}}, {{"results", topics / 10 + 1}, {"configs", 33}}},
            {16, 4, {}, {{"groups", topics}}},
            {35, 4, {}, {{"results", 1}, {"topics", topics}, {"partitions", partitions}}},
            {15, 5, {{"groups", topics / 10 + 1}}, {{"groups", topics / 10 + 1}, {"members", partitions}}},
            {9, 8, {{"groups", 1}}, with({{"groups", 1}})},
            {2, 7, some, some}};
}

RequestKind nextKind(std::string_view history, std::uint32_t number) {
    if (history == "metadata") {
        return requestKinds(5000, 1).front();
    }
    const auto kinds =
        history == "mixed" ? requestKinds(1000 + number * 37 % 5000, 1 + number % 5) : requestKinds(3, 2);
    return kinds[number % kinds.size()];
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        return 2;
    }
    const std::string_view kind = argv[1];
    const std::uint64_t bytes = std::strtoull(argv[3], nullptr, 10) * 1'000'000;
    std::filesystem::remove(argv[2]);
    HistoryOptions options;
    options.run.keepsSecrets = true;
    const auto history = std::move(ExchangeHistory::open(argv[2], SchemaRegistry::embedded(), options).value());
    for (std::uint32_t number = 0; number < options.limits.count && history->status().bytes < bytes; ++number) {
        const RequestKind request = nextKind(kind, number);
        const std::uint32_t seed = kind == "metadata" ? 0 : number;
        Exchange exchange;
        exchange.broker = {"broker-1", 9092};
        exchange.apiKey = request.apiKey;
        exchange.apiVersion = request.version;
        exchange.correlationId = 1;
        exchange.request = frameOf(request, true, seed);
        exchange.response = frameOf(request, false, seed);
        if (!history->add(exchange)) {
            return 1;
        }
    }
    return 0;
}

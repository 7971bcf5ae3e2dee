// Identification rates and time: identify_bench FILE…, captures (*.pcap*) or conformance vectors (*.zst).
#include "core/base/hex.h"
#include "core/capture/capture_reader.h"
#include "core/capture/identify/hints.h"
#include "core/capture/identify/identification.h"
#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/document/record_sets.h"
#include "core/records/batch_header.h"
#include "tests/bench/seeded_mistakes.h"
#include "tests/conformance/vector_file.h"

#include <bit>
#include <chrono>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <random>

namespace {

using namespace brokerscope;

struct Rate {
    int count = 0;
    int top1 = 0;
    int top3 = 0;
    int unmarked = 0;  // wrong first readings that are not marked as a guess
    double maxMs = 0;

    void add(std::ptrdiff_t rank, double ms = 0) {
        ++count;
        top1 += rank < 1 ? 1 : 0;
        top3 += rank < 3 ? 1 : 0;
        maxMs = std::max(maxMs, ms);
    }
};

constexpr int kAnyVersion = -1;

// A candidate is right if it has the name and its versions include the true one.
void measure(Rate& rate, const ByteBuffer& bytes, const std::string& name, int version) {
    const auto start = std::chrono::steady_clock::now();
    const Identification found = identify({SchemaRegistry::embedded()}, {{Notation::Binary, bytes}});
    rate.maxMs = std::max(rate.maxMs,
                          std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
    const auto right = std::ranges::find_if(found.candidates, [&](const Candidate& one) {
        return one.name == name && (version == kAnyVersion || (one.minVersion <= version && version <= one.version));
    });
    const auto rank = right == found.candidates.end() ? INT32_MAX : right - found.candidates.begin();
    rate.add(rank);
    rate.unmarked += rank > 0 && !found.candidates.empty() && !found.candidates.front().isGuess ? 1 : 0;
}

ByteBuffer firstBytes(ByteView bytes, std::size_t count) {
    return {bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(std::min(count, bytes.size()))};
}

// What is left of a cut message seldom shows its version, so the name counts.
void measureDamagedRecords(std::map<std::string, Rate>& rates, const std::shared_ptr<const ValueTree>& frame,
                           std::mt19937_64& random) {
    constexpr std::size_t kKeptOfBatch = 64;
    const NodeRef body = NodeRef::root(frame).child(2);
    bool isFirst = true;
    forEachRecordSet(body, [&](const NodeRef& field, const NodeRef&) {
        const ByteView set = field.content();
        if (set.size() <= kKeptOfBatch || !std::exchange(isFirst, false)) {
            return;
        }
        const auto end = static_cast<std::size_t>(set.data() - frame->bytes->data()) + kKeptOfBatch;
        measure(rates["damaged: a body that is cut in its first batch"],
                firstBytes(ByteView(*frame->bytes).subspan(body.span().offset), end - body.span().offset),
                frame->layouts.back()->spec->name, kAnyVersion);
        ByteBuffer batch = firstBytes(set, kKeptOfBatch);
        ByteWriter::storeFixed(batch.data(), random() >> (24 + random() % 40), sizeof(std::int64_t));
        measure(rates["damaged: a cut batch with a random offset"], batch, "RecordSet", kAnyVersion);
        const SignedVarint length = readVarlong(set.subspan(BatchHeader::kSize));
        if (BatchHeader::read(set).compression() == CompressionType::None && set[BatchHeader::kMagicAt] == 2) {
            measure(rates["damaged: a lone record"],
                    firstBytes(set.subspan(BatchHeader::kSize), length.size + static_cast<std::size_t>(length.value)),
                    "Record", kAnyVersion);
        }
    });
}

void measureDamagedResponse(std::map<std::string, Rate>& rates, ByteBuffer frame, const ApiInfo& api, int version,
                            std::mt19937_64& random) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const std::string name = api.name + "Response";
    ByteWriter::storeFixed(&frame[kFrameSizeBytes], random() % INT32_MAX, sizeof(std::int32_t));
    measure(rates["random correlation id: whole"], frame, name, version);
    measure(rates["random correlation id: cut to two thirds"], firstBytes(frame, frame.size() * 2 / 3), name,
            kAnyVersion);
    measure(rates["random correlation id: without its last byte"], firstBytes(frame, frame.size() - 1), name,
            kAnyVersion);
    const auto whole = std::make_shared<const ByteBuffer>(frame);
    frame.push_back(0);
    fitFrameSize(frame);
    measure(rates["random correlation id: with a surplus byte"], frame, name, kAnyVersion);
    for (const int asked : {version - 1, version + 1, static_cast<int>(api.response.max)}) {
        const auto layout = registry.response(api.key, asked);
        const auto tree = layout ? decodeResponseFrame(registry, api.key, asked, whole) : nullptr;
        if (tree != nullptr && tree->hasErrors()) {
            const EncodingRepairs hints = findHints({registry}, tree, *layout);
            const auto right = std::ranges::find(hints, "otherVersion", &EncodingRepair::kind);
            rates["hints: a response of another version"].add(right == hints.end() ? INT32_MAX : right - hints.begin());
        }
    }
}

void measureDamagedRequest(std::map<std::string, Rate>& rates, const std::shared_ptr<const ValueTree>& frame,
                           std::mt19937_64& random) {
    const auto& layout = frame->layouts.back();
    for (const auto& [kind, mistakes] : possibleMistakes(frame)) {
        if (random() % 4 == 0) {
            measure(rates["damaged: a request with one mistake"],
                    withMistake(*frame->bytes, mistakes[random() % mistakes.size()]), layout->spec->name,
                    layout->version);
        }
    }
    const ByteView tagged = ByteView(*frame->bytes).subspan(NodeRef::root(frame).child(2).span().offset - 1);
    const auto tree = decodeMessage(layout, std::make_shared<const ByteBuffer>(tagged.begin(), tagged.end()));
    if (layout->root->flexible && tree->hasErrors()) {
        const EncodingRepairs hints = findHints({SchemaRegistry::embedded()}, tree);
        const auto right = std::ranges::find(hints, "headerTags", &EncodingRepair::kind);
        rates["hints: a body after the header's tags"].add(right == hints.end() ? INT32_MAX : right - hints.begin());
    }
}

// One mistake of each kind that the message allows. A hint is right if it has that kind and that byte, and it is as
// good if it restores the original bytes. A mistake that leaves a valid message is not counted.
void measureMistakes(std::map<std::string, Rate>& rates, const Exchange& exchange, bool isRequest,
                     std::mt19937_64& random) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto decode = [&](const std::shared_ptr<const ByteBuffer>& bytes) {
        return isRequest ? decodeRequestFrame(registry, bytes)
                         : decodeResponseFrame(registry, exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(0),
                                               bytes);
    };
    const auto valid = decode(isRequest ? exchange.request : exchange.response);
    if (!valid->diagnostics.empty()) {
        return;
    }
    rates["valid messages without a hint"].add(findHints({registry}, valid).empty() ? 0 : INT32_MAX);
    for (const auto& ofKind : possibleMistakes(valid)) {
        const ByteSplice& mistake = ofKind.second[random() % ofKind.second.size()];
        const auto wrong = decode(std::make_shared<const ByteBuffer>(withMistake(*valid->bytes, mistake)));
        if (!wrong->hasErrors() && wrong->unread == 0) {
            continue;
        }
        const auto start = std::chrono::steady_clock::now();
        const EncodingRepairs repairs = findHints({registry}, wrong, valid->layouts.back());
        const std::chrono::duration<double, std::milli> time = std::chrono::steady_clock::now() - start;
        const auto rankOf = [&](bool takesSameBytes) {
            const auto right = std::ranges::find_if(repairs, [&](const EncodingRepair& one) {
                // A version without the omitted field, or with the added one, describes the same bytes.
                const bool isSame =
                    one.repaired != nullptr && (*one.repaired->bytes == *valid->bytes || one.kind == "otherVersion");
                return (one.kind == ofKind.first && one.span.offset == mistake.offset) || (takesSameBytes && isSame);
            });
            return right == repairs.end() ? INT32_MAX : right - repairs.begin();
        };
        rates["mistakes, by kind and byte"].add(rankOf(false), time.count());
        rates["mistakes, or the same bytes, or a version with that layout"].add(rankOf(true), time.count());
        rates[fmt::format("mistakes: {}", ofKind.first)].add(rankOf(false), time.count());
    }
}

void measureCapture(std::map<std::string, Rate>& rates, const std::string& path, std::mt19937_64& random) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    std::ifstream file(path, std::ios::binary);
    CaptureReader reader(registry);
    reader.feed(asBytes(std::string(std::istreambuf_iterator<char>(file), {})));
    reader.finish();
    for (const CapturedExchange& captured : reader.take().exchanges) {
        const Exchange& exchange = captured.exchange;
        const ApiInfo* api = registry.api(exchange.apiKey.value_or(-1));
        const int version = exchange.apiVersion.value_or(0);
        if (api == nullptr || exchange.malformed || exchange.request == nullptr) {
            continue;
        }
        measure(rates["captured requests"], *exchange.request, api->name + "Request", version);
        measureMistakes(rates, exchange, true, random);
        const auto request = requestTree(registry, exchange, {}, {});
        measureDamagedRequest(rates, request, random);
        measureDamagedRecords(rates, request, random);
        if (exchange.response != nullptr && !exchange.failure) {
            measureMistakes(rates, exchange, false, random);
            const bool isFallback = std::ranges::any_of(
                exchange.notes, [](const Diagnostic& note) { return note.id == MessageId::ApiVersionsFallback; });
            measure(rates[exchange.response->size() > 32 ? "captured responses over 32 bytes"
                                                         : "captured responses up to 32 bytes"],
                    *exchange.response, api->name + "Response", isFallback ? 0 : version);
            measureDamagedRecords(rates, responseTree(registry, exchange, {}, {}), random);
            if (exchange.response->size() > 32 && !isFallback) {
                measureDamagedResponse(rates, *exchange.response, *api, version, random);
            }
        }
    }
}

void measureVectors(std::map<std::string, Rate>& rates, const std::string& path) {
    testing::forEachLine(path, [&rates](std::string_view line) {
        const auto vector = nlohmann::json::parse(line);
        const std::string name = vector.at("name");
        const ByteBuffer bytes = fromHex(vector.at("hex").get<std::string>()).value();
        if ((name.ends_with("Request") || name.ends_with("Response")) && bytes.size() > 32 && bytes.size() <= 4096) {
            measure(rates["vector bodies of 33 to 4096 bytes"], bytes, name, vector.at("version"));
        }
    });
}

// Fields as an Avro or Protobuf serializer writes them.
void putPayloadFields(ByteWriter& out, std::mt19937_64& random, bool hasTags) {
    static constexpr std::array<std::string_view, 8> kWords{"",
                                                            "EUR",
                                                            "paid",
                                                            "kettle",
                                                            "order-1234",
                                                            "ann@example.org",
                                                            "ring twice, then wait",
                                                            "3f2b8c1e-9d4a-4f6b-8a2c-7e5d1b0c9f3a"};
    for (std::uint32_t field = 1, count = 2 + random() % 7; field <= count; ++field) {
        const auto kind = random() % 8;
        const std::string_view word = kWords.at(random() % kWords.size());
        if (hasTags) {
            out.putVarint(field << 3 | (kind < 3 ? 2 : kind == 3 ? 1 : 0));
        }
        if (kind < 3) {
            out.putVarint(static_cast<std::uint32_t>(word.size() * (hasTags ? 1 : 2)));
            out.putBytes(asBytes(word));
        } else if (kind == 3) {
            out.putBytes(std::bit_cast<std::array<std::uint8_t, 8>>(static_cast<double>(random() % 10'000) /
                                                                    (random() % 2 == 0 ? 4 : 100)));
        } else {
            out.putZigzag(static_cast<std::int64_t>(kind == 4 ? 1'700'000'000'000 + random() % 100'000'000'000
                                                              : random() % (kind == 5   ? 100'000
                                                                            : kind == 6 ? 50
                                                                                        : 2)));
        }
    }
}

// A guess is false if it calls them a Kafka message.
void measureFalseGuesses(std::uint64_t seed) {
    constexpr int kCount = 1000;
    std::mt19937_64 random(seed);
    for (const std::string_view kind :
         {"framed Avro", "bare Avro", "framed Protobuf", "bare Protobuf", "random bytes"}) {
        int wrong = 0;
        for (int i = 0; i < kCount; ++i) {
            ByteWriter out;
            if (kind.starts_with("framed")) {
                out.putByte(0);
                out.putFixed(1 + random() % (i % 2 == 0 ? 20 : 5000) + (i % 5 == 0 ? 100'000 : 0), 4);
            }
            if (kind == "framed Protobuf") {
                out.putByte(0);
            }
            for (auto size = kind == "random bytes" ? 4 + random() % 100 : 0; size > 0; --size) {
                out.putByte(static_cast<std::uint8_t>(random()));
            }
            if (kind != "random bytes") {
                putPayloadFields(out, random, kind.ends_with("Protobuf"));
            }
            const Identification found = identify({SchemaRegistry::embedded()}, {{Notation::Binary, out.finish()}});
            if (!found.candidates.empty() && found.candidates.front().framing != Framing::Payload) {
                ++wrong;
                fmt::print(stderr, "{}: {} as {}\n", kind, toHex(found.reading().bytes),
                           found.candidates.front().description());
            }
        }
        fmt::print("{}: {}, false guesses {:.1f} %\n", kind, kCount, 100.0 * wrong / kCount);
    }
}

}  // namespace

int main(int argc, char** argv) {
    const std::uint64_t seed = std::random_device()();
    std::mt19937_64 random(seed);
    std::map<std::string, Rate> rates;
    for (const std::string& path : std::vector<std::string>(argv + 1, argv + argc)) {
        path.ends_with(".zst") ? measureVectors(rates, path) : measureCapture(rates, path, random);
    }
    for (const auto& [name, rate] : rates) {
        fmt::print("{}: {}, top-1 {:.1f} %, top-3 {:.1f} %, {} wrong and no guess, slowest {:.0f} ms\n", name,
                   rate.count, 100.0 * rate.top1 / rate.count, 100.0 * rate.top3 / rate.count, rate.unmarked,
                   rate.maxMs);
    }

    fmt::print("generated with seed {}:\n", seed);
    measureFalseGuesses(seed);
    return 0;
}

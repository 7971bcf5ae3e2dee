#include "core/payloads/message_selection.h"

#include "core/payloads/formats/protobuf_walker.h"
#include "core/payloads/schema_store.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope {

namespace {

struct MessageReading {
    const ProtobufMessage* message = nullptr;
    std::size_t bodyAt = 0;
    std::vector<std::int64_t> indexes = {};
    bool isAssumed = false;  // nothing names it, and the schema has others
};

// Empty: the bytes are none.
std::vector<std::int64_t> readMessageIndexes(PayloadWalk& reader) {
    constexpr std::int64_t kMaxIndexes = 32;
    std::int64_t count = 0;
    if (!reader.readZigzag(count) || count < 0 || count > kMaxIndexes) {
        return {};
    }
    std::vector<std::int64_t> indexes(static_cast<std::size_t>(std::max<std::int64_t>(count, 1)));
    for (std::int64_t& index : indexes) {
        if (count > 0 && (!reader.readZigzag(index) || index < 0)) {
            return {};
        }
    }
    return indexes;
}

std::string readMessageName(PayloadWalk& reader) {
    std::array<std::uint64_t, 3> numbers{};  // length, tag, length
    ByteView name;
    const bool isRead =
        std::ranges::all_of(numbers, [&reader](std::uint64_t& each) { return reader.readVarint(each); }) &&
        numbers[1] == 0x0a && numbers[0] == numbers[2] + (numbers[2] < 0x80 ? 2 : 3) &&
        reader.readBytes(numbers[2], name);
    return isRead ? std::string(asText(name)) : std::string();
}

// Apicurio names a nested message without the messages around it.
const ProtobufMessage* messageNamed(const ProtobufSchema* schema, const std::string& name) {
    const ProtobufMessage* found = schema != nullptr ? schema->message(name) : nullptr;
    if (schema == nullptr || found != nullptr) {
        return found;
    }
    std::vector<std::string> names = schema->messageNames();
    std::erase_if(names, [&name](const std::string& each) { return !each.ends_with('.' + name); });
    return names.size() == 1 ? schema->message(names.front()) : nullptr;
}

const ProtobufMessage* messageAt(const ProtobufSchema* schema, const std::vector<std::int64_t>& indexes,
                                 MapEntries counted = MapEntries::Declared) {
    return schema != nullptr ? schema->message(indexes, counted) : nullptr;
}

// Apicurio 3 writes the name in front of the body too.
MessageReading apicurioHeaderReading(Payload& payload, const ProtobufSchema* schema) {
    const std::string inHeader(asText(payload.framing.inHeader));
    const std::string inBody = readMessageName(payload.walk);
    if (!inBody.empty() && (inHeader.empty() ? messageNamed(schema, inBody) != nullptr : inBody == inHeader)) {
        return {messageNamed(schema, inBody), payload.walk.at};
    }
    if (!inHeader.empty()) {
        return {messageNamed(schema, inHeader)};
    }
    return {.message = messageAt(schema, {0}), .isAssumed = messageAt(schema, {1}) != nullptr};
}

void addIndexedReadings(std::vector<MessageReading>& readings, const ProtobufSchema* schema,
                        const std::vector<std::int64_t>& indexes, std::size_t bodyAt) {
    const ProtobufMessage* declared = messageAt(schema, indexes);
    const ProtobufMessage* first = declared != nullptr ? declared : messageAt(schema, indexes, MapEntries::None);
    readings.push_back({first, bodyAt, indexes});
    if (const ProtobufMessage* second = messageAt(schema, indexes, MapEntries::All); second != first) {
        readings.push_back({second, bodyAt, indexes});
    }
}

// Those with a null message name one that the schema lacks.
std::vector<MessageReading> messageReadings(Payload& payload, const ProtobufSchema* schema) {
    using Kind = PayloadFraming::Kind;
    const PayloadFraming& framing = payload.framing;
    PayloadWalk& reader = payload.walk;
    const ByteView bytes = reader.bytes;
    if (framing.kind == Kind::None) {
        return {{messageAt(schema, {0})}};
    }
    reader.start(bytes, payload.bodyAt, {});
    if (framing.kind == Kind::ApicurioHeader) {
        return {apicurioHeaderReading(payload, schema)};
    }
    if (std::uint64_t index = 0; framing.kind == Kind::Glue) {
        const auto names = schema != nullptr ? schema->messageNames(true) : std::vector<std::string>();
        return {{reader.readVarint(index) && index < names.size() ? messageNamed(schema, names[index]) : nullptr,
                 reader.at,
                 {static_cast<std::int64_t>(index)}}};
    }
    std::vector<MessageReading> readings;
    if (const std::string name = framing.isHeader() ? "" : readMessageName(reader); !name.empty()) {
        readings.push_back({messageNamed(schema, name), reader.at});
    }
    reader.start(framing.isHeader() ? framing.inHeader : bytes, payload.bodyAt, {});
    if (const auto indexes = readMessageIndexes(reader); !indexes.empty()) {
        addIndexedReadings(readings, schema, indexes, framing.isHeader() ? 0 : reader.at);
    }
    // No tag is below 8, so up to three indexes are never the start of a message.
    if (readings.empty() || (!framing.isHeader() && bytes[payload.bodyAt] >= 8)) {
        readings.push_back({messageAt(schema, {0}), payload.bodyAt});
    }
    return readings;
}

}  // namespace

void walkFramedProtobuf(Payload& payload, const ProtobufMessage* chosen, const Limits& limits) {
    PayloadWalk& walk = payload.walk;
    const ByteView bytes = walk.bytes;
    const auto readings = messageReadings(payload, payload.schema != nullptr ? &payload.schema->protobuf : nullptr);
    // Returns how badly it fits.
    const auto read = [&](const MessageReading& reading) {
        const ProtobufMessage* message = chosen != nullptr ? chosen : reading.message;
        payload.typeName = message != nullptr ? ProtobufSchema::nameOf(*message) : "";
        walk.start(bytes, reading.bodyAt, limits);
        if (message == nullptr && payload.schema != nullptr) {
            walk.fail(reading.indexes.empty()
                          ? "the schema lacks the message that is named"
                          : fmt::format("the schema has no message at index {}", fmt::join(reading.indexes, ", ")),
                      reading.bodyAt);
            return 4;
        }
        return !walkProtobuf(walk, message) ? 3 : walk.warning ? 2 : walk.unknownFields > 0 ? 1 : 0;
    };
    std::vector<int> misfits(readings.size());
    if (readings.size() > 1) {
        std::ranges::transform(readings, misfits.begin(), read);
    }
    const auto best = std::ranges::min_element(misfits);
    const MessageReading& reading = readings[static_cast<std::size_t>(best - misfits.begin())];
    read(reading);
    payload.isGuess =
        payload.isGuess || (chosen == nullptr && (reading.isAssumed || std::ranges::count(misfits, *best) > 1));
    payload.bodyAt = reading.bodyAt;
    payload.messageIndexes = reading.indexes;
}

}  // namespace brokerscope

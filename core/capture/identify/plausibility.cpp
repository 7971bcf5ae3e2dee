#include "core/capture/identify/plausibility.h"

#include "core/records/batch_crc.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays.h"
#include "core/value/node_ref.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace brokerscope {
namespace {

// The numbers in this file are bits, about -log2 of how often real traffic has such a value.
constexpr double kByteBits = 8;
constexpr double kErrorBits = 24;
constexpr double kWarningBits = 12;
constexpr std::size_t kMaxCostedChildren = 256;

double magnitudeCost(std::int64_t value) {
    const double bits = std::log2(static_cast<double>(value) + 1);
    return 1 + bits + std::log2(bits + 1);
}

double plainIntegerCost(std::int64_t value, double width) {
    if (value == 0 || value == -1) {
        return value == 0 ? 1.5 : 2.5;
    }
    if (value == -2 || value == INT32_MIN || value == INT32_MAX || value == INT64_MAX) {
        return 6;
    }
    if (value < 0) {
        return width + 6;
    }
    // A number that ends in zero bytes is usually a small one, read at the wrong position.
    return magnitudeCost(value) + (value % 65536 == 0 ? 10 : value % 256 == 0 ? 3 : 0);
}

double integerCost(const SchemaRegistry& registry, const FieldLayout& field, std::int64_t value) {
    constexpr std::int64_t kYear2010 = 1'262'304'000'000;
    constexpr std::int64_t kYear2045 = 2'366'841'600'000;
    const double width = kByteBits * fixedSize(field.type);
    const FieldMeaning* meaning = Overlays::meaning(field.spec);
    const std::string& name = field.spec->jsonName;
    if (field.type == FieldType::Bool) {
        return value == 0 || value == 1 ? 1 : 18;
    }
    if (meaning != nullptr && meaning->isErrorCode) {
        return value == 0 ? 0.3 : registry.errorCode(static_cast<int>(value)) != nullptr ? 8 : 28;
    }
    if (meaning != nullptr && meaning->enumeration != nullptr && !meaning->enumeration->open) {
        return meaning->enumeration->find(value) != nullptr ? 1.5 : width + 10;
    }
    if (name == "throttleTimeMs") {
        constexpr std::int64_t kMaxUsualThrottleMs = 3'600'000;
        const double rarity = value > kMaxUsualThrottleMs ? kErrorBits : 8;
        return value == 0 ? 0.1 : rarity + plainIntegerCost(value, width);
    }
    if (name == "port") {
        if (value < -1 || value > UINT16_MAX) {
            return 2 * kErrorBits + width;
        }
        return value >= 80 ? 11 : value == -1 ? 4 : 10 + plainIntegerCost(value, width);
    }
    if (meaning != nullptr && meaning->time == FieldMeaning::TimeKind::Time && value > 0) {
        return value >= kYear2010 && value < kYear2045 ? 34 : 8 + plainIntegerCost(value, width);
    }
    return plainIntegerCost(value, width);
}

double stringCost(const NodeRef& node) {
    const ByteView text = node.content();
    const FieldSpec& spec = *node.field()->spec;
    const FieldMeaning* meaning = Overlays::meaning(&spec);
    const bool isName = spec.jsonName == "host" || (meaning != nullptr && !meaning->entity.empty());
    if (node.isNull() || text.empty()) {
        return node.isNull() ? 1 : isName ? 9 : 3;
    }
    double cost = magnitudeCost(static_cast<std::int64_t>(text.size())) + (spec.jsonName == "errorMessage" ? 6 : 0);
    for (const std::uint8_t byte : text) {
        cost += byte < ' ' || byte == 0x7f ? 16 : byte > 0x7f ? 11 : byte == ' ' && isName ? 9 : 5.5;
    }
    return cost;
}

double recordsCost(ByteView bytes) {
    BatchIterator batches(bytes);
    BatchEntry first;
    if (!batches.next(first)) {
        return 1;
    }
    const auto crc = checkCrc(first);
    return crc && crc->isGood() ? rawCost(bytes) / 2 : rawCost(bytes) + (first.magic == 2 ? 4 : kErrorBits);
}

double nodeCost(const SchemaRegistry& registry, const NodeRef& node);

double childrenCost(const SchemaRegistry& registry, const NodeRef& node) {
    const std::size_t count = node.childCount();
    const std::size_t costed = std::min(count, kMaxCostedChildren);
    double cost = 0;
    for (std::size_t i = 0; i < costed; ++i) {
        cost += nodeCost(registry, node.child(i));
    }
    return costed == 0 ? 0 : cost * static_cast<double>(count) / static_cast<double>(costed);
}

double nodeCost(const SchemaRegistry& registry, const NodeRef& node) {
    const Node stored = node.node();
    if (node.isUnread()) {
        return kByteBits * stored.size;
    }
    switch (stored.kind) {
        case NodeKind::Size:
            return 0;
        case NodeKind::Scalar:
            return stored.field->type == FieldType::Float64 ? 32 : integerCost(registry, *stored.field, stored.integer);
        case NodeKind::Uuid:
            // A random id has hardly a zero byte; other values that are read as one have many.
            return std::ranges::count(node.content(), 0) >= 15
                       ? 4
                       : 100 + 6 * static_cast<double>(std::ranges::count(node.content(), 0));
        case NodeKind::String:
            return stringCost(node);
        case NodeKind::Bytes:
            return 2 + rawCost(node.content());
        case NodeKind::Records:
            return recordsCost(node.content());
        case NodeKind::Array:
            return (node.childCount() == 0 ? 3 : magnitudeCost(static_cast<std::int64_t>(node.childCount())) - 2) +
                   childrenCost(registry, node);
        case NodeKind::Tags:
            return 3 * static_cast<double>(node.childCount()) + childrenCost(registry, node);
        case NodeKind::UnknownTag:
            return kErrorBits + kByteBits * stored.size;
        case NodeKind::Gap:
            return rawCost(node.tree().view(stored));
        default:
            return childrenCost(registry, node);
    }
}

}  // namespace

double rawCost(ByteView bytes) {
    const auto zeros = static_cast<double>(std::ranges::count(bytes, 0));
    return 2.5 * zeros + 7.5 * (static_cast<double>(bytes.size()) - zeros);
}

double treeCost(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree) {
    double cost = nodeCost(registry, NodeRef::root(tree));
    for (const NodeDiagnostic& entry : tree->diagnostics) {
        const Severity severity = entry.diagnostic.severity;
        cost += severity == Severity::Error ? kErrorBits : severity == Severity::Warning ? kWarningBits : 1;
    }
    return cost;
}

double definitionCost(const SchemaRegistry& registry, const MessageSpec& spec) {
    using namespace api_key;
    static constexpr std::array kEveryday{kProduce,      kFetch,       kListOffsets,     kMetadata,
                                          kOffsetCommit, kOffsetFetch, kJoinGroup,       kHeartbeat,
                                          kSyncGroup,    kApiVersions, kFindCoordinator, kConsumerGroupHeartbeat};
    const bool isApi = spec.type == MessageType::Request || spec.type == MessageType::Response;
    const ApiInfo* api = isApi && spec.apiKey ? registry.api(*spec.apiKey) : nullptr;
    if (api == nullptr) {
        return spec.name.starts_with("ConsumerProtocol") || spec.name.starts_with("OffsetCommit") ? 3 : 7;
    }
    return std::ranges::find(kEveryday, api->key) != kEveryday.end() ? 3 : api->clusterAction ? 11 : 8;
}

}  // namespace brokerscope

#include "core/storage/files/properties_text.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/properties.h"
#include "core/base/strings/uuid.h"
#include "core/storage/files/single_entry.h"
#include "core/storage/files/text_lines.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <span>
#include <unordered_set>

namespace brokerscope {
namespace {

enum class Shape : std::uint8_t { Number, Uuid, Text };

struct KeyRule {
    std::string_view key;
    Shape shape;
    bool isRequired;
};
constexpr std::array kMetaKeys{
    KeyRule{"version", Shape::Number, true},     KeyRule{"cluster.id", Shape::Text, false},
    KeyRule{"node.id", Shape::Number, false},    KeyRule{"broker.id", Shape::Number, false},
    KeyRule{"directory.id", Shape::Uuid, false},
};
constexpr std::array kPartitionKeys{
    KeyRule{"version", Shape::Number, true},
    KeyRule{"topic_id", Shape::Uuid, true},
};

class PropertiesReader {
public:
    PropertiesReader(SingleEntry& out, std::span<const KeyRule> rules, std::size_t size)
        : m_out(out), m_rules(rules), m_entry(out.entry(size)) {}

    void finish() {
        for (const KeyRule& rule : m_rules) {
            if (rule.isRequired && !has(rule.key)) {
                m_entry.remark(Severity::Error, MessageId::EntryMissing, {std::string(rule.key), ""},
                               std::string(rule.key));
            }
        }
    }

    void add(const TextLine& line, const Property& property) {
        const std::string& key = property.key;
        const std::string& value = property.value;
        if (has(key)) {
            m_out.remark(line.fault(property.keyColumn, fmt::format("duplicate key {}; the last value is used", key),
                                    Severity::Warning));
        }
        const auto rule = std::find_if(m_rules.begin(), m_rules.end(), [&](const KeyRule& r) { return r.key == key; });
        const Shape shape = rule == m_rules.end() ? Shape::Text : rule->shape;
        EntryValue kept = value;
        if (const auto number = parseInteger<std::int64_t>(value); shape == Shape::Number && number) {
            kept = *number;
        } else if (shape == Shape::Number) {
            m_out.remark(line.fault(property.valueColumn, fmt::format("{} \"{}\" is not a number", key, value)));
        } else if (shape == Shape::Uuid && !Uuid::fromString(value)) {
            m_out.remark(line.fault(property.valueColumn, fmt::format("{} \"{}\" is not a valid id", key, value)));
        }
        const std::string_view name = m_out.keep(key);
        m_keys.insert(name);
        m_entry.fields.push_back({name, std::move(kept)});
    }

private:
    bool has(std::string_view key) const { return m_keys.contains(key); }

    SingleEntry& m_out;
    std::span<const KeyRule> m_rules;
    LogFileEntry& m_entry;
    std::unordered_set<std::string_view> m_keys;
};

}  // namespace

std::unique_ptr<EntryReader> readPropertiesText(LogFileKind kind, std::string_view text, const Limits& limits) {
    auto out = std::make_unique<SingleEntry>(limits);
    const bool isPartition = kind == LogFileKind::PartitionMetadata;
    PropertiesReader reader(
        *out, isPartition ? std::span<const KeyRule>(kPartitionKeys) : std::span<const KeyRule>(kMetaKeys),
        text.size());
    std::uint64_t count = 0;
    for (const Property& property : parseProperties(text, PropertySyntax::JavaUntrimmed, limits.nodes)) {
        const std::string_view rest = text.substr(property.position);
        if (++count <= limits.nodes) {
            reader.add({property.line, property.position, rest.substr(0, rest.find_first_of("\r\n"))}, property);
        } else {
            out->remark({Severity::Error,
                         MessageId::LimitExceeded,
                         {"nodes", std::to_string(count), std::to_string(limits.nodes)},
                         {BufferId::Main, property.position, rest.size()},
                         {}});
        }
    }
    reader.finish();
    return out;
}

}  // namespace brokerscope

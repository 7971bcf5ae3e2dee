#include "core/payloads/formats/protobuf_json.h"

#include "core/base/strings/parse_integer.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/formats/logical_text.h"
#include "core/payloads/formats/protobuf_scalars.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>
#include <map>

namespace brokerscope {

namespace {

class ProtobufJson {
public:
    using Nodes = std::vector<std::uint32_t>;

    ProtobufJson(std::string& out, const PayloadWalk& walk, bool withDefaults)
        : m_out(out), m_walk(walk), m_withDefaults(withDefaults) {}

    void node(std::uint32_t index) {
        if (m_walk.nodes[index].kind != PayloadKind::Array) {
            value({index});
            return;
        }
        Nodes elements;
        collect(index, elements);
        list(fieldOf(index), elements);
    }

private:
    using Field = google::protobuf::FieldDescriptor;
    using Members = std::map<std::int32_t, Nodes>;  // occurrences by field number

    const Field* fieldOf(std::uint32_t index) const { return static_cast<const Field*>(m_walk.nodes[index].field); }

    void separate() { m_out += m_out.back() == '{' || m_out.back() == '[' ? "" : ","; }

    void key(std::string_view name) {
        separate();
        appendJsonString(m_out, name);
        m_out += ':';
    }

    // The children, with the elements in place of an array.
    void collect(std::uint32_t parent, Nodes& found) const {
        for (std::uint32_t i = parent + 1; i < m_walk.nodes[parent].end; i = m_walk.nodes[i].end) {
            if (m_walk.nodes[i].kind == PayloadKind::Array) {
                collect(i, found);
            } else if (m_walk.nodes[i].kind != PayloadKind::Gap) {
                found.push_back(i);
            }
        }
    }

    Members membersOf(const Nodes& occurrences) const {
        Nodes children;
        for (const std::uint32_t parent : occurrences) {
            collect(parent, children);
        }
        Members members;
        for (const std::uint32_t child : children) {
            const Field* field = fieldOf(child);
            const auto* oneof = field != nullptr ? field->containing_oneof() : nullptr;
            for (int i = 0; oneof != nullptr && i < oneof->field_count(); ++i) {
                if (oneof->field(i) != field) {
                    members.erase(oneof->field(i)->number());
                }
            }
            if (field != nullptr || m_walk.nodes[occurrences.back()].message == nullptr) {
                members[m_walk.nodes[child].number].push_back(child);
            }
        }
        return members;
    }

    static std::string zeroOf(const Field& field) {
        // By FieldDescriptor::CppType, from 1.
        static constexpr std::array kZeros{"0", "\"0\"", "0", "\"0\"", "0.0", "0.0", "false", "null", "\"\"", "{}"};
        const auto* symbols = field.enum_type();
        return symbols != nullptr && symbols->full_name() != "google.protobuf.NullValue"
                   ? fmt::format("\"{}\"", symbols->value(0)->name())
                   : kZeros.at(static_cast<std::size_t>(field.cpp_type()) - 1);
    }

    std::string textOf(const Nodes& occurrences) const {
        return occurrences.empty() ? "" : unquotedJson(m_walk.json(m_walk.nodes[occurrences.back()]));
    }

    void value(const Nodes& occurrences) {
        const PayloadNode& last = m_walk.nodes[occurrences.back()];
        last.kind == PayloadKind::Object
            ? message(static_cast<const ProtobufMessage*>(last.message), membersOf(occurrences))
            : m_walk.appendJson(m_out, occurrences.back());
    }

    void valueOrZero(const Field& field, const Nodes& occurrences) {
        if (occurrences.empty()) {
            m_out += zeroOf(field);
        } else {
            value(occurrences);
        }
    }

    void list(const Field* field, const Nodes& elements) {
        if (field == nullptr || !field->is_map()) {
            m_out += '[';
            for (const std::uint32_t element : elements) {
                separate();
                value({element});
            }
            m_out += ']';
            return;
        }
        std::map<std::string, Nodes> entries;
        for (const std::uint32_t element : elements) {
            Members entry = membersOf({element});
            entries[entry[1].empty() ? unquotedJson(zeroOf(*field->message_type()->map_key())) : textOf(entry[1])] =
                entry[2];
        }
        m_out += '{';
        for (const auto& [name, occurrences] : entries) {
            key(name);
            valueOrZero(*field->message_type()->map_value(), occurrences);
        }
        m_out += '}';
    }

    void fields(const Members& members) {
        for (const auto& [number, occurrences] : members) {
            const Field* field = fieldOf(occurrences.back());
            const PayloadNode& last = m_walk.nodes[occurrences.back()];
            const bool isList = field != nullptr ? field->is_repeated() : occurrences.size() > 1;
            if (m_withDefaults || isList || field == nullptr || field->has_presence() ||
                m_walk.json(last) != zeroOf(*field)) {
                key(last.name);
                isList ? list(field, occurrences) : value(occurrences);
            }
        }
    }

    void message(const ProtobufMessage* type, const Members& members) {
        if (!hasOwnJsonForm(type) || !wellKnown(*type, members)) {
            m_out += '{';
            fields(members);
            for (int i = 0;
                 m_withDefaults && type != nullptr && i < type->field_count() && m_out.size() < kBrokerFrameBytes;
                 ++i) {
                if (const Field& field = *type->field(i);
                    !field.has_presence() && !field.is_repeated() && !members.contains(field.number())) {
                    key(field.name());
                    m_out += zeroOf(field);
                }
            }
            m_out += '}';
        }
    }

    // False: the value has no such form, and nothing is written.
    bool wellKnown(const ProtobufMessage& type, Members members) {
        switch (type.well_known_type()) {
            case ProtobufMessage::WELLKNOWNTYPE_TIMESTAMP:
            case ProtobufMessage::WELLKNOWNTYPE_DURATION:
                return time(type.well_known_type() == ProtobufMessage::WELLKNOWNTYPE_DURATION, numberOf(members[1]),
                            numberOf(members[2]));
            case ProtobufMessage::WELLKNOWNTYPE_FIELDMASK:
                fieldMask(members[1]);
                return true;
            case ProtobufMessage::WELLKNOWNTYPE_ANY:
                return any(members[1], members[2]);
            case ProtobufMessage::WELLKNOWNTYPE_STRUCT:
            case ProtobufMessage::WELLKNOWNTYPE_LISTVALUE:
                list(type.field(0), members[1]);
                return true;
            default:  // Value and the wrappers
                valueOrZero(*type.field(0), members.empty() ? Nodes() : members.begin()->second);
                return true;
        }
    }

    std::int64_t numberOf(const Nodes& occurrences) const {
        return leadingInteger<std::int64_t>(textOf(occurrences)).value_or(0);
    }

    bool time(bool isDuration, std::int64_t seconds, std::int64_t nanos) {
        constexpr std::int64_t kMaxNanos = 999'999'999;
        if (nanos > (isDuration && seconds < 0 ? 0 : kMaxNanos) ||
            nanos < (isDuration && seconds <= 0 ? -kMaxNanos : 0)) {
            return false;
        }
        std::string text = isDuration ? fmt::format("{}{}", seconds == 0 && nanos < 0 ? "-" : "", seconds) : "";
        if (!isDuration && !appendTimestamp(text, seconds, 0)) {
            return false;
        }
        const std::size_t length = nanos == 0 ? 0 : nanos % 1'000'000 == 0 ? 4 : nanos % 1000 == 0 ? 7 : 10;
        appendJsonString(m_out,
                         text + fmt::format(".{:09}", std::abs(nanos)).substr(0, length) + (isDuration ? 's' : 'Z'));
        return true;
    }

    void fieldMask(const Nodes& paths) {
        std::string text;
        for (const std::uint32_t path : paths) {
            text += text.empty() ? "" : ",";
            for (const char letter : textOf({path})) {
                if (text.ends_with('_') && letter >= 'a' && letter <= 'z') {
                    text.back() = static_cast<char>(letter - 'a' + 'A');
                } else {
                    text += letter;
                }
            }
        }
        appendJsonString(m_out, text);
    }

    bool any(const Nodes& url, const Nodes& content) {
        if (url.empty()) {
            return false;
        }
        m_out += "{\"@type\":";
        value(url);
        const auto* type =
            content.empty() ? nullptr : static_cast<const ProtobufMessage*>(m_walk.nodes[content.back()].message);
        if (type != nullptr && !hasOwnJsonForm(type)) {
            fields(membersOf({content.back()}));
        } else if (!content.empty()) {
            key("value");
            value({content.back()});
        }
        m_out += '}';
        return true;
    }

    std::string& m_out;
    const PayloadWalk& m_walk;
    bool m_withDefaults;
};

}  // namespace

void appendProtobufJson(std::string& out, const PayloadWalk& walk, std::uint32_t node, bool withDefaults) {
    ProtobufJson(out, walk, withDefaults).node(node);
}

void appendUnknownFields(std::string& out, const PayloadWalk& walk) {
    out += '[';
    for (std::uint32_t parent = 0; parent < walk.nodes.size(); ++parent) {
        for (std::uint32_t i = parent + 1; walk.nodes[parent].message != nullptr && i < walk.nodes[parent].end;
             i = walk.nodes[i].end) {
            if (const PayloadNode& node = walk.nodes[i]; node.field == nullptr && node.kind != PayloadKind::Gap) {
                out += fmt::format(R"({}{{"message":"{:.200}","number":{},"offset":{},"size":{},"value":)",
                                   out.back() == '[' ? "" : ",", walk.nodes[parent].type, node.number, node.offset,
                                   node.size);
                appendProtobufJson(out, walk, i);
                out += '}';
            }
        }
    }
    out += ']';
}

}  // namespace brokerscope

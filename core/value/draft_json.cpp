#include "core/value/draft_json.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"
#include "core/base/strings/utf8.h"
#include "core/value/indented_json.h"
#include "core/value/json_object.h"
#include "core/value/json_reader_overrides.h"
#include "core/value/json_text.h"
#include "core/value/json_values.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

class DraftWriter {
public:
    explicit DraftWriter(const RecordsJsonWriter& writeRecords) : m_writeRecords(writeRecords) {}

    void root(const ValueDraft& draft) {
        JsonObject object(m_out);
        members(object, draft.root);
        if (!draft.trailing.empty()) {
            object.add("_trailing", toHex(draft.trailing));
        }
    }

    DraftJson take(int indent) {
        return {indent < 0 ? std::move(m_out) : indentedJson(m_out, indent), std::move(m_lost)};
    }

private:
    void members(JsonObject& object, const DraftStruct& structure) {
        for (const FieldSpec& field : structure.spec->fields) {
            const DraftValue& given = structure.fields[field.index];
            if (!std::holds_alternative<std::monostate>(given)) {
                const std::size_t size = enter(field.jsonName);
                object.addKey(field.jsonName);
                value(field, given);
                m_path.resize(size);
            }
        }
        unknownTags(object, structure);
        overrides(object, structure);
    }

    void value(const FieldSpec& field, const DraftValue& given) {
        std::visit([&](const auto& one) { write(field, one); }, given);
    }

    void write(const FieldSpec&, std::monostate) { m_out += "null"; }
    void write(const FieldSpec&, DraftNull) { m_out += "null"; }
    void write(const FieldSpec& field, std::int64_t number) {
        // A bool may be any byte.
        const bool isFlag = field.type == FieldType::Bool && (number == 0 || number == 1);
        appendJsonInteger(m_out, isFlag ? FieldType::Bool : FieldType::Int64, number);
    }
    void write(const FieldSpec&, double number) { appendJsonNumber(m_out, number); }
    void write(const FieldSpec&, const DraftText& text) {
        if (firstInvalidUtf8(asBytes(text.bytes))) {
            m_lost.push_back(m_path);
        }
        appendJsonString(m_out, text.bytes);
    }
    void write(const FieldSpec& field, const ByteBuffer& bytes) {
        const auto list = field.type == FieldType::Records && m_writeRecords ? m_writeRecords(bytes) : std::nullopt;
        if (list) {
            m_out += *list;
        } else {
            appendJsonString(m_out, toBase64(bytes));
        }
    }
    void write(const FieldSpec&, const Uuid& id) { appendJsonString(m_out, id.toString()); }
    void write(const FieldSpec& field, const std::unique_ptr<DraftArray>& array) {
        JsonArray list(m_out);
        for (std::size_t i = 0; i < array->elements.size(); ++i) {
            const std::size_t size = m_path.size();
            m_path += fmt::format("[{}]", i);
            list.next();
            value(field, array->elements[i]);
            m_path.resize(size);
        }
    }
    void write(const FieldSpec&, const std::unique_ptr<DraftStruct>& structure) {
        JsonObject object(m_out);
        members(object, *structure);
    }

    void unknownTags(JsonObject& object, const DraftStruct& structure) {
        if (structure.unknownTags.empty()) {
            return;
        }
        object.addKey("_unknownTags");
        JsonArray list(m_out);
        for (const DraftTag& tag : structure.unknownTags) {
            list.next();
            appendJsonUnknownTag(m_out, tag.tag, tag.bytes);
        }
    }

    void overrides(JsonObject& object, const DraftStruct& structure) {
        if (structure.overrides.empty()) {
            return;
        }
        object.addKey("_overrides");
        JsonObject byName(m_out);
        for (const auto& [index, told] : structure.overrides) {
            byName.addKey(index == DraftStruct::kTagSection ? kTagSectionName
                                                            : std::string_view(structure.spec->fields[index].jsonName));
            overridden(told);
        }
    }

    void overridden(const FieldOverride& told) {
        JsonObject object(m_out);
        if (told.bytes) {
            object.add("hex", toHex(*told.bytes));
        }
        if (told.length) {
            object.add("length", std::int64_t{*told.length});
        }
        if (told.count) {
            object.add("count", std::int64_t{*told.count});
        }
        if (told.write) {
            object.add("write", true);
        }
    }

    std::size_t enter(const std::string& name) {
        const std::size_t size = m_path.size();
        m_path += (m_path.empty() ? "" : ".") + name;
        return size;
    }

    std::string m_out;
    const RecordsJsonWriter& m_writeRecords;
    std::string m_path;
    std::vector<std::string> m_lost;
};

}  // namespace

DraftJson draftToJson(const ValueDraft& draft, int indent, const RecordsJsonWriter& writeRecords) {
    DraftWriter writer(writeRecords);
    writer.root(draft);
    return writer.take(indent);
}

}  // namespace brokerscope

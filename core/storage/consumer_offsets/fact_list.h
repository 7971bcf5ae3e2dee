#pragma once

#include "core/storage/state/state_object.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"
#include "core/value/json_values.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope {

// Writes a fact's value.
class FactJson {
public:
    void number(std::int64_t value) { appendJsonInteger(m_out, FieldType::Int64, value); }
    void real(double value) { appendJsonNumber(m_out, value); }
    void flag(bool value) { m_out += value ? "true" : "false"; }
    void text(std::string_view value) { appendJsonString(m_out, value); }
    void textOrNull(const std::optional<std::string>& value) { value ? text(*value) : null(); }
    void null() { m_out += "null"; }
    void base64(ByteView bytes) { appendJsonBlob(m_out, NodeKind::Bytes, bytes); }

    // Only within object().
    FactJson& key(std::string_view name) {
        m_object->addKey(name);
        return *this;
    }
    template <class Write>
    void object(Write write) {
        JsonObject inner(m_out);
        JsonObject* const outer = std::exchange(m_object, &inner);
        write();
        m_object = outer;
    }
    // `write(element)` for each.
    template <class Elements, class Write>
    void array(const Elements& elements, Write write) {
        JsonArray list(m_out);
        for (const auto& element : elements) {
            list.next();
            write(element);
        }
    }
    template <class Numbers>
    void numbers(const Numbers& values) {
        array(values, [this](std::int64_t value) { number(value); });
    }

    std::string take() { return std::move(m_out); }

private:
    std::string m_out;
    JsonObject* m_object = nullptr;
};

// Collects the facts of one object.
class FactList {
public:
    // `write(json)` writes the value. Gives the fact.
    template <class Write>
    StateFact& add(FactPath path, const RecordPlace& from, Write write) {
        FactJson json;
        write(json);
        return m_facts.emplace_back(StateFact{std::move(path), json.take(), from, false});
    }
    void number(FactPath path, const RecordPlace& from, std::int64_t value) {
        add(std::move(path), from, [value](FactJson& json) { json.number(value); });
    }
    void text(FactPath path, const RecordPlace& from, std::string_view value) {
        add(std::move(path), from, [value](FactJson& json) { json.text(value); });
    }
    void flag(FactPath path, const RecordPlace& from, bool value) {
        add(std::move(path), from, [value](FactJson& json) { json.flag(value); });
    }
    std::vector<StateFact> take() { return std::move(m_facts); }

private:
    std::vector<StateFact> m_facts;
};

// The name of a number by the overlays' list `enumeration` ("transactionStatus"); "unknown (9)" where it has none.
std::string labelOf(std::string_view enumeration, std::int64_t number);

}  // namespace brokerscope

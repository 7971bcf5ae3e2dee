#include "core/requests/files/request_headers.h"

#include "core/base/hex.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/nearest_name.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/requests/assertions/expectation_parser.h"
#include "core/requests/files/header_draft.h"
#include "core/requests/files/variable_text.h"
#include "core/schema/message_name.h"
#include "core/value/draft/draft_nulls.h"
#include "core/value/filter/filter_syntax.h"
#include "core/value/json_edits/text_place.h"
#include "core/value/json_reader.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <regex>

namespace brokerscope {

using KeyReader = Result<void> (RequestHeaders::*)(const std::string& value);

// The keys, in the order of the documentation. Those of the second pass need to know the API, or the header's version.
struct RequestKeyTable {
    struct Row {
        std::string_view key;
        KeyReader read;
        bool repeats;
        bool isSecondPass;
    };
    static constexpr std::array kRows{Row{"name", &RequestHeaders::readName, false, false},
                                      Row{"api", &RequestHeaders::readApi, false, false},
                                      Row{"version", &RequestHeaders::readVersion, false, false},
                                      Row{"target", &RequestHeaders::readTarget, false, false},
                                      Row{"client-id", &RequestHeaders::readClientId, false, false},
                                      Row{"raw", &RequestHeaders::readRaw, false, false},
                                      Row{"expect", &RequestHeaders::readExpectation, true, true},
                                      Row{"set", &RequestHeaders::readVariable, true, true},
                                      Row{"retry", &RequestHeaders::readRetry, false, true},
                                      Row{"on-failure", &RequestHeaders::readOnFailure, false, false},
                                      Row{"when", &RequestHeaders::readWhen, false, false},
                                      Row{"cleanup", &RequestHeaders::readCleanup, false, false},
                                      Row{"background", &RequestHeaders::readBackground, false, false},
                                      Row{"await", &RequestHeaders::readAwait, false, false},
                                      Row{"connection", &RequestHeaders::readConnection, false, false},
                                      Row{"pieces", &RequestHeaders::readPieces, false, false},
                                      Row{"negotiation", &RequestHeaders::readNegotiation, false, false},
                                      Row{"header.version", &RequestHeaders::readHeaderVersion, false, false}};
};

namespace {

constexpr std::string_view kHeaderFieldKeys = "header.";
constexpr std::size_t kApiKeyEnd = 6;   // of a frame: size prefix, API key
constexpr std::size_t kVersionEnd = 8;  // and version

// Position of the last word of that name that stands free and in no quotes; npos: none.
std::size_t lastWord(std::string_view text, std::string_view word) {
    std::size_t found = std::string_view::npos;
    char quote = '\0';
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (quote != '\0' || c == '"' || c == '\'') {
            quote = quote == '\0' ? c : quote == c ? '\0' : quote;
            continue;
        }
        const bool isFree = (at == 0 || isFilterSpace(text[at - 1])) && at + word.size() < text.size() &&
                            isFilterSpace(text[at + word.size()]);
        found = isFree && text.substr(at, word.size()) == word ? at : found;
    }
    return found;
}

Result<void> checkChoice(const std::string& key, const std::string& value, const std::string& one,
                         const std::string& other) {
    if (value != one && value != other) {
        return failure(MessageId::InvalidValue, {key, value, one + " or " + other});
    }
    return {};
}

Result<void> checkRequestName(const std::string& key, const std::string& value) {
    if (!isVariableName(value)) {
        return failure(MessageId::InvalidValue, {key, value, "a name such as second-join"});
    }
    return {};
}

// Also one with a misspelled path or a variable. Prose that only mentions a field is none.
bool looksLikeCondition(std::string_view text) {
    static const std::regex kCondition(
        R"(^(some +|while +|until +)?([^ =!]+ *[=!]=|(response|request|header|records|latency|failure)[^ =<>~]* *[=<>~]|)"
        R"((response|request|header|records)[.\[][^ ]+ +(in|count|exists|absent)\b|records +count\b|)"
        R"((failure|records) +(exists|absent)$|failure +in +[A-Z_]+(,|$)))");
    constexpr std::size_t kMaxInspected = 300;  // std::regex recurses for each character
    return std::regex_search(std::string(text.substr(0, kMaxInspected)), kCondition);
}

bool isTextField(const FieldSpec& field) {
    return field.type == FieldType::String || field.type == FieldType::Uuid;
}

}  // namespace

const std::vector<std::string>& requestKeys() {
    static const std::vector<std::string> keys = [] {
        std::vector<std::string> all;
        all.reserve(RequestKeyTable::kRows.size() + 1);
        for (const RequestKeyTable::Row& row : RequestKeyTable::kRows) {
            all.emplace_back(row.key);
        }
        all.emplace_back(kHeaderFieldKeys);
        return all;
    }();
    return keys;
}

void RequestHeaders::read() {
    m_lines = m_file.headers();
    for (const bool isSecondPass : {false, true}) {
        for (const HeaderLine& line : m_lines) {
            readLine(line, isSecondPass);
        }
        if (!isSecondPass) {
            checkTogether();
            makeConditions();
        }
    }
    makeHeader();
}

const HeaderLine* RequestHeaders::line(std::string_view key) const {
    const auto found = std::find_if(m_lines.begin(), m_lines.end(),
                                    [&](const HeaderLine& each) { return equalIgnoringCase(each.key, key); });
    return found != m_lines.end() ? &*found : nullptr;
}

void RequestHeaders::remark(std::size_t at, std::size_t size, const Error& error) {
    m_plan.remarks.push_back(
        {Severity::Error, error.id, error.arguments, ByteSpan{BufferId::Main, at, size}, error.path});
}

void RequestHeaders::readLine(const HeaderLine& line, bool isSecondPass) {
    const auto row =
        std::find_if(RequestKeyTable::kRows.begin(), RequestKeyTable::kRows.end(),
                     [&](const RequestKeyTable::Row& each) { return equalIgnoringCase(each.key, line.key); });
    const bool isKnown = row != RequestKeyTable::kRows.end();
    const bool isHeaderField = asciiLowered(line.key.substr(0, kHeaderFieldKeys.size())) == kHeaderFieldKeys;
    if ((!isKnown || row->isSecondPass) != isSecondPass) {
        return;
    }
    if (!isKnown && !isHeaderField) {
        noteUnknownKey(line);
        return;
    }
    std::string key = isKnown ? std::string(row->key) : std::string(line.key);
    const bool isRepeated = !m_seen.insert(key).second;
    if (isRepeated && !(isKnown && row->repeats)) {
        remark(line.keyAt, line.key.size(), {MessageId::Other, {fmt::format("duplicate key \"{}\"", key)}, {}, {}});
        return;
    }
    const auto expanded = expandText(line.value, lookUpIn(m_scope));
    if (!expanded) {
        const Error error = movedBy(expanded.error(), line.valueAt, line.value.size());
        remark(static_cast<std::size_t>(error.where->offset), static_cast<std::size_t>(error.where->length), error);
        return;
    }
    if (!expanded->pending.empty()) {
        m_plan.pending = expanded->pending;
        return;
    }
    const Result<void> done = isKnown ? (this->*row->read)(expanded->text)
                                      : readHeaderField(key.substr(kHeaderFieldKeys.size()), expanded->text);
    if (!done) {
        // Where variables were put in, places within the value are not those of the file.
        const bool isAsWritten = done.error().where && expanded->text == line.value;
        const std::size_t offset = isAsWritten ? static_cast<std::size_t>(done.error().where->offset) : 0;
        const std::size_t size = isAsWritten ? static_cast<std::size_t>(done.error().where->length) : line.value.size();
        remark(line.valueAt + offset, size, done.error());
    }
}

void RequestHeaders::noteUnknownKey(const HeaderLine& line) {
    if (looksLikeCondition(line.value)) {
        const std::string message =
            fmt::format(R"(the condition under the unknown key "{}" would not be checked; use "expect")", line.key);
        m_plan.remarks.push_back({Severity::Warning,
                                  MessageId::Other,
                                  {message},
                                  ByteSpan{BufferId::Main, line.keyAt, line.key.size()},
                                  {}});
        return;
    }
    const std::string nearest = nearestName(line.key, requestKeys());
    // Without these, another request would be sent, or to another broker.
    const bool isDecisive = (nearest == "target" || nearest == "version") && line.key.size() <= nearest.size() + 1;
    m_plan.remarks.push_back(
        {isDecisive ? Severity::Warning : Severity::Note,
         MessageId::Other,
         {fmt::format("unknown key \"{}\" has no effect{}", line.key, nearest.empty() ? "" : "; nearest: " + nearest)},
         ByteSpan{BufferId::Main, line.keyAt, line.key.size()},
         {}});
}

void RequestHeaders::checkTogether() {
    const HeaderLine* raw = line("raw");
    if (raw == nullptr && line("api") == nullptr) {
        remark(0, 0, {MessageId::Other, {"no request specified: set \"api\" or \"raw\""}, {}, {}});
    }
    refuseBeside("raw", {"api", "version", "client-id", kHeaderFieldKeys});
    refuseBeside("background", {"expect", "set", "retry", "await"});
    refuseBeside("await",
                 {"raw", "retry", "target", "connection", "pieces", "negotiation", "client-id", kHeaderFieldKeys});
}

void RequestHeaders::refuseBeside(std::string_view key, std::initializer_list<std::string_view> others) {
    if (line(key) == nullptr) {
        return;
    }
    for (const HeaderLine& other : m_lines) {
        const std::string name = asciiLowered(other.key);
        if (std::ranges::count(others, name.starts_with(kHeaderFieldKeys) ? kHeaderFieldKeys : name) > 0) {
            remark(other.keyAt, other.key.size(),
                   {MessageId::Other, {fmt::format("\"{}\" cannot be combined with \"{}\"", key, name)}, {}, {}});
        }
    }
}

void RequestHeaders::makeConditions() {
    m_conditions.registry = m_context.registry;
    const auto spec = [&](const std::string& name) -> std::shared_ptr<const MessageSpec> {
        const auto found = m_context.registry->spec(name, m_context.choice);
        return found ? *found : nullptr;
    };
    m_conditions.header = spec("RequestHeader");
    if (m_plan.apiKey && m_context.registry->api(*m_plan.apiKey) != nullptr) {
        m_conditions.request = spec(m_plan.apiName + "Request");
        m_conditions.response = spec(m_plan.apiName + "Response");
    }
    const HeaderLine* version = line("version");
    if (version == nullptr || !m_plan.apiKey || !m_plan.version || m_plan.raw || m_context.takesUnknownVersions) {
        return;
    }
    const auto layout = m_context.registry->request(*m_plan.apiKey, *m_plan.version, m_context.choice);
    if (!layout) {
        remark(version->valueAt, version->value.size(), layout.error());
        return;
    }
    // The definition of that version knows its fields best.
    m_conditions.request = (*layout)->spec;
    const auto response = m_context.registry->response(*m_plan.apiKey, *m_plan.version, m_context.choice);
    m_conditions.response = response ? (*response)->spec : m_conditions.response;
}

// As the chosen release calls it.
std::string RequestHeaders::apiNameOf(std::int16_t key) const {
    constexpr std::string_view kSuffix = "Request";
    const auto definition = definitionNamed(*m_context.registry, m_context.choice, std::to_string(key));
    return definition && definition->ends_with(kSuffix) ? definition->substr(0, definition->size() - kSuffix.size())
                                                        : fmt::format("API {}", key);
}

Result<void> RequestHeaders::readName(const std::string& value) {
    m_plan.name = value;
    return {};
}

Result<void> RequestHeaders::readApi(const std::string& value) {
    const auto key = requestNamed(*m_context.registry, m_context.choice, value, "api");
    if (!key) {
        return std::unexpected(key.error());
    }
    m_plan.apiKey = *key;
    m_plan.apiName = apiNameOf(*key);
    return {};
}

Result<void> RequestHeaders::readVersion(const std::string& value) {
    if (equalIgnoringCase(value, "highest")) {
        return {};
    }
    m_plan.version = parseInteger<std::int16_t>(value);
    if (!m_plan.version) {
        return failure(MessageId::InvalidValue, {"version", value, "a version or \"highest\""});
    }
    return {};
}

Result<void> RequestHeaders::readHeaderVersion(const std::string& value) {
    const auto version = parseInteger<std::int16_t>(value);
    if (!version) {
        return failure(MessageId::InvalidValue, {"header.version", value, "a version"});
    }
    return requestHeaderSpec(m_context, version).transform([&](const auto&) { m_plan.headerVersion = version; });
}

Result<void> RequestHeaders::readTarget(const std::string& value) {
    m_plan.target = value;
    const auto wrong = m_context.checkTarget ? m_context.checkTarget(value) : std::nullopt;
    return wrong ? std::unexpected(*wrong) : Result<void>();
}

Result<void> RequestHeaders::readClientId(const std::string& value) {
    return readHeaderField("clientId", value);
}

Result<void> RequestHeaders::readRaw(const std::string& value) {
    auto bytes = fromHex(value);
    if (!bytes) {
        return std::unexpected(bytes.error());
    }
    if (bytes->empty()) {
        return failure(MessageId::Other, {"\"raw\" has no bytes to send"});
    }
    const auto number = [&](std::size_t end) {
        return static_cast<std::int16_t>((*bytes)[end - 2] << 8 | (*bytes)[end - 1]);
    };
    if (bytes->size() >= kVersionEnd) {
        m_plan.version = number(kVersionEnd);
    }
    if (bytes->size() >= kApiKeyEnd) {
        m_plan.apiKey = number(kApiKeyEnd);
        m_plan.apiName = apiNameOf(*m_plan.apiKey);
    }
    m_plan.raw = std::move(*bytes);
    return {};
}

Result<void> RequestHeaders::readPieces(const std::string& value) {
    return WritePace::parse(value, "pieces").transform([this](const WritePace& pace) { m_plan.delivery.pace = pace; });
}

Result<void> RequestHeaders::readNegotiation(const std::string& value) {
    return checkChoice("negotiation", value, "yes", "no").transform([&] {
        m_plan.delivery.skipsApiVersions = value == "no";
    });
}

Result<void> RequestHeaders::readExpectation(const std::string& value) {
    auto expectation = Expectation::parse(value, m_conditions);
    if (!expectation) {
        return std::unexpected(std::move(expectation.error()));
    }
    m_plan.expectations.push_back(std::move(*expectation));
    return {};
}

Result<void> RequestHeaders::readVariable(const std::string& value) {
    const std::size_t equals = value.find('=');
    const std::string name(trimmed(std::string_view(value).substr(0, equals)));
    if (equals == std::string::npos || !isVariableName(name)) {
        return expectedAt(value, 0, "NAME = PATH, such as member = response.memberId");
    }
    const std::size_t pathAt = std::min(value.find_first_not_of(" \t", equals + 1), value.size());
    const std::string text(trimmed(std::string_view(value).substr(pathAt)));
    auto path = FilterPath::parse(text);
    if (!path || path->scope == PathScope::Message) {
        return expectedAt(value, pathAt, "a path starting with response., request. or header.");
    }
    if (const auto known = checkedField(*path, m_conditions); !known) {
        return std::unexpected(movedBy(known.error(), pathAt, text.size()));
    }
    m_plan.variables.push_back({name, std::move(*path)});
    return {};
}

Result<std::int64_t> RequestHeaders::duration(const std::string& text) const {
    const FilterLiteral literal = FilterLiteral::make(text, false);
    const bool isTime = literal.number && literal.unit == FilterLiteral::Unit::Duration;
    if (!isTime || *literal.number < 1 || *literal.number > static_cast<double>(RetryRule::kLongestMs)) {
        return failure(MessageId::InvalidValue, {"retry", text, "a duration such as 500ms or 30s, up to one day"});
    }
    return static_cast<std::int64_t>(*literal.number);
}

Result<void> RequestHeaders::readRetry(const std::string& value) {
    constexpr std::string_view kWhile = "while";
    const std::size_t forAt = lastWord(value, "for");
    const bool isUntil = value.starts_with("until ");  // as long as "while"
    if (!(isUntil || value.starts_with("while ")) || forAt == std::string::npos) {
        return expectedAt(value, 0,
                          isUntil ? "until CONDITION for TIME [every TIME]" : "while CONDITION for TIME [every TIME]");
    }
    const std::size_t everyAt = lastWord(value, "every");
    const std::size_t timesEnd = everyAt != std::string::npos && everyAt > forAt ? everyAt : value.size();
    auto condition =
        Expectation::parse(std::string_view(value).substr(kWhile.size(), forAt - kWhile.size()), m_conditions);
    if (!condition) {
        return std::unexpected(movedBy(condition.error(), kWhile.size(), forAt - kWhile.size()));
    }
    const auto forMs = duration(std::string(trimmed(std::string_view(value).substr(forAt + 3, timesEnd - forAt - 3))));
    if (!forMs) {
        return std::unexpected(forMs.error());
    }
    RetryRule rule{std::move(*condition), *forMs};
    rule.isUntil = isUntil;
    if (timesEnd < value.size()) {
        const auto everyMs = duration(std::string(trimmed(std::string_view(value).substr(everyAt + 5))));
        if (!everyMs) {
            return std::unexpected(everyMs.error());
        }
        rule.everyMs = *everyMs;
    }
    m_plan.retry = std::move(rule);
    return {};
}

Result<void> RequestHeaders::readOnFailure(const std::string& value) {
    return checkChoice("on-failure", value, "stop", "continue").transform([&] {
        m_plan.stopsOnFailure = value == "stop";
    });
}

Result<void> RequestHeaders::readWhen(const std::string& value) {
    constexpr std::string_view kEquals = " == ";  // with blanks, because base64 may end with "=="
    const std::size_t at = value.rfind(kEquals);
    if (at == std::string::npos || !line("when")->value.starts_with("{{")) {
        return failure(MessageId::InvalidValue, {"when", value, "of the form {{variable}} == VALUE"});
    }
    const std::string actual(trimmed(value.substr(0, at)));
    const std::string wanted(trimmed(value.substr(at + kEquals.size())));
    const auto code = parseInteger<std::int16_t>(actual);
    const ErrorCodeInfo* error = code ? m_context.registry->errorCode(*code) : nullptr;
    if (wanted != actual && wanted != '"' + actual + '"' && (error == nullptr || wanted != error->name)) {
        // Not the value, which may be a secret.
        m_plan.skipReason = fmt::format("\"when: {}\" does not hold", line("when")->value);
    }
    return {};
}

Result<void> RequestHeaders::readCleanup(const std::string& value) {
    return checkChoice("cleanup", value, "yes", "no").transform([&] { m_plan.isCleanup = value == "yes"; });
}

Result<void> RequestHeaders::readConnection(const std::string& value) {
    return checkChoice("connection", value, "shared", "own").transform([&] {
        m_plan.hasOwnConnection = value == "own";
    });
}

Result<void> RequestHeaders::readBackground(const std::string& value) {
    m_plan.background = value;
    return checkRequestName("background", value);
}

Result<void> RequestHeaders::readAwait(const std::string& value) {
    m_plan.awaited = value;
    return checkRequestName("await", value);
}

// A text is what it says; of others, and of null, the value is JSON.
Result<void> RequestHeaders::readHeaderField(const std::string& name, const std::string& value) {
    const auto spec = requestHeaderSpec(m_context, m_plan.headerVersion);
    const FieldSpec* field = spec ? (*spec)->root.find(name) : nullptr;
    std::string member;
    appendJsonString(member, name);
    member += ':';
    if (field != nullptr && isTextField(*field) && value != "null") {
        appendJsonString(member, value);
    } else {
        if (const auto json = CommentedJson::parse(value, m_context.limits); !json) {
            return failure(MessageId::InvalidValue, {"header." + name, value, "a JSON value"});
        }
        member += value;
    }
    const auto draft = requestHeaderDraft(m_context, '{' + member + '}', m_plan.headerVersion);
    if (!draft) {
        return std::unexpected(draft.error());
    }
    if (const auto valid = refuseUnwritableNulls(draft->root); !valid) {
        const HeaderLine& at = *line(std::string(kHeaderFieldKeys) + name);
        m_plan.remarks.push_back({Severity::Warning, valid.error().id, valid.error().arguments,
                                  ByteSpan{BufferId::Main, at.valueAt, at.value.size()}, valid.error().path});
    }
    m_headerJson += (m_headerJson.empty() ? "" : ",") + member;
    return {};
}

void RequestHeaders::makeHeader() {
    if (!m_headerJson.empty() || m_plan.headerVersion) {
        m_plan.header = '{' + m_headerJson + '}';
    }
}

}  // namespace brokerscope

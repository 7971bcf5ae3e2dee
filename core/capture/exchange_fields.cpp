#include "core/capture/exchange_fields.h"

#include "core/capture/exchange_columns.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/capture/wire_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/path_values.h"
#include "core/exchange/summary/message_entities.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/exchange/topic_names.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/filter/path_schema.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

namespace brokerscope {
namespace {

constexpr std::int16_t kNoError = 0;

using VisitColumn = void (*)(const CapturedExchange& captured, const SchemaRegistry& registry,
                             const FieldVisitor& visit);

void visitNumber(const FieldVisitor& visit, std::uint64_t value) {
    visit({static_cast<std::int64_t>(value), {}});
}

void visitText(const FieldVisitor& visit, const std::string& text) {
    visit({std::string_view(text), {}});
}

bool visitErrorCode(std::int16_t code, const SchemaRegistry& registry, const FieldVisitor& visit) {
    const ErrorCodeInfo* info = registry.errorCode(code);
    return visit({std::int64_t{code}, info != nullptr ? std::string_view(info->name) : std::string_view()});
}

void visitApi(const CapturedExchange& captured, const SchemaRegistry& registry, const FieldVisitor& visit) {
    if (const auto key = captured.exchange.apiKey) {
        const ApiInfo* api = registry.api(*key);
        visit({std::int64_t{*key}, api != nullptr ? std::string_view(api->name) : std::string_view()});
    }
}

void visitErrors(const CapturedExchange& captured, const SchemaRegistry& registry, const FieldVisitor& visit) {
    const Exchange& exchange = captured.exchange;
    for (const ErrorFinding& finding : exchange.errors.findings) {
        if (visitErrorCode(finding.code, registry, visit)) {
            return;
        }
    }
    if (const auto failure = failureOf(exchange); failure && exchange.response) {
        visit({FilterValue::Unreadable{failure->text()}, {}});
    } else if (exchange.response && exchange.errors.isEmpty()) {
        visitErrorCode(kNoError, registry, visit);
    }
}

void visitNotes(const CapturedExchange& captured, const SchemaRegistry&, const FieldVisitor& visit) {
    if (captured.exchange.failure) {
        visitText(visit, captured.exchange.failure->text());
    }
    for (const Diagnostic& note : captured.exchange.notes) {
        if (visit({std::string_view(note.text()), {}})) {
            return;
        }
    }
}

void visitLatency(const CapturedExchange& captured, const SchemaRegistry&, const FieldVisitor& visit) {
    const double totalMs = timingOf(captured.exchange.times).totalMs;
    if (hasRequest(captured.exchange) && hasResponse(captured.exchange) && totalMs >= 0) {
        visit({totalMs, {}});
    }
}

template <auto Member>
void visitOptional(const CapturedExchange& captured, const SchemaRegistry&, const FieldVisitor& visit) {
    if (const auto& value = captured.exchange.*Member) {
        visit({static_cast<std::int64_t>(*value), {}});
    }
}

struct ColumnRow {
    const char* name;
    FilterKind kind;
    const char* about;
    VisitColumn visit;  // null: needs a message
};

using enum FilterKind;
using Captured = const CapturedExchange&;
using Registry = const SchemaRegistry&;
using Visitor = const FieldVisitor&;

// These need a message.
constexpr std::string_view kClientId = "clientId";

constexpr std::array kColumns{
    ColumnRow{"api", Api, "request API, by name or key", visitApi},
    ColumnRow{"version", Integer, "request version", visitOptional<&Exchange::apiVersion>},
    ColumnRow{"error", ErrorCode, "error codes in the response; NONE if there are none", visitErrors},
    ColumnRow{"time", Time, "time of the request, or of the response if the request is missing",
              [](Captured c, Registry, Visitor visit) {
                  if (c.exchange.times.wallMs > 0) {
                      visit({c.exchange.times.wallMs, {}});
                  }
              }},
    ColumnRow{"topic", Text, "topics in the request or its fetch session", nullptr},
    ColumnRow{"latency", Duration, "time from the request to the last byte of the response", visitLatency},
    ColumnRow{"throttle", Duration, "throttle time in the response", visitOptional<&Exchange::throttleMs>},
    ColumnRow{"correlationId", Integer, "correlation id", visitOptional<&Exchange::correlationId>},
    ColumnRow{kClientId.data(), Text, "client id in the request header", nullptr},
    ColumnRow{"client", Text, "client address and port",
              [](Captured c, Registry, Visitor visit) { visitText(visit, c.client.toString()); }},
    ColumnRow{"broker", Text, "broker address and port",
              [](Captured c, Registry, Visitor visit) { visitText(visit, c.exchange.broker.toString()); }},
    ColumnRow{
        "connection", Text, "client and broker, as in the list: 10.0.0.1:40112-10.0.0.2:9092",
        [](Captured c, Registry, Visitor visit) { visitText(visit, connectionName(c.client, c.exchange.broker)); }},
    ColumnRow{"frame", Integer, "number of the exchange's first packet",
              [](Captured c, Registry, Visitor visit) { visitNumber(visit, c.packet()); }},
    ColumnRow{"bytes", Size, "total size of request and response",
              [](Captured c, Registry, Visitor visit) {
                  visitNumber(visit, requestWireBytes(c.exchange) + responseWireBytes(c.exchange));
              }},
    ColumnRow{"requestBytes", Size, "request size",
              [](Captured c, Registry, Visitor visit) { visitNumber(visit, requestWireBytes(c.exchange)); }},
    ColumnRow{"responseBytes", Size, "response size",
              [](Captured c, Registry, Visitor visit) { visitNumber(visit, responseWireBytes(c.exchange)); }},
    ColumnRow{"answered", Flag, "both request and response are present",
              [](Captured c, Registry, Visitor visit) {
                  visit({hasRequest(c.exchange) && hasResponse(c.exchange), {}});
              }},
    ColumnRow{"mechanism", Text, "SASL mechanism of raw tokens",
              [](Captured c, Registry, Visitor visit) {
                  if (c.exchange.saslMechanism) {
                      visitText(visit, *c.exchange.saslMechanism);
                  }
              }},
    ColumnRow{"note", Text, "diagnostics, and the reason for a missing response", visitNotes},
    ColumnRow{"software", Text, "client software and version, from the connection's ApiVersions",
              [](Captured c, Registry, Visitor visit) {
                  if (c.exchange.clientSoftware != nullptr) {
                      visitText(visit, *c.exchange.clientSoftware);
                  }
              }},
    ColumnRow{"info", Text, "what the exchange means, in one line", nullptr},
    ColumnRow{"group", Text, "groups in the request", nullptr},
    ColumnRow{"partition", Integer, "partitions in the request or its fetch session", nullptr},
    ColumnRow{"brokerId", Integer, "broker ID, where it is known", [](Captured c, Registry, Visitor visit) {
                  if (c.exchange.brokerId >= 0) {
                      visit({std::int64_t{c.exchange.brokerId}, {}});
                  }
              }}};

// An incremental fetch names only the partitions that changed.
FetchPositions sessionPartitions(const Exchange& exchange) {
    const auto& session = exchange.fetchSession;
    return session != nullptr && session->kind == FetchKind::Incremental ? session->positions() : FetchPositions();
}

bool hasGroupField(const MessageLayout& layout) {
    const auto isGroup = [](const FieldLayout& field) {
        const FieldMeaning* meaning = field.spec->meaning;
        return field.spec->entityType == "groupId" || (meaning != nullptr && meaning->entity == "groupId");
    };
    return std::ranges::any_of(layout.structs, [&isGroup](const auto& structure) {
        return std::ranges::any_of(structure->fields, isGroup) || std::ranges::any_of(structure->tagged, isGroup);
    });
}

std::vector<std::string> requestedGroups(const Exchange& exchange, const NodeRef& body) {
    if (!body.isValid()) {
        return {};
    }
    if (exchange.apiKey != api_key::kFindCoordinator) {
        return hasGroupField(*body.tree().layouts.back()) ? messageEntities(body, {}).groups
                                                          : std::vector<std::string>();
    }
    std::vector<std::string> keys;
    std::ranges::transform(elementsField(body, "coordinatorKeys"), std::back_inserter(keys), &NodeRef::text);
    if (const auto key = textField(body, "key")) {
        keys.push_back(*key);
    }
    return integerField(body, "keyType", 0) == 0 ? keys : std::vector<std::string>();
}

// Of a message without a decoded body.
bool apiMayHave(const SchemaRegistry& registry, const Exchange& exchange, const FilterPath& path) {
    const ApiInfo* api = registry.api(exchange.apiKey.value_or(-1));
    if (api == nullptr || path.scope == PathScope::Header) {
        return true;
    }
    const auto message = registry.spec(api->name + (path.scope == PathScope::Request ? "Request" : "Response"));
    return !message || findInSchema(messageSchema(registry, **message), path.steps).has_value();
}

}  // namespace

FilterVocabulary exchangeVocabulary(const SchemaRegistry& registry) {
    FilterVocabulary vocabulary;
    for (const ColumnRow& row : kColumns) {
        vocabulary.columns.push_back({row.name, row.kind, row.about});
    }
    for (const char* name : {"topic", "group", "clientId"}) {
        vocabulary.columns[*vocabulary.columnIndex(name)].hasNames = true;
    }
    vocabulary.columns[*vocabulary.columnIndex("client")].nameColumn = kClientId;
    std::ranges::move(recordColumns(), std::back_inserter(vocabulary.columns));
    vocabulary.registry = &registry;
    vocabulary.hasExchangePaths = true;
    return vocabulary;
}

const ExchangeFields::Tree& ExchangeFields::request() const {
    if (!m_request) {
        m_request = requestTree(m_registry, m_captured.exchange, m_schemas, m_limits);
    }
    return *m_request;
}

const ExchangeFields::Tree& ExchangeFields::response() const {
    if (!m_response) {
        // What a lone answer or raw tokens mean is not known.
        const Exchange& exchange = m_captured.exchange;
        m_response =
            exchange.apiKey && exchange.response ? responseTree(m_registry, exchange, m_schemas, m_limits) : nullptr;
    }
    return *m_response;
}

void ExchangeFields::visitRecords(const RecordTest& passes, const FieldVisitor& visit) const {
    RecordSearchResult found =
        searchRecords(m_registry, m_captured.exchange, m_schemas, m_limits, passes, m_cancel.value_or(CancelToken()));
    if (!found.hit && !found.gap.empty()) {
        visit({FilterValue::Unreadable{found.gap}, {}});
    }
    if (!m_hit) {
        m_hit = std::move(found.hit);
    }
}

void ExchangeFields::visitColumn(std::size_t column, const FieldVisitor& visit) const {
    const ColumnRow& row = kColumns.at(column);
    if (row.visit != nullptr) {
        row.visit(m_captured, m_registry, visit);
        return;
    }
    if (std::string_view(row.name) == "info") {
        visitText(visit, infoWithCause(m_registry, m_captured.exchange, {request(), response()}, m_limits).text);
        return;
    }
    if (row.name == kClientId && isRebuilt(m_captured.exchange)) {
        visit({clientIdOf(m_captured.exchange), {}});
        return;
    }
    if (row.name == kClientId) {
        visitPath({PathScope::Header, {{"clientId"}}}, visit);
        return;
    }
    bool isEnough = false;
    const auto take = [&](auto value) { isEnough = isEnough || visit({value, {}}); };
    const Exchange& exchange = m_captured.exchange;
    if (!exchange.apiKey || exchange.request == nullptr) {
        return;
    }
    if (exchange.malformed && exchange.malformed->path.starts_with(kRequestPath)) {
        take(FilterValue::Unreadable{exchange.malformed->text()});
    }
    if (std::string_view(row.name) == "group") {
        for (const std::string& group : requestedGroups(exchange, bodyOf(request()))) {
            take(std::string_view(group));
        }
        return;
    }
    const FetchPositions session = sessionPartitions(exchange);
    if (std::string_view(row.name) == "partition") {
        for (const auto& [partition, position] : session) {
            take(std::int64_t{partition.partition});
        }
        for (const PartitionEntry& entry :
             messageEntities(session.empty() ? bodyOf(request()) : NodeRef(), {}).partitions) {
            take(std::int64_t{entry.partition});
        }
        return;
    }
    std::set<std::string, std::less<>> unnamed;
    for (const auto& [partition, position] : session) {
        const auto name = exchange.topicNames != nullptr ? exchange.topicNames->name(partition.topicId) : std::nullopt;
        unnamed.insert(partition.topicId.isZero() ? partition.topic : name.value_or(partition.topicId.toString()));
    }
    visitRequestTopics(m_registry, exchange, m_schemas, m_limits, [&](std::string_view topic) {
        if (const auto named = unnamed.find(topic); named != unnamed.end()) {
            unnamed.erase(named);
        }
        take(topic);
    });
    for (const std::string& topic : unnamed) {
        take(std::string_view(topic));
    }
}

void ExchangeFields::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    const Exchange& exchange = m_captured.exchange;
    const bool isOfResponse = path.scope == PathScope::Response;
    if (exchange.saslMechanism || !(isOfResponse ? hasResponse(exchange) : hasRequest(exchange))) {
        return;
    }
    if (!exchange.malformed && exchange.apiKey && !isRebuilt(exchange)) {
        bool isEnough = false;
        const std::vector<bool> needsTree =
            visitExchangeValues(m_registry, exchange, m_schemas, m_limits, std::span(&path, 1),
                                [&](std::size_t, const LeafValue& value, const WalkPath&) {
                                    isEnough = isEnough || visitLeaf(value, &m_registry, visit);
                                });
        if (isEnough || !needsTree.front()) {
            return;
        }
    }
    const NodeRef message = messageAt(path.scope);
    const NestedOpener opener(m_registry, m_schemas, m_limits);
    if (message.isValid()) {
        visitPathValues(message, path.steps, {&opener, {isOfResponse ? bodyOf(request()) : NodeRef()}}, visit);
    } else if (apiMayHave(m_registry, exchange, path)) {
        visit({FilterValue::Unreadable{"the message could not be decoded"}, {}});
    }
}

NodeRef ExchangeFields::messageAt(PathScope scope) const {
    if (scope == PathScope::Header && request() != nullptr) {
        return NodeRef::root(request()).find("header").value_or(NodeRef());
    }
    return bodyOf(scope == PathScope::Response ? response() : request());
}

}  // namespace brokerscope

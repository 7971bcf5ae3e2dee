#include "core/workbench/recordings/exchange_differences.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/comparison/cluster_differences.h"
#include "core/exchange/comparison/message_comparison.h"
#include "core/exchange/document/record_node.h"
#include "core/exchange/topic_names.h"
#include "core/payloads/payload_framing.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/text/document_secrets.h"
#include "core/value/json_text.h"
#include "core/value/json_writer.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

using Tree = std::shared_ptr<const ValueTree>;

constexpr std::size_t kMaxListedDifferences = 1000;  // of one message, and as many volatile ones

std::string quotedJson(std::string_view text) {
    std::string out;
    appendJsonString(out, text);
    return out;
}

std::string scopedPath(std::string_view scope, const std::string& path) {
    if (scope == kRequestPath && path.starts_with("header.")) {
        return path;
    }
    return path.empty() ? std::string(scope) : std::string(scope) + '.' + path;
}

// One side of a comparison, and the texts of its values.
class ListedMessage {
public:
    // `request` is the body of the request that a response belongs to.
    ListedMessage(const SchemaRegistry& registry, const ComparisonOptions& options, const Exchange& exchange,
                  const Tree& tree, const NodeRef& request)
        : m_registry(registry), m_options(options) {
        if (exchange.topicNames != nullptr) {
            m_topicName = [names = exchange.topicNames](const Uuid& id) { return names->name(id); };
        }
        if (tree == nullptr) {
            return;
        }
        DocumentContext context{
            .registry = &registry, .choice = options.schemas, .limits = options.limits, .topicName = m_topicName};
        context.nested.request = request;
        if (const NodeRef body = bodyOf(tree); options.groups != nullptr && body.isValid()) {
            options.groups->learn(body, request);
            context.nested.group = options.groups->of(body, request);
        }
        m_document = std::make_unique<Document>(tree, std::move(context));
    }

    bool exists() const { return m_document != nullptr; }

    ComparedSide side() {
        return {.message = &m_document->root(),
                .open = [this](const DocumentPart& part, const NodeRef& node) { return m_document->open(part, node); },
                .topicName = m_topicName};
    }

    ComparedValue whole() const {
        return exists() ? ComparedValue{.part = &m_document->root(), .node = NodeRef::root(m_document->root().tree)}
                        : ComparedValue();
    }

    std::string json(const ComparedValue& value) const {
        if (!value.node.isValid()) {
            return {};
        }
        if (value.prefix != nullptr) {
            return std::to_string(value.prefix->value);
        }
        const auto inPlace = [&](const NodeRef& node) { return replacement(*value.part, node); };
        if (auto replaced = inPlace(value.node)) {
            return *replaced;
        }
        return toJson(value.node, {.mask = m_options.mask, .inPlace = inPlace});
    }

    std::string errorName(const NodeRef& node) const {
        const FieldLayout* field = node.isValid() ? node.field() : nullptr;
        const bool isCode = field != nullptr && field->spec->meaning != nullptr && field->spec->meaning->isErrorCode &&
                            node.kind() == NodeKind::Scalar;
        return isCode ? m_registry.errorName(static_cast<std::int16_t>(node.node().integer)) : std::string();
    }

private:
    bool hides(const DocumentPart& part, const NodeRef& node) const {
        if (isHidden(node)) {
            return true;
        }
        if (part.parent == nullptr) {
            return false;
        }
        const bool isValue = node.field() != nullptr && node.field()->spec->jsonName == "value";
        if (isValue && node.kind() == NodeKind::Bytes && isConnectSecret(recordViewOf(node.parent()))) {
            return true;
        }
        if (m_secrets == nullptr) {
            m_secrets = std::make_unique<DocumentSecrets>(m_registry, m_options.schemas, m_options.limits);
        }
        return m_secrets->hides(part, node, nullptr, m_document->recordsWithin(part, node));
    }

    // Nothing: the node's own JSON. Unopened records may hold secrets, so only their size is given.
    std::optional<std::string> replacement(const DocumentPart& part, const NodeRef& node) const {
        if (node.isNull()) {
            return std::nullopt;
        }
        if (m_options.mask && hides(part, node)) {
            return quotedJson("***");
        }
        const NodeKind kind = node.kind();
        const bool isWrapper = kind == NodeKind::Bytes && isBatchOrMessage(node.parent()) &&
                               m_document->mayOpen(part, node) && !m_document->recordsWithin(part, node).isKeyOrValue;
        if (kind == NodeKind::Gap || kind == NodeKind::UnknownTag || kind == NodeKind::Records || isWrapper) {
            return quotedJson(std::to_string(node.content().size()) + " bytes");
        }
        if (kind == NodeKind::Tags) {
            return quotedJson(std::to_string(node.node().integer) + " tagged fields");
        }
        if (node.isUnread()) {
            return quotedJson("not read");
        }
        return kind == NodeKind::Size ? std::optional(std::to_string(node.node().integer)) : std::nullopt;
    }

    const SchemaRegistry& m_registry;
    const ComparisonOptions& m_options;
    NameTopicId m_topicName;
    std::unique_ptr<Document> m_document;
    mutable std::unique_ptr<DocumentSecrets> m_secrets;  // created when first needed
};

MessageComparisonOptions messageOptions(const SchemaRegistry& registry, const ComparisonOptions& options,
                                        const NodeRef& request) {
    MessageComparisonOptions result{.maxFields = kMaxListedDifferences, .maxDecompressed = options.limits.decompressed};
    if (const ReplayIdentities* identities = options.identities) {
        result.keyText = [identities, request](const NodeRef& key, bool isNow) {
            return isNow ? leafText(key).value_or(std::string()) : identities->nowText(key, request);
        };
        result.isCounterpart = [identities, request](const NodeRef& recorded, const NodeRef& now) {
            return identities->isCounterpart(recorded, request, now);
        };
        result.alsoExpected = [&registry](const NodeRef& recorded, const NodeRef& now) {
            return expectedAddress(registry, recorded, now);
        };
    }
    return result;
}

void listDifferences(std::string_view scope, ListedMessage before, ListedMessage after,
                     const MessageComparisonOptions& options, ExchangeDifferences& found) {
    MessageComparison comparison;
    if (before.exists() && after.exists()) {
        comparison = compareMessages(before.side(), after.side(), options);
    } else if (before.exists() || after.exists()) {
        comparison.fields.push_back({.path = {}, .sides = {before.whole(), after.whole()}});
    }
    found.isCut |= comparison.isCut;
    for (const ComparedField& field : comparison.fields) {
        if (field.verdict == ComparedField::Verdict::Equal ||
            field.expected.kind == ExpectedDifference::Kind::Encoding) {
            continue;
        }
        const auto& [left, right] = field.sides;
        std::string_view change = "changed";
        if (left.node.isValid() != right.node.isValid()) {
            change = left.node.isValid() ? "removed" : "added";
        }
        found.all.push_back({.path = scopedPath(scope, field.path),
                             .change = change,
                             .from = before.json(left),
                             .to = after.json(right),
                             .volatileWhy = std::string(field.expected.why),
                             .fromName = before.errorName(left.node),
                             .toName = after.errorName(right.node)});
    }
}

std::string failureJson(const Exchange& exchange) {
    return exchange.failure ? quotedJson(exchange.failure->error.code()) : std::string("null");
}

}  // namespace

bool ExchangeDifferences::areReal() const {
    return !std::ranges::all_of(all, &ExchangeDifference::isVolatile);
}

ExchangeDifferences compareExchanges(const SchemaRegistry& registry, const Exchange& before, const Exchange& after,
                                     const ComparisonOptions& options) {
    const Tree requestBefore = requestTree(registry, before, options.schemas, options.limits);
    const Tree requestAfter = requestTree(registry, after, options.schemas, options.limits);
    const MessageComparisonOptions forMessages = messageOptions(registry, options, bodyOf(requestBefore));
    // These teach `options.groups`, so they are needed for the responses too.
    ListedMessage sentBefore(registry, options, before, requestBefore, {});
    ListedMessage sentAfter(registry, options, after, requestAfter, {});
    ExchangeDifferences found;
    if (options.withRequest) {
        listDifferences(kRequestPath, std::move(sentBefore), std::move(sentAfter), forMessages, found);
    }
    if (failureJson(before) != failureJson(after)) {
        found.all.push_back({.path = "error",
                             .change = "changed",
                             .from = failureJson(before),
                             .to = failureJson(after),
                             .volatileWhy = {}});
    }
    const auto response = [&](const Exchange& exchange, const Tree& request) {
        return ListedMessage(registry, options, exchange,
                             responseTree(registry, exchange, options.schemas, options.limits), bodyOf(request));
    };
    listDifferences("response", response(before, requestBefore), response(after, requestAfter), forMessages, found);
    return found;
}

}  // namespace brokerscope

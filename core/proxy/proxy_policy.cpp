#include "core/proxy/proxy_policy.h"
#include "core/proxy/fault_actions.h"

#include "core/capture/exchange_fields.h"
#include "core/codec/decoder.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/topic_names.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/proxy/metadata_edits.h"
#include "core/proxy/path_edit.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/mutation.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

void markAltered(ProxiedExchange& proxied, std::string cause, Severity severity = Severity::Warning) {
    proxied.exchange.notes.push_back({severity, MessageId::ProxyAltered, {std::move(cause)}, {}, {}});
}

bool replaceFrame(FrameBytes& frame, FrameBytes edited) {
    if (edited == nullptr) {
        return false;
    }
    frame = std::move(edited);
    return true;
}

// Clients treat the code of the resource as final, and retry others.
std::int16_t refusalCode(std::string_view changes) {
    if (changes == "groups" || changes == "offsets") {
        return error_code::kGroupAuthorizationFailed;
    }
    return changes == "records" || changes == "topics" ? error_code::kTopicAuthorizationFailed
                                                       : error_code::kClusterAuthorizationFailed;
}

}  // namespace

ProxyPolicy::ProxyPolicy(const SchemaRegistry& registry, Options options)
    : m_registry(registry)
    , m_options(std::move(options))
    , m_addresses(registry, m_options.schemas)
    , m_topicNames(std::make_shared<TopicNames>()) {}

ProxyPolicy::Tree ProxyPolicy::decodeRequest(const FrameBytes& frame) const {
    return decodeRequestFrame(m_registry, frame, m_options.schemas, m_options.limits);
}

ProxyPolicy::Tree ProxyPolicy::decodeResponse(const Exchange& exchange) const {
    return decodeResponseFrame(m_registry, *exchange.apiKey, *exchange.apiVersion, exchange.response, m_options.schemas,
                               m_options.limits);
}

void ProxyPolicy::applyToRequest(ProxiedExchange& proxied, std::int64_t nowNs) {
    applyRules(proxied, false, nowNs);
    if (proxied.exchange.response != nullptr) {
        rewriteAddresses(proxied);
    }
    if (!proxied.isPaused) {
        enforceReadOnly(proxied);
    }
}

void ProxyPolicy::resume(ProxiedExchange& proxied, const FrameBytes& edited) {
    proxied.isPaused = false;
    if (edited != nullptr && edited->size() >= kFrameHeadBytes) {
        auto frame = std::make_shared<ByteBuffer>(*edited);
        std::copy_n(proxied.exchange.request->begin() + kCorrelationIdOffset, 4, frame->begin() + kCorrelationIdOffset);
        proxied.forwarded = std::move(frame);
    }
    enforceReadOnly(proxied);
}

void ProxyPolicy::applyToResponse(ProxiedExchange& proxied, std::int64_t nowNs) {
    Exchange& exchange = proxied.exchange;
    proxied.reply = exchange.response = proxied.received;
    proxied.delayNs = 0;
    proxied.isTransferDelay = false;
    if (!exchange.apiKey) {
        return;
    }
    if (exchange.apiKey == api_key::kMetadata && !proxied.requestedTopics.empty()) {
        replaceFrame(exchange.response, withOnlyTopics(*decodeResponse(exchange), proxied.requestedTopics));
    }
    FaultActions(*this, proxied).mergeErrorEntries();
    if (const auto rule = std::exchange(proxied.pendingRule, nullptr)) {
        applyActions(*rule, proxied, true);
    }
    applyRules(proxied, true, nowNs);
    if (exchange.apiKey == api_key::kApiVersions) {
        capUnknownVersions(proxied);
    }
    rewriteAddresses(proxied);
}

void ProxyPolicy::applyRules(ProxiedExchange& proxied, bool isOnResponse, std::int64_t nowNs) {
    if (!proxied.exchange.apiKey || !m_faults.hasRules(isOnResponse)) {
        return;
    }
    CapturedExchange seen{proxied.exchange, *proxied.exchange.client, {}, {}};
    seen.exchange.fetchSession = proxied.session;
    if (const NodeRef body = isOnResponse ? bodyOf(decodeResponse(seen.exchange)) : NodeRef(); body.isValid()) {
        seen.exchange.errors = summarizeErrors(body);
        seen.exchange.throttleMs = static_cast<std::int32_t>(integerField(body, "throttleTimeMs", 0));
    }
    const ExchangeFields fields(m_registry, seen, m_options.schemas, m_options.limits);
    m_faults.match(isOnResponse, fields, nowNs, [&](const FaultRule& rule) {
        const bool isApplied = applyActions(rule, proxied, isOnResponse);
        const bool isMarked =
            std::ranges::contains(proxied.exchange.notes, std::vector{rule.text}, &Diagnostic::arguments);
        if (isApplied && !isMarked) {
            markAltered(proxied, rule.text);
        }
        return isApplied;
    });
}

// All actions of that side apply, or none.
bool ProxyPolicy::applyActions(const FaultRule& rule, ProxiedExchange& proxied, bool isOnResponse) const {
    const Exchange& exchange = proxied.exchange;
    if (rule.action == FaultAction::Cap && exchange.apiKey != api_key::kApiVersions) {
        return false;
    }
    ProxiedExchange changed = proxied;
    FaultActions actions(*this, changed, m_faults.jitter());
    if (const auto applied = isOnResponse ? actions.applyToResponse(rule) : actions.applyToRequest(rule); !applied) {
        m_options.notify({fmt::format("a rule matched {}, but did not apply: {} ({})",
                                      requestName(m_registry, *exchange.apiKey, exchange.apiVersion),
                                      applied.error().text(), rule.text),
                          rule.text});
        return false;
    }
    proxied = std::move(changed);
    return true;
}

void ProxyPolicy::enforceReadOnly(ProxiedExchange& proxied) const {
    if (!m_options.readOnly || proxied.forwarded == nullptr) {
        return;
    }
    const FrameFacts facts = frameFacts(*proxied.forwarded);
    const Tree tree = decodeRequest(proxied.forwarded);
    const auto changes = changesOf(m_registry, facts.apiKey.value_or(-1), facts.apiVersion.value_or(0), bodyOf(tree));
    if (!changes) {
        return;
    }
    // Clients ask for topic creation by default, and could do nothing without Metadata.
    if (facts.apiKey == api_key::kMetadata && bodyOf(tree).isValid() && preventTopicCreation(proxied, tree)) {
        markAltered(proxied, "read-only mode turned topic creation off", Severity::Note);
    } else {
        refuse(proxied, refusalCode(*changes), "refused in read-only mode: it may change " + *changes);
    }
}

bool ProxyPolicy::preventTopicCreation(ProxiedExchange& proxied, const Tree& request) const {
    if (request->layouts.back()->version >= kMetadataNoCreationSince) {
        static const FilterPath kAutoCreation = *FilterPath::parse("request.allowAutoTopicCreation");
        return replaceFrame(proxied.forwarded,
                            applyPathEdit(*request, {kAutoCreation, jsonOfLiteral(FilterLiteral::make("false", false))})
                                .value_or(nullptr));
    }
    for (const NodeRef& topic : elementsField(bodyOf(request), "topics")) {
        proxied.requestedTopics.push_back(textField(topic, "name").value_or(""));
    }
    return replaceFrame(proxied.forwarded, withAllTopicsRequested(*request));
}

void ProxyPolicy::refuse(ProxiedExchange& proxied, std::int16_t errorCode, std::string reason) const {
    markAltered(proxied, std::move(reason));
    FaultRule error;
    error.errorCode = errorCode;
    if (!FaultActions(*this, proxied).respondWithError(error)) {
        proxied.outcome = ProxiedExchange::Outcome::Close;
    } else if (proxied.exchange.response != nullptr) {
        rewriteAddresses(proxied);
    }
}

void ProxyPolicy::capUnknownVersions(ProxiedExchange& proxied) const {
    const VersionCaps& caps = m_addresses.newestVersions();
    const auto report = [&](std::int16_t apiKey, std::int64_t listed) {
        m_options.notify({fmt::format("{} is capped at v{}: the broker has v{}, whose addresses could not be rewritten",
                                      m_registry.api(apiKey)->name, caps.at(apiKey), listed)});
    };
    if (replaceFrame(proxied.exchange.response, withVersionCaps(*decodeResponse(proxied.exchange), caps, report))) {
        markAltered(proxied, "versions with unknown address fields are capped", Severity::Note);
    }
}

// From what the broker sent, not from what a rule made of it.
void ProxyPolicy::learnCluster(const ProxiedExchange& proxied, const Tree& passedOn) const {
    const Exchange& exchange = proxied.exchange;
    const NodeRef body = bodyOf(exchange.response == proxied.received
                                    ? passedOn
                                    : decodeResponseFrame(m_registry, api_key::kMetadata, *exchange.apiVersion,
                                                          proxied.received, m_options.schemas, m_options.limits));
    if (m_options.identity != nullptr && textField(body, "clusterId") && !elementsField(body, "brokers").empty()) {
        m_options.identity->learn(snapshotFromMetadata(body), exchange.broker);
    }
}

void ProxyPolicy::rewriteAddresses(ProxiedExchange& proxied) const {
    const Exchange& exchange = proxied.exchange;
    proxied.reply = exchange.response;
    if (!m_addresses.mayCarryAddress(*exchange.apiKey, *exchange.apiVersion)) {
        return;
    }
    const Tree tree = decodeResponse(exchange);
    if (tree->hasErrors()) {
        m_options.notify(
            {fmt::format("a {} v{} response did not decode and was passed on with its addresses: the client "
                         "may bypass the proxy",
                         m_registry.api(*exchange.apiKey)->name, *exchange.apiVersion)});
        return;
    }
    if (exchange.apiKey == api_key::kMetadata && proxied.received != nullptr) {
        m_topicNames->learn(bodyOf(tree));  // now: a rule may test the topic of the client's next request
        learnCluster(proxied, tree);
    }
    replaceFrame(proxied.reply, m_addresses.rewrite(*exchange.apiKey, tree, m_options.mapping));
}

}  // namespace brokerscope

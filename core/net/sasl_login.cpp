#include "core/net/sasl_login.h"

#include "core/base/strings/control_characters.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/exchange/sasl_token.h"
#include "core/net/connection_settings.h"
#include "core/net/login/connection_security.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/security_error.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kUnsupportedSaslMechanism = 33;
constexpr std::int64_t kIllegalSaslState = 34;
constexpr std::size_t kMaxSaslMessages = 20;
constexpr std::size_t kMaxChallengeBytes = 524'288;  // Kafka's sasl.server.max.receive.size
constexpr std::size_t kMaxShownBytes = 300;
constexpr std::int64_t kMaxLifetimeMs = 365LL * 86'400'000;

std::string roundText(std::string_view direction, std::string_view token) {
    if (token.find_first_not_of('*') == token.npos || firstInvalidUtf8(asBytes(token))) {
        return fmt::format("{} ({} bytes)", direction, token.size());
    }
    std::string text(token);
    for (std::size_t at = text.find("****"); at != text.npos; at = text.find("****", at)) {
        text.replace(at, text.find_first_not_of('*', at) - at, "***");
    }
    return fmt::format("{} {}", direction,
                       escapedControls(leadingCharacters(text, kMaxShownBytes), LineBreaks::Escaped));
}

Result<std::shared_ptr<const ByteBuffer>> oneFieldRequest(const SchemaRegistry& registry,
                                                          const ConnectionSettings& settings, std::int16_t apiKey,
                                                          std::int16_t version, std::string_view field,
                                                          DraftValue value) {
    const auto layout = registry.request(apiKey, version, settings.schemas);
    if (!layout) {
        return std::unexpected(layout.error());
    }
    ValueDraft body = ValueDraft::fromDefaults((*layout)->spec);
    setField(body.root, field, std::move(value));
    return makeRequestFrame(registry, {apiKey, version, settings.clientId, nullptr, &body}, settings.schemas)
        .transform([](const RequestFrame& frame) { return frame.bytes; });
}

}  // namespace

std::vector<std::string> offeredMechanisms(const NodeRef& body) {
    std::vector<std::string> names;
    for (const NodeRef& element : elementsField(body, "mechanisms")) {
        names.push_back(displayUtf8(element.content()));
    }
    std::ranges::sort(names);
    return names;
}

SaslLogin::SaslLogin(const SchemaRegistry& registry, const ConnectionSettings& settings, const BrokerVersions* versions)
    : m_registry(registry)
    , m_settings(settings)
    // Less than the connection's, so that the source's own error is the one reported.
    , m_pending(settings.security->newMechanism(settings.broker.host,
                                                std::chrono::milliseconds(settings.timeoutNs / 1'250'000)))
    , m_handshakeVersion(settings.security->settings().sasl->maxHandshakeVersion) {
    if (versions != nullptr && versions->api(api_key::kSaslHandshake) != nullptr) {
        m_authenticateVersion = apiUsability(registry, *versions, kSaslAuthenticateKey, settings.schemas).highest;
        if (m_authenticateVersion < 0 ||
            apiUsability(registry, *versions, api_key::kSaslHandshake, settings.schemas).highest < 1) {
            m_handshakeVersion = 0;
        }
    }
}

std::string SaslLogin::awaited() const {
    return m_mechanism == nullptr ? "SASL credentials" : m_rounds.empty() ? "SaslHandshake" : "SaslAuthenticate";
}

Result<SaslLogin::Step> SaslLogin::start() {
    if (m_pending.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
        return Step{};
    }
    auto mechanism = m_pending.get();
    const StepDetails details = mechanism ? (*mechanism)->tokenDetails() : StepDetails();
    if (m_settings.onStep && (!mechanism || !details.empty())) {
        m_settings.onStep(ConnectionStep::Token, mechanism.has_value(), details);
    }
    if (!mechanism) {
        return std::unexpected(mechanism.error());
    }
    m_mechanism = std::move(*mechanism);
    return oneFieldRequest(m_registry, m_settings, api_key::kSaslHandshake, m_handshakeVersion, "Mechanism",
                           DraftText{m_settings.security->settings().sasl->mechanism})
        .transform([](const auto& frame) {
            return Step{frame, nullptr};
        });
}

Result<SaslLogin::Step> SaslLogin::take(const Exchange& exchange) {
    auto step = takeExchange(exchange);
    if (!step || step->isDone) {
        report(step.has_value());
    }
    return step;
}

Result<SaslLogin::Step> SaslLogin::takeExchange(const Exchange& exchange) {
    if (const auto failed = failureOf(exchange)) {
        // After handshake v0 that is how a broker refuses.
        const bool isRefusal = failed->error.id == MessageId::ConnectionClosed && !m_rounds.empty();
        return std::unexpected(isRefusal ? m_mechanism->explainRefusal("the broker closed the connection")
                                         : failed->error);
    }
    if (!m_rounds.empty() && m_handshakeVersion == 0) {
        return takeChallenge(asText(*exchange.response).substr(sizeof(std::int32_t)));
    }
    const NodeRef body = bodyOf(responseTree(m_registry, exchange, m_settings.schemas, m_settings.limits));
    return m_rounds.empty() ? takeHandshake(body) : takeAuthenticate(body);
}

Result<SaslLogin::Step> SaslLogin::takeHandshake(const NodeRef& body) {
    const std::int64_t code = integerField(body, "errorCode", -1);
    const std::string address = m_settings.broker.toString();
    m_offered = offeredMechanisms(body);
    if (code == kIllegalSaslState || (code == kUnsupportedSaslMechanism && m_offered.empty())) {
        return securityError(MessageId::SaslNotOffered,
                             address + " does not use SASL: SaslHandshake got " +
                                 m_registry.errorName(static_cast<int>(code)),
                             fmt::format("Set security.protocol={}, or use the SASL port.",
                                         m_settings.security->settings().tls ? "SSL" : "PLAINTEXT"));
    }
    if (code == kUnsupportedSaslMechanism) {
        return securityError(MessageId::MechanismNotEnabled,
                             fmt::format("{} does not offer {} (UNSUPPORTED_SASL_MECHANISM)", address,
                                         m_settings.security->settings().sasl->mechanism),
                             fmt::format("Set sasl.mechanism to one of: {}.", fmt::join(m_offered, ", ")));
    }
    if (code != 0) {
        return securityError(MessageId::SaslProtocol,
                             address + " failed SaslHandshake with " + m_registry.errorName(static_cast<int>(code)),
                             "Check the broker's log.");
    }
    return send(m_mechanism->first());
}

Result<SaslLogin::Step> SaslLogin::takeAuthenticate(const NodeRef& body) {
    if (const std::int64_t code = integerField(body, "errorCode", -1); code != 0) {
        const std::string text(leadingCharacters(textField(body, "errorMessage").value_or(""), kMaxShownBytes));
        const std::string refusal = m_registry.errorName(static_cast<int>(code)) + (text.empty() ? "" : ", " + text);
        m_rounds.push_back("< " + refusal);
        return std::unexpected(m_mechanism->explainRefusal(refusal));
    }
    m_lifetimeMs = std::clamp<std::int64_t>(integerField(body, "sessionLifetimeMs", 0), 0, kMaxLifetimeMs);
    const auto challenge = body.findField("authBytes");
    return takeChallenge(challenge ? asText(challenge->content()) : std::string_view());
}

Result<SaslLogin::Step> SaslLogin::takeChallenge(std::string_view challenge) {
    if (m_rounds.size() >= kMaxSaslMessages || challenge.size() > kMaxChallengeBytes) {
        return securityError(MessageId::SaslProtocol,
                             m_settings.broker.toString() + " sends more SASL data than any mechanism needs",
                             "Check that this address points to the intended broker.");
    }
    m_rounds.push_back(challenge.starts_with("v=") ? "< v=***" : roundText("<", challenge));
    return m_mechanism->respond(challenge).and_then([this](const std::optional<SaslToken>& token) {
        return token ? send(*token) : Step{nullptr, nullptr, false, true};
    });
}

Result<SaslLogin::Step> SaslLogin::send(const SaslToken& token) {
    m_rounds.push_back(roundText(">", token.masked));
    const auto frame = tokenFrame(token.bytes);
    const auto masked = tokenFrame(token.masked);
    if (!frame || !masked) {
        return std::unexpected(frame ? masked.error() : frame.error());
    }
    const bool isRaw = m_handshakeVersion == 0;
    return Step{*frame, token.masked == token.bytes ? nullptr : *masked, isRaw, isRaw && token.isUnanswered};
}

Result<std::shared_ptr<const ByteBuffer>> SaslLogin::tokenFrame(const std::string& token) const {
    ByteBuffer bytes(token.begin(), token.end());
    if (m_handshakeVersion > 0) {
        return oneFieldRequest(m_registry, m_settings, kSaslAuthenticateKey, m_authenticateVersion, "AuthBytes",
                               std::move(bytes));
    }
    for (std::size_t i = 0; i < sizeof(std::int32_t); ++i) {
        bytes.insert(bytes.begin(), static_cast<std::uint8_t>(token.size() >> (8 * i)));
    }
    return std::make_shared<const ByteBuffer>(std::move(bytes));
}

void SaslLogin::report(bool ok) const {
    if (!m_settings.onStep) {
        return;
    }
    StepDetails details{
        {"mechanism", m_settings.security->settings().sasl->mechanism}, {"offered", m_offered}, {"rounds", m_rounds}};
    if (ok && m_handshakeVersion > 0 && m_authenticateVersion > 0) {
        details.emplace_back("sessionLifetimeMs", m_lifetimeMs);
    } else if (ok) {
        details.emplace_back("sessionLifetime", "not reported at this version");
    }
    m_settings.onStep(ConnectionStep::Sasl, ok, std::move(details));
}

}  // namespace brokerscope

#include "core/security/oauth_bearer.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/text_conversion.h"
#include "core/base/strings/utc_time.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxTokenBytes = 65536;

// Null if it is no JWT. Nested values are dropped while parsing, except the elements of a top-level array.
nlohmann::json jwtClaims(std::string_view token) {
    const std::vector<std::string> parts = splitList(token, ".");
    const auto payload = parts.size() >= 2 ? fromBase64(parts[1]) : std::nullopt;
    const auto isShallow = [](int depth, nlohmann::json::parse_event_t, nlohmann::json&) { return depth <= 2; };
    return payload ? nlohmann::json::parse(asText(*payload), isShallow, false) : nlohmann::json();
}

std::optional<std::int64_t> claimTimeMs(const nlohmann::json& claims, const char* name) {
    const auto found = claims.find(name);
    if (found == claims.end() || !found->is_number()) {
        return std::nullopt;
    }
    constexpr double kYear9999 = 253'402'300'799;
    return static_cast<std::int64_t>(std::clamp(found->get<double>(), 0.0, kYear9999) * 1000);
}

class OAuthBearerMechanism : public SaslMechanism {
public:
    OAuthBearerMechanism(BearerToken token, const OAuthSettings& settings) : m_token(std::move(token)) {
        for (const auto& [name, value] : settings.extensions) {
            m_extensions += fmt::format("{}={}\x01", name, value);
        }
    }

    SaslToken first() override {
        return SaslToken::withSecret("n,,\x01"
                                     "auth=Bearer ",
                                     m_token.value, '\x01' + m_extensions + '\x01');
    }

    Result<std::optional<SaslToken>> respond(std::string_view challenge) override {
        if (m_challenge) {
            return std::unexpected(explainRefusal(*m_challenge));
        }
        if (challenge.empty()) {
            return std::nullopt;
        }
        m_challenge = challenge.substr(0, 1000);
        return SaslToken::withSecret("\x01", {});
    }

    Error explainRefusal(const std::string& refusal) const override {
        const bool isQuoted = !m_challenge || refusal.find(*m_challenge) != refusal.npos;
        return securityError(
                   MessageId::TokenRejected,
                   fmt::format("The token from {} was rejected: {}{}. {}", m_token.source, refusal,
                               isQuoted ? "" : ", " + *m_challenge,
                               m_token.claims.empty() ? "It is not a JWT" : "It has " + m_token.claims),
                   "Compare it with the broker's sasl.oauthbearer.expected.audience, expected.issuer and JWKS; "
                   "the broker's log has the reason.")
            .error();
    }

    StepDetails tokenDetails() const override {
        return {{"source", m_token.source}, {"claims", m_token.claims.empty() ? "none (not a JWT)" : m_token.claims}};
    }

private:
    BearerToken m_token;
    std::string m_extensions;
    std::optional<std::string> m_challenge;
};

}  // namespace

Result<BearerToken> BearerToken::of(std::string_view text, std::string source, std::int64_t nowMs) {
    BearerToken token{std::string(trimmed(text)), std::move(source), std::nullopt, {}};
    if (token.value.empty() || token.value.size() > kMaxTokenBytes ||
        !std::ranges::all_of(token.value, [](char c) { return c > ' ' && c <= '~'; })) {
        return securityError(MessageId::TokenEndpoint, "No token was returned by " + token.source,
                             "It must return only the token, without whitespace and at most 64 KiB.");
    }
    const nlohmann::json claims = jwtClaims(token.value);
    std::vector<std::string> shown;
    for (const char* name : {"iss", "sub", "aud", "scope"}) {
        if (const auto found = claims.find(name); found != claims.end()) {
            shown.push_back(fmt::format("{}={}", name, found->dump()));
        }
    }
    for (const char* name : {"nbf", "exp"}) {
        if (const auto time = claimTimeMs(claims, name)) {
            const bool isEarly = name[0] == 'n' && *time > nowMs;
            shown.push_back(fmt::format("{}={}{}", name, utcTime(*time), isEarly ? " (not valid yet)" : ""));
        }
    }
    token.claims = fmt::format("{}", fmt::join(shown, ", "));
    token.expiresAtMs = claimTimeMs(claims, "exp");
    if (token.expiresAtMs && *token.expiresAtMs <= nowMs) {
        return securityError(MessageId::TokenExpired,
                             fmt::format("The token from {} expired at {}", token.source, utcTime(*token.expiresAtMs)),
                             "Get a new one, or check this machine's clock.");
    }
    return token;
}

std::string toBase64Url(std::string_view bytes) {
    std::string text = toBase64(asBytes(bytes));
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    std::erase(text, '=');
    return text;
}

std::string unsecuredJwt(const std::string& subject, const std::vector<std::string>& scopes, std::int64_t nowMs) {
    nlohmann::json claims{{"sub", subject}, {"iat", nowMs / 1000}, {"exp", nowMs / 1000 + 3600}};
    if (!scopes.empty()) {
        claims["scope"] = scopes;
    }
    return toBase64Url(R"({"alg":"none"})") + '.' +
           toBase64Url(claims.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)) + '.';
}

std::unique_ptr<SaslMechanism> oauthBearerMechanism(BearerToken token, const OAuthSettings& settings) {
    return std::make_unique<OAuthBearerMechanism>(std::move(token), settings);
}

}  // namespace brokerscope

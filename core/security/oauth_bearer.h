#pragma once

#include "core/security/sasl_mechanism.h"
#include "core/security/security_settings.h"

namespace brokerscope {

struct BearerToken {
    std::string value;
    std::string source;                       // "https://…", "the token command"
    std::optional<std::int64_t> expiresAtMs;  // since 1970; nothing: not known
    std::string claims;                       // of a JWT: iss, sub, aud, scope, nbf and exp; else empty

    // Trims `text`, and reads the claims if it is a JWT; the signature is the broker's to check. Errors: TokenEndpoint
    // (no token), TokenExpired. Kafka accepts a token that has just expired and then closes at the first request.
    static Result<BearerToken> of(std::string_view text, std::string source, std::int64_t nowMs);
};

// A JWT without a signature, valid for an hour, as Kafka's default handlers for development make and accept it.
std::string unsecuredJwt(const std::string& subject, const std::vector<std::string>& scopes, std::int64_t nowMs);

std::string toBase64Url(std::string_view bytes);  // without padding

// RFC 7628, KIP-255. A refusal comes as a challenge, which the client acknowledges before the broker fails it.
std::unique_ptr<SaslMechanism> oauthBearerMechanism(BearerToken token, const OAuthSettings& settings);

}  // namespace brokerscope

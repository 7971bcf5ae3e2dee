#pragma once

#include "core/base/error.h"
#include "core/security/connection_step.h"

#include <memory>
#include <optional>
#include <string>

namespace brokerscope {

// One message of the client.
struct SaslToken {
    std::string bytes;
    std::string masked;         // of the same length, with "*" for what is secret
    bool isUnanswered = false;  // after SaslHandshake v0 the server sends nothing back

    // before + secret + after
    static SaslToken withSecret(const std::string& before, const std::string& secret, const std::string& after = {}) {
        return {before + secret + after, before + std::string(secret.size(), '*') + after};
    }
};

// The client side of one SASL authentication (RFC 4422). It has its credentials and never waits. Not thread safe.
class SaslMechanism {
public:
    virtual ~SaslMechanism() = default;

    virtual SaslToken first() = 0;
    // The next token, or nothing once the server's message has completed the authentication.
    virtual Result<std::optional<SaslToken>> respond(std::string_view challenge) = 0;
    // What it means that the broker refused the last token; `refusal` says how it did.
    virtual Error explainRefusal(const std::string& refusal) const = 0;
    // Where a token was obtained: its source and claims. Empty for passwords.
    virtual StepDetails tokenDetails() const { return {}; }
};

// RFC 4616.
std::unique_ptr<SaslMechanism> plainMechanism(std::string username, std::string password);

}  // namespace brokerscope

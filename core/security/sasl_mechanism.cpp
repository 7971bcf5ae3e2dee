#include "core/security/sasl_mechanism.h"

#include "core/security/security_error.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

class PlainMechanism : public SaslMechanism {
public:
    PlainMechanism(std::string username, std::string password)
        : m_username(std::move(username)), m_password(std::move(password)) {}

    SaslToken first() override { return SaslToken::withSecret('\0' + m_username + '\0', m_password); }
    Result<std::optional<SaslToken>> respond(std::string_view) override { return std::nullopt; }
    Error explainRefusal(const std::string& refusal) const override {
        const std::string advice = credentialAdvice("user name", m_username, "Check the user name and the password.");
        return securityError(MessageId::BadCredentials,
                             fmt::format("The PLAIN login of \"{}\" failed: {}", m_username, refusal),
                             credentialAdvice("password", m_password, advice))
            .error();
    }

private:
    std::string m_username;
    std::string m_password;
};

}  // namespace

std::unique_ptr<SaslMechanism> plainMechanism(std::string username, std::string password) {
    return std::make_unique<PlainMechanism>(std::move(username), std::move(password));
}

}  // namespace brokerscope

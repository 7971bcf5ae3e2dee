#include "core/security/scram.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/parse_integer.h"
#include "core/security/config_text.h"
#include "core/security/digest.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Fewer make the proof cheap to attack offline; more would keep the network thread busy for seconds.
constexpr std::int64_t kMinScramIterations = 4096;
constexpr std::int64_t kMaxScramIterations = 1'000'000;

std::string scramAttribute(std::string_view text, char name) {
    for (const std::string& part : splitList(text, ",")) {
        if (part.size() > 1 && part[0] == name && part[1] == '=') {
            return part.substr(2);
        }
    }
    return {};
}

class ScramMechanism : public SaslMechanism {
public:
    ScramMechanism(SaslSettings settings, std::string nonce)
        : m_settings(std::move(settings))
        , m_digest(m_settings.kind == SaslKind::ScramSha512 ? DigestKind::Sha512 : DigestKind::Sha256)
        , m_nonce(std::move(nonce)) {}

    SaslToken first() override { return SaslToken::withSecret("n,," + clientFirstBare(), {}); }

    Result<std::optional<SaslToken>> respond(std::string_view challenge) override {
        if (m_serverSignature.empty()) {
            return clientFinal(challenge);
        }
        if (const std::string error = scramAttribute(challenge, 'e'); !error.empty()) {
            return std::unexpected(explainRefusal(error));
        }
        if (fromBase64(scramAttribute(challenge, 'v')) != m_serverSignature) {
            return violation("the server's SCRAM signature is invalid");
        }
        return std::nullopt;
    }

    // Kafka looks the user up in the first round and checks the password in the second.
    Error explainRefusal(const std::string& refusal) const override {
        const std::string& mechanism = m_settings.mechanism;
        if (m_serverSignature.empty()) {
            return securityError(
                       MessageId::UnknownUser,
                       fmt::format("The broker has no {} credentials for \"{}\": {}", mechanism, m_settings.username,
                                   refusal),
                       m_settings.isDelegationToken
                           ? "Check the token's id and its expiry."
                           : credentialAdvice(
                                 "user name", m_settings.username,
                                 "Check the user name. SCRAM-SHA-256 and SCRAM-SHA-512 have separate credentials."))
                .error();
        }
        return securityError(MessageId::BadCredentials,
                             fmt::format("Wrong {} password for \"{}\": {}", mechanism, m_settings.username, refusal),
                             credentialAdvice("password", m_settings.password, "The user exists; check the password."))
            .error();
    }

private:
    std::string clientFirstBare() const {
        return fmt::format("n={},r={}{}", scramUsername(m_settings.username), m_nonce,
                           m_settings.isDelegationToken ? ",tokenauth=true" : "");
    }

    std::unexpected<Error> violation(const std::string& what) const {
        return securityError(MessageId::SaslProtocol,
                             fmt::format("The server's {} message is invalid: {}", m_settings.mechanism, what),
                             "Check that this address points to the intended broker.");
    }

    Result<std::optional<SaslToken>> clientFinal(std::string_view serverFirst) {
        const std::string nonce = scramAttribute(serverFirst, 'r');
        const auto salt = fromBase64(scramAttribute(serverFirst, 's'));
        const std::string count = scramAttribute(serverFirst, 'i');
        const auto iterations = parseInteger<std::int64_t>(count).value_or(0);
        if (!nonce.starts_with(m_nonce) || nonce.size() == m_nonce.size()) {
            return violation("its nonce does not start with the client nonce");
        }
        if (!salt || salt->empty() || !isIntegerText(count) || serverFirst.starts_with("m=")) {
            return violation("it is not r=NONCE,s=SALT,i=ITERATIONS");
        }
        if (iterations < kMinScramIterations || iterations > kMaxScramIterations) {
            return violation(
                fmt::format("{:.20} iterations are outside {} to {}", count, kMinScramIterations, kMaxScramIterations));
        }
        const std::string withoutProof = "c=biws,r=" + nonce;
        const std::string transcript = fmt::format("{},{},{}", clientFirstBare(), serverFirst, withoutProof);
        const ByteBuffer salted = pbkdf2(m_digest, asBytes(m_settings.password), *salt, static_cast<int>(iterations));
        ByteBuffer proof = hmac(m_digest, salted, asBytes("Client Key"));
        const ByteBuffer signature = hmac(m_digest, digest(m_digest, proof), asBytes(transcript));
        std::ranges::transform(proof, signature, proof.begin(), std::bit_xor<std::uint8_t>());
        m_serverSignature = hmac(m_digest, hmac(m_digest, salted, asBytes("Server Key")), asBytes(transcript));
        return SaslToken::withSecret(withoutProof + ",p=", toBase64(proof));
    }

    SaslSettings m_settings;
    DigestKind m_digest;
    std::string m_nonce;
    ByteBuffer m_serverSignature;  // empty until the proof is sent
};

}  // namespace

std::string scramUsername(const std::string& username) {
    std::string escaped;
    for (const char c : username) {
        escaped += c == '=' ? "=3D" : c == ',' ? "=2C" : std::string(1, c);
    }
    return escaped;
}

std::unique_ptr<SaslMechanism> scramMechanism(const SaslSettings& settings, std::string nonce) {
    return std::make_unique<ScramMechanism>(settings, std::move(nonce));
}

}  // namespace brokerscope

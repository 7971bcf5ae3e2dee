#include "core/security/msk_iam.h"

#include "core/base/hex.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/utc_time.h"
#include "core/security/digest.h"
#include "core/security/security_error.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr int kSignatureSeconds = 900;
constexpr const char* kMskUserAgent = "brokerscope";

using SignedQuery = std::map<std::string, std::string>;  // sorted, as the signature wants it

std::string queryText(const SignedQuery& query) {
    std::string text;
    for (const auto& [name, value] : query) {
        text += (text.empty() ? "" : "&") + name + '=';
        for (const char c : value) {
            const bool isUnreserved = (asciiLower(c) >= 'a' && asciiLower(c) <= 'z') || (c >= '0' && c <= '9') ||
                                      std::string_view("-_.~").find(c) != std::string_view::npos;
            text += isUnreserved ? std::string(1, c) : fmt::format("%{:02X}", static_cast<std::uint8_t>(c));
        }
    }
    return text;
}

std::string sha256Hex(std::string_view text) {
    return toHex(digest(DigestKind::Sha256, asBytes(text)));
}

SignedQuery signConnect(const AwsCredentials& credentials, const std::string& region, const std::string& host,
                        std::int64_t nowMs) {
    std::string time = utcTime(nowMs).substr(0, 19) + 'Z';
    std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
    const std::vector<std::string> scope{time.substr(0, 8), region, "kafka-cluster", "aws4_request"};
    SignedQuery query{{"Action", "kafka-cluster:Connect"},
                      {"X-Amz-Algorithm", "AWS4-HMAC-SHA256"},
                      {"X-Amz-Credential", fmt::format("{}/{}", credentials.keyId, fmt::join(scope, "/"))},
                      {"X-Amz-Date", time},
                      {"X-Amz-Expires", std::to_string(kSignatureSeconds)},
                      {"X-Amz-SignedHeaders", "host"}};
    if (!credentials.sessionToken.empty()) {
        query["X-Amz-Security-Token"] = credentials.sessionToken;
    }
    const std::string request = fmt::format("GET\n/\n{}\nhost:{}\n\nhost\n{}", queryText(query), host, sha256Hex(""));
    ByteBuffer key = concatenated(asBytes("AWS4"), asBytes(credentials.secret));
    for (const std::string& part : scope) {
        key = hmac(DigestKind::Sha256, key, asBytes(part));
    }
    const std::string toSign =
        fmt::format("AWS4-HMAC-SHA256\n{}\n{}\n{}", time, fmt::join(scope, "/"), sha256Hex(request));
    query["X-Amz-Signature"] = toHex(hmac(DigestKind::Sha256, key, asBytes(toSign)));
    return query;
}

class MskIamMechanism : public SaslMechanism {
public:
    MskIamMechanism(std::string payload, std::string source)
        : m_payload(std::move(payload)), m_source(std::move(source)) {}

    SaslToken first() override { return SaslToken::withSecret({}, m_payload); }
    // Success is a JSON object with a request id.
    Result<std::optional<SaslToken>> respond(std::string_view) override { return std::nullopt; }
    Error explainRefusal(const std::string& refusal) const override {
        return securityError(MessageId::BadCredentials,
                             fmt::format("The AWS credentials from {} were rejected: {}", m_source, refusal),
                             "Check that they are current and that their policy allows kafka-cluster:Connect.")
            .error();
    }
    StepDetails tokenDetails() const override { return {{"source", m_source}}; }

private:
    std::string m_payload;
    std::string m_source;
};

}  // namespace

std::unique_ptr<SaslMechanism> mskIamMechanism(const AwsCredentials& credentials, const std::string& region,
                                               const std::string& host, std::int64_t nowMs) {
    nlohmann::json payload{{"version", "2020_10_22"}, {"host", host}, {"user-agent", kMskUserAgent}};
    for (const auto& [name, value] : signConnect(credentials, region, host, nowMs)) {
        payload[asciiLowered(name)] = value;
    }
    return std::make_unique<MskIamMechanism>(payload.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace),
                                             credentials.source);
}

BearerToken mskIamBearerToken(const AwsCredentials& credentials, const std::string& region, std::int64_t nowMs) {
    const std::string host = fmt::format("kafka.{}.amazonaws.com", region);
    const std::string url = fmt::format("https://{}/?{}&User-Agent={}", host,
                                        queryText(signConnect(credentials, region, host, nowMs)), kMskUserAgent);
    return {toBase64Url(url), "the AWS credentials in " + credentials.source, nowMs + kSignatureSeconds * 1000, {}};
}

}  // namespace brokerscope

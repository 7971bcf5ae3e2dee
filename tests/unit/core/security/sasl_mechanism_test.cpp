#include "core/base/strings/base64.h"
#include "core/security/msk_iam.h"
#include "core/security/scram.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::int64_t kSigningTimeMs = 1'767'323'045'000;  // 2026-01-02T03:04:05Z

std::unique_ptr<SaslMechanism> scramFor(const std::string& user, const std::string& password,
                                        const std::string& nonce) {
    SaslSettings settings;
    settings.kind = SaslKind::ScramSha256;
    settings.username = user;
    settings.password = password;
    return scramMechanism(settings, nonce);
}

// The example of RFC 7677.
TEST(Scram, C068ProofAndServerSignature) {
    const std::string nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    const auto scram = scramFor("user", "pencil", "rOprNGfwEbeRWgbNEkqO");
    EXPECT_EQ(scram->first().bytes, "n,,n=user,r=rOprNGfwEbeRWgbNEkqO");
    const SaslToken last = scram->respond("r=" + nonce + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096").value().value();
    EXPECT_EQ(last.bytes, "c=biws,r=" + nonce + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
    EXPECT_EQ(last.masked, "c=biws,r=" + nonce + ",p=" + std::string(44, '*'));
    EXPECT_EQ(scram->respond("").error().code(), "SASL_PROTOCOL");
    EXPECT_EQ(scram->respond("v=7rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=").error().code(), "SASL_PROTOCOL");
    EXPECT_FALSE(scram->respond("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=").value());
}

TEST(Scram, C068TheUserNameIsEscaped) {
    EXPECT_EQ(scramFor("a=b,c", "p", "n")->first().bytes, "n,,n=a=3Db=2Cc,r=n");
}

TEST(OAuthBearer, C067Separators) {
    OAuthSettings settings;
    settings.extensions = {{"logicalCluster", "x"}};
    const SaslToken token = oauthBearerMechanism(BearerToken::of("abc.def.ghi\n", "f", 0).value(), settings)->first();
    EXPECT_EQ(token.bytes, "n,,\001auth=Bearer abc.def.ghi\001logicalCluster=x\001\001");
    EXPECT_EQ(token.masked, "n,,\001auth=Bearer ***********\001logicalCluster=x\001\001");
}

TEST(OAuthBearer, TheExpiryIsCheckedBeforeSending) {
    const std::string jwt = unsecuredJwt("alice", {}, kSigningTimeMs);
    EXPECT_EQ(BearerToken::of(jwt, "f", kSigningTimeMs).value().claims, "sub=\"alice\", exp=2026-01-02T04:04:05.000Z");
    EXPECT_EQ(BearerToken::of(jwt, "f", kSigningTimeMs + 3'600'000).error().code(), "TOKEN_EXPIRED");
}

// Both signatures were computed with botocore.
TEST(MskIam, TheMechanismSignsTheBrokerName) {
    const std::string host = "b-1.lab.abc123.c2.kafka.eu-west-1.amazonaws.com";
    const auto mechanism =
        mskIamMechanism({"LABKEYID", "lab-secret", "", ""}, awsRegion("", host).value(), host, kSigningTimeMs);
    const auto payload = nlohmann::json::parse(mechanism->first().bytes);
    EXPECT_EQ(payload["x-amz-signature"], "1a5f6937f66fc574a76ff231524cc0397f86c39ecd9e12b68acb2c61effea16c");
    EXPECT_EQ(payload["action"], "kafka-cluster:Connect");
    EXPECT_EQ(payload["version"], "2020_10_22");
}

TEST(MskIam, TheRegionMayBeAnywhereInTheName) {
    EXPECT_EQ(awsRegion("", "vpce-0a1-b2.vpce-svc-3c.us-east-1.vpce.amazonaws.com").value(), "us-east-1");
    EXPECT_EQ(awsRegion("", "b-1.eu-west-1-copy.c2.kafka.ap-southeast-2.amazonaws.com").value(), "ap-southeast-2");
    EXPECT_EQ(awsRegion("", "kafka-us-gov-west-1.example.invalid").value(), "us-gov-west-1");
    EXPECT_EQ(awsRegion("eu-north-1", "b-1.kafka.us-east-1.amazonaws.com").value(), "eu-north-1");
}

TEST(MskIam, TheBearerTokenIsASignedUrl) {
    const BearerToken token = mskIamBearerToken({"LABKEYID", "lab-secret", "a/b+c=", ""}, "eu-west-1", kSigningTimeMs);
    const std::string url(asText(fromBase64(token.value).value()));
    EXPECT_THAT(url, ::testing::StartsWith("https://kafka.eu-west-1.amazonaws.com/?Action=kafka-cluster%3AConnect&"));
    EXPECT_THAT(
        url, ::testing::HasSubstr("X-Amz-Signature=d2bd32b7d97c413a80e640682eb1016e0f91dafa347d4fe0bc671c704870113e&"));
}

}  // namespace
}  // namespace brokerscope

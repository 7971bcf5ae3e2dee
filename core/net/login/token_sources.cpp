#include "core/net/login/token_sources.h"

#include "core/base/strings/text_conversion.h"
#include "core/base/strings/text_scan.h"
#include "core/net/login/await_source.h"
#include "core/net/login/child_process.h"
#include "core/net/login/token_endpoint_trust.h"
#include "core/security/config_text.h"
#include "core/security/msk_iam.h"
#include "core/security/redaction.h"
#include "core/security/security_error.h"

#include <QDateTime>
#include <QNetworkAccessManager>
#include <QNetworkReply>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr qint64 kMaxTokenSourceBytes = 1 << 20;
constexpr qsizetype kQuotedErrorBytes = 300;
// The defaults of Kafka's sasl.login.retry.backoff.ms and sasl.login.retry.backoff.max.ms.
constexpr std::chrono::milliseconds kFirstTokenRetryDelay{100};
constexpr std::chrono::milliseconds kMaxTokenRetryTime{10'000};

// The command line may hold secrets, so messages name its key.
Result<std::string> commandOutput(const std::string& command, const std::string& key, const TokenWait& wait,
                                  const QProcessEnvironment& environment = QProcessEnvironment::systemEnvironment()) {
    ChildProcess process(groupForPrompts(), environment);
    process.setStandardInputFile(QProcess::nullDevice());
    process.startCommandLine(QString::fromStdString(command));
    QByteArray errors;
    QObject::connect(&process, &QProcess::readyReadStandardError, &process,
                     [&] { errors = (errors + process.readAllStandardError()).left(kQuotedErrorBytes); });
    std::string problem = awaitSource(
        process, [&process] { return process.state() == QProcess::NotRunning; }, wait, kMaxTokenSourceBytes);
    if (!problem.empty()) {
        process.end();
    } else if (process.error() != QProcess::UnknownError) {
        problem = process.errorString().toStdString();
    } else if (process.exitCode() != 0) {
        problem = fmt::format("exit status {}: {}", process.exitCode(), errors.trimmed().toStdString());
    }
    if (!problem.empty()) {
        return securityError(MessageId::TokenEndpoint, fmt::format("{} failed: {}", key, problem),
                             "Try the command in a terminal.");
    }
    return process.readAllStandardOutput().toStdString();
}

// AWS's tools prefer keys in the environment to AWS_PROFILE, so a configured profile has to displace them.
QProcessEnvironment awsEnvironment(const std::string& profile) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (!profile.empty()) {
        for (const char* name :
             {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_SECURITY_TOKEN",
              "AWS_DEFAULT_PROFILE", "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE"}) {
            environment.remove(QLatin1String(name));
        }
        environment.insert(QStringLiteral("AWS_PROFILE"), QString::fromStdString(profile));
    }
    return environment;
}

QByteArray basicCredentials(const OAuthSettings& oauth) {
    const auto encoded = [&oauth](const std::string& text) {
        const QByteArray bytes = QByteArray::fromStdString(text);
        // As java.net.URLEncoder does it.
        return oauth.urlEncodesCredentials ? bytes.toPercentEncoding(" *", "~").replace(' ', '+') : bytes;
    };
    return QByteArray(encoded(oauth.clientId) + ':' + encoded(oauth.clientSecret)).toBase64();
}

// The client credentials grant (RFC 6749, 4.4). A redirect is not followed: it would take the secret along.
QNetworkRequest tokenRequest(const OAuthSettings& oauth) {
    QNetworkRequest request(QUrl(QString::fromStdString(oauth.endpoint)));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setRawHeader("Authorization", "Basic " + basicCredentials(oauth));
    request.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    request.setRawHeader("Accept", "application/json");
    return request;
}

struct TokenResponse {
    int status = 0;       // 0: there is none
    std::string problem;  // why the body is not known; empty: it is
    std::string body = {};
    std::chrono::seconds retryAfter{0};
};

// Empty if `object` is no object, or has no such string.
std::string tokenResponseText(const nlohmann::json& object, std::string_view key) {
    const auto found = object.find(key);
    if (found == object.end() || !found->is_string()) {
        return {};
    }
    return found->get<std::string>();
}

// 0 if the response has no usable one.
std::int64_t tokenLifetimeMs(const nlohmann::json& object) {
    const auto found = object.find("expires_in");
    if (found == object.end() || !found->is_number()) {
        return 0;
    }
    const auto seconds = found->get<double>();
    if (seconds < 1 || seconds > std::numeric_limits<std::int32_t>::max()) {
        return 0;
    }
    return std::chrono::milliseconds(std::chrono::seconds(static_cast<std::int32_t>(seconds))).count();
}

// Errors: BadConfig.
Result<TokenResponse> postTokenRequest(const OAuthSettings& oauth, const TokenWait& wait) {
    QNetworkRequest request = tokenRequest(oauth);
    TokenEndpointTrust trust;
    if (const auto prepared = trust.prepare(request, oauth); !prepared) {
        return std::unexpected(prepared.error());
    }
    QByteArray form = "grant_type=client_credentials";
    for (const auto& [field, value] : {std::pair{"&scope=", oauth.scope}, {"&audience=", oauth.audience}}) {
        if (!value.empty()) {
            form += field + QByteArray::fromStdString(value).toPercentEncoding();
        }
    }
    QNetworkAccessManager network;
    QNetworkReply* reply = network.post(request, form);
    trust.watch(*reply);
    reply->setReadBufferSize(2 * kMaxTokenSourceBytes);
    std::string problem = awaitSource(
        *reply, [reply] { return reply->isFinished(); }, wait, kMaxTokenSourceBytes);
    if (!trust.rejection().empty()) {
        problem = trust.rejection();
    }
    const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (problem.empty() && status == 0) {
        problem = reply->errorString().toStdString();
    }
    return TokenResponse{status, problem, reply->isOpen() ? reply->readAll().toStdString() : "",
                         std::chrono::seconds(reply->rawHeader("Retry-After").toInt())};
}

// Half of the timeout is left for the login, so that the endpoint's error is reported rather than a timeout.
Result<TokenResponse> postWithRetries(const OAuthSettings& oauth, const TokenWait& wait) {
    const QDeadlineTimer deadline(std::min(kMaxTokenRetryTime, wait.timeout / 2));
    auto response = postTokenRequest(oauth, wait);
    for (std::chrono::milliseconds backoff = kFirstTokenRetryDelay; response && isRetriableStatus(response->status);
         backoff *= 2) {
        if (!awaitRetry(std::max<std::chrono::milliseconds>(backoff, response->retryAfter), deadline, wait.cancel)) {
            break;
        }
        response = postTokenRequest(oauth, {wait.timeout / 2, wait.cancel});
    }
    return response;
}

// `shown` names the endpoint in messages. Kafka's HttpJwtRetriever also takes status 201 and an id_token.
Result<BearerToken> endpointToken(const OAuthSettings& oauth, const std::string& shown, const TokenWait& wait) {
    constexpr int kHttpOk = 200;
    constexpr int kHttpCreated = 201;
    const auto response = postWithRetries(oauth, wait);
    if (!response) {
        return std::unexpected(response.error());
    }
    const nlohmann::json body = nlohmann::json::parse(response->body, nullptr, false);
    std::string text = tokenResponseText(body, "access_token");
    if (text.empty()) {
        text = tokenResponseText(body, "id_token");
    }
    std::string problem = response->problem;
    if (problem.empty() && (response->status == kHttpOk || response->status == kHttpCreated) && !text.empty()) {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        return BearerToken::of(text, shown, now).transform([&](BearerToken token) {
            if (const std::int64_t lifetimeMs = tokenLifetimeMs(body); !token.expiresAtMs && lifetimeMs > 0) {
                token.expiresAtMs = now + lifetimeMs;
            }
            return token;
        });
    }
    if (problem.empty()) {
        std::string reason = tokenResponseText(body, "error");
        if (reason.empty()) {
            reason = "no access_token";
        }
        reason += ' ' + tokenResponseText(body, "error_description");
        problem = fmt::format("HTTP {}, {}", response->status, leadingCharacters(trimmed(reason), kQuotedErrorBytes));
    }
    std::string advice = credentialAdvice(
        "client secret", oauth.clientSecret,
        credentialAdvice("client id", oauth.clientId, "Check the client id, the client secret and the scope."));
    if (response->status == 0) {
        advice = "Check the URL; a private CA goes into https.ca.location.";
    } else if (isRetriableStatus(response->status)) {
        advice = "The endpoint is busy or failing. Try again later.";
    }
    return securityError(MessageId::TokenEndpoint, fmt::format("The token endpoint {} failed: {}", shown, problem),
                         advice);
}

}  // namespace

Result<AwsCredentials> obtainAwsCredentials(const AwsSettings& settings, const TokenWait& wait) {
    const std::string key = "sasl.aws.credentials.command";
    if (settings.credentialsCommand.empty()) {
        return localAwsCredentials(settings.profile);
    }
    return commandOutput(settings.credentialsCommand, key, wait, awsEnvironment(settings.profile))
        .and_then([&key](const std::string& output) { return awsCredentialsOfJson(output, key); });
}

Result<BearerToken> obtainBearerToken(const SaslSettings& settings, const std::string& host, const TokenWait& wait) {
    const OAuthSettings& oauth = settings.oauth;
    const auto asToken = [](const std::string& source) {
        return [source](const std::string& bytes) {
            return decodeConfigText(bytes, source).and_then([&source](const std::string& text) {
                return BearerToken::of(text, source, QDateTime::currentMSecsSinceEpoch());
            });
        };
    };
    if (oauth.isAwsIam) {
        return awsRegion(settings.aws.region, host).and_then([&](const std::string& region) {
            return obtainAwsCredentials(settings.aws, wait).transform([&](const AwsCredentials& credentials) {
                return mskIamBearerToken(credentials, region, QDateTime::currentMSecsSinceEpoch());
            });
        });
    }
    if (!oauth.token.empty()) {
        return asToken("sasl.oauthbearer.token")(oauth.token);
    }
    if (const std::string key = "sasl.oauthbearer.token.command"; !oauth.command.empty()) {
        return commandOutput(oauth.command, key, wait).and_then(asToken(key));
    }
    const QUrl url(QString::fromStdString(oauth.endpoint));
    const bool isFile = oauth.endpoint.starts_with("file:");
    const std::string location =
        (isFile ? url.toLocalFile() : url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery)).toStdString();
    const bool isProvided = std::ranges::count(settings.provided, oauth.endpoint, &ProvidedValue::value) > 0;
    const std::string shown = isProvided ? "sasl.oauthbearer.token.endpoint.url" : location;
    if (isFile) {
        return readSecurityFile(location)
            .transform_error([&](const Error& error) {
                return redacted(error, {{location, shown}});
            })
            .and_then(asToken(shown));
    }
    if (oauth.endpoint.empty()) {
        return asToken("the unsecured login")(
            unsecuredJwt(oauth.unsecuredSubject, oauth.unsecuredScopes, QDateTime::currentMSecsSinceEpoch()));
    }
    return endpointToken(oauth, shown, wait);
}

}  // namespace brokerscope

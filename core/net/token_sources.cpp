#include "core/net/token_sources.h"

#include "core/security/config_text.h"
#include "core/security/msk_iam.h"
#include "core/security/security_error.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QEventLoop>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QProcess>
#include <QSslConfiguration>
#include <QTimer>

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr qint64 kMaxTokenSourceBytes = 1 << 20;
constexpr int kTokenPollMs = 10;
constexpr qsizetype kQuotedErrorBytes = 300;

// Runs this thread's events until `isDone`. Returns why it gave up; empty if it did not.
std::string awaitSource(const QIODevice& source, const std::function<bool()>& isDone, const TokenWait& wait) {
    const QDeadlineTimer deadline(wait.timeout);
    QEventLoop loop;
    QTimer poll;
    std::string problem;
    poll.callOnTimeout(&loop, [&] {
        if (source.bytesAvailable() > kMaxTokenSourceBytes) {
            problem = "it sent more than 1 MiB";
        } else if (!isDone() && (deadline.hasExpired() || wait.cancel.isCancelled())) {
            problem = fmt::format("it did not finish within {} ms", wait.timeout.count());
        }
        if (!problem.empty() || isDone()) {
            loop.quit();
        }
    });
    poll.start(kTokenPollMs);
    loop.exec();
    return problem;
}

// The command line may hold secrets, so messages name its key.
Result<std::string> commandOutput(const std::string& command, const std::string& key, const TokenWait& wait) {
    QProcess process;
    process.setStandardInputFile(QProcess::nullDevice());
#ifdef Q_OS_WIN
    process.startCommand(QString::fromStdString(command));
#else
    process.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), QString::fromStdString(command)});
#endif
    QByteArray errors;
    QObject::connect(&process, &QProcess::readyReadStandardError, &process,
                     [&] { errors = (errors + process.readAllStandardError()).left(kQuotedErrorBytes); });
    std::string problem = awaitSource(
        process, [&process] { return process.state() == QProcess::NotRunning; }, wait);
    if (!problem.empty()) {
        process.kill();
        process.waitForFinished();
    } else if (process.error() != QProcess::UnknownError) {
        problem = process.errorString().toStdString();
    } else if (process.exitCode() != 0) {
        problem = fmt::format("exit status {}: {}", process.exitCode(), errors.trimmed().toStdString());
    }
    if (!problem.empty()) {
        return securityError(message::kTokenEndpoint, fmt::format("{} failed: {}", key, problem),
                             "Try the command in a terminal.");
    }
    return process.readAllStandardOutput().toStdString();
}

// The client credentials grant (RFC 6749, 4.4). A redirect is not followed: it would take the secret along.
QNetworkRequest tokenRequest(const OAuthSettings& oauth) {
    QNetworkRequest request(QUrl(QString::fromStdString(oauth.endpoint)));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setRawHeader("Authorization",
                         "Basic " + QByteArray::fromStdString(oauth.clientId + ':' + oauth.clientSecret).toBase64());
    request.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    request.setRawHeader("Accept", "application/json");
    if (!oauth.endpointCaFile.empty()) {
        QSslConfiguration tls = request.sslConfiguration();
        tls.setCaCertificates(QSslCertificate::fromPath(QString::fromStdString(oauth.endpointCaFile)));
        request.setSslConfiguration(tls);
    }
    return request;
}

Result<BearerToken> endpointToken(const OAuthSettings& oauth, const TokenWait& wait) {
    const QNetworkRequest request = tokenRequest(oauth);
    const std::string shown = request.url().toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery).toStdString();
    QByteArray form = "grant_type=client_credentials";
    if (!oauth.scope.empty()) {
        form += "&scope=" + QByteArray::fromStdString(oauth.scope).toPercentEncoding();
    }
    QNetworkAccessManager network;
    QNetworkReply* reply = network.post(request, form);
    reply->setReadBufferSize(2 * kMaxTokenSourceBytes);
    std::string problem = awaitSource(
        *reply, [reply] { return reply->isFinished(); }, wait);
    const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const QJsonObject body = QJsonDocument::fromJson(reply->readAll()).object();
    if (problem.empty() && status == 200 && body[u"access_token"].isString()) {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        return BearerToken::of(body[u"access_token"].toString().toStdString(), shown, now).map([&](BearerToken token) {
            if (const int seconds = body[u"expires_in"].toInt(); !token.expiresAtMs && seconds > 0) {
                token.expiresAtMs = now + qint64{seconds} * 1000;
            }
            return token;
        });
    }
    if (problem.empty()) {
        const QString reason =
            body[u"error"].toString(QStringLiteral("no access_token")) + u' ' + body[u"error_description"].toString();
        problem = status == 0
                      ? reply->errorString().toStdString()
                      : fmt::format("HTTP {}, {}", status, reason.trimmed().left(kQuotedErrorBytes).toStdString());
    }
    return securityError(message::kTokenEndpoint, fmt::format("The token endpoint {} failed: {}", shown, problem),
                         status == 0 ? "Check the URL; a private CA goes into https.ca.location."
                                     : "Check the client id, the client secret and the scope.");
}

}  // namespace

Result<AwsCredentials> obtainAwsCredentials(const AwsSettings& settings, const TokenWait& wait) {
    const std::string key = "sasl.aws.credentials.command";
    if (settings.credentialsCommand.empty()) {
        return localAwsCredentials(settings.profile);
    }
    return commandOutput(settings.credentialsCommand, key, wait).and_then([&key](const std::string& output) {
        return awsCredentialsOfJson(output, key);
    });
}

Result<BearerToken> obtainBearerToken(const SaslSettings& settings, const std::string& host, const TokenWait& wait) {
    const OAuthSettings& oauth = settings.oauth;
    const auto asToken = [](const std::string& source) {
        return [source](const std::string& text) {
            return BearerToken::of(configTextAsUtf8(text), source, QDateTime::currentMSecsSinceEpoch());
        };
    };
    if (oauth.isAwsIam) {
        return awsRegion(settings.aws.region, host).and_then([&](const std::string& region) {
            return obtainAwsCredentials(settings.aws, wait).map([&](const AwsCredentials& credentials) {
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
    if (oauth.endpoint.starts_with("file:")) {
        const std::string path = QUrl(QString::fromStdString(oauth.endpoint)).toLocalFile().toStdString();
        return readSecurityFile(path).and_then(asToken(path));
    }
    if (oauth.endpoint.empty()) {
        return asToken("unsecuredLoginStringClaim_sub")(
            unsecuredJwt(oauth.unsecuredSubject, QDateTime::currentMSecsSinceEpoch()));
    }
    return endpointToken(oauth, wait);
}

}  // namespace brokerscope

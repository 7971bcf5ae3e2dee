#include "core/net/detail/registry_client.h"

#include "core/net/detail/await_source.h"
#include "core/net/detail/token_endpoint_trust.h"
#include "core/payloads/detail/json_access.h"
#include "core/payloads/detail/schema_store.h"
#include "core/security/config_text.h"
#include "core/security/tls_context.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

#include <fmt/format.h>

namespace brokerscope {

namespace {

QUrl originOfUrl(QUrl url) {
    url.setPort(url.port(url.scheme() == u"https" ? 443 : 80));
    return url.adjusted(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveFragment);
}

// Apicurio's own API returns the text alone.
PayloadFormat formatOfSchemaText(const std::string& text, const Limits& limits) {
    return AvroSchema().add(text, limits) || text.find("\"fields\"") != std::string::npos ? PayloadFormat::Avro
           : parseJson(text, limits)                                                      ? PayloadFormat::Json
                                                                                          : PayloadFormat::Protobuf;
}

class RegistryServer {
public:
    RegistryServer(const std::string& url, RegistrySettings settings, RegistryAccess access)
        : m_url(QUrl(QString::fromStdString(url)).adjusted(QUrl::StripTrailingSlash))
        , m_settings(std::move(settings))
        , m_access(std::move(access)) {
        const auto configured = std::ranges::find(m_settings.urls, originOfUrl(m_url), [](const std::string& each) {
            return originOfUrl(QUrl(QString::fromStdString(each)));
        });
        if (!m_settings.urls.empty() && configured == m_settings.urls.end()) {
            const StoreSource trust = m_settings.tls.trust;
            m_settings = {};
            m_settings.tls.trust = trust;
        }
        if (m_settings.userInfo.empty() && !m_url.userName().isEmpty()) {
            m_settings.userInfo = QString(m_url.userName() + u':' + m_url.password()).toStdString();
        }
        m_url = m_url.adjusted(QUrl::RemoveUserInfo);
        // An "@" that is left belongs to a password with an unescaped "/".
        m_isValid = m_url.isValid() && (m_url.scheme() == u"http" || m_url.scheme() == u"https") &&
                    !m_url.host().isEmpty() && !m_url.toString().contains(u'@');
        m_name =
            m_isValid ? "schema registry " + m_url.toString(QUrl::RemoveQuery).toStdString() : "the schema registry";
    }

    Result<SchemaText> find(const SchemaKey& key, const CancelToken& cancel) {
        const QString path = m_url.path(QUrl::FullyEncoded);
        const QString apicurio =
            path.contains(u"/apis/") ? path.left(path.lastIndexOf(u"/apis/")) + QStringLiteral("/apis") : QString();
        const QString base = path.endsWith(u"/registry/v2")   ? apicurio + QStringLiteral("/ccompat/v6")
                             : path.endsWith(u"/registry/v3") ? apicurio + QStringLiteral("/ccompat/v7")
                             : path == u"/"                   ? QString()
                                                              : path;
        const QString number =
            key.number == SchemaKey::kLatest ? QStringLiteral("latest") : QString::number(key.number);
        const QString text = QString::fromLatin1(QByteArray::fromStdString(key.text).toPercentEncoding());
        switch (key.kind) {
            case SchemaKey::Kind::Id:
                return registered(base + QStringLiteral("/schemas/ids/") + number, key, cancel);
            case SchemaKey::Kind::Guid:
                return registered(base + QStringLiteral("/schemas/guids/") + text, key, cancel);
            case SchemaKey::Kind::Subject:
                return registered(base + QStringLiteral("/subjects/") + text + QStringLiteral("/versions/") + number,
                                  key, cancel);
            default:
                return key.kind == SchemaKey::Kind::GlobalId && !apicurio.isEmpty()
                           ? artifact(apicurio + QStringLiteral("/registry/v2/ids/globalIds/") + number, key, cancel)
                           : failure(message::kSchemaNotFound, {key.toString(), m_name});
        }
    }

private:
    tl::unexpected<Error> unavailable(const std::string& reason) const {
        return failure(message::kSchemaUnavailable, {m_name, reason});
    }

    Result<SchemaText> registered(const QString& path, const SchemaKey& key, const CancelToken& cancel) {
        return get(path, key, cancel).and_then([&](const std::string& body) -> Result<SchemaText> {
            SchemaText schema = schemaTextOf(parseJson(body, m_access.limits).value_or(JsonValue()), m_name);
            schema.id = key.kind == SchemaKey::Kind::Id ? key.number : schema.id;
            return schema.text.empty() ? unavailable("the response has no schema. Check the URL")
                                       : Result<SchemaText>(schema);
        });
    }

    Result<SchemaText> artifact(const QString& path, const SchemaKey& key, const CancelToken& cancel) {
        return get(path, key, cancel).map([&](const std::string& body) {
            SchemaText schema{formatOfSchemaText(body, m_access.limits), body, 0, {}, m_name};
            const auto list =
                parseJson(get(path + QStringLiteral("/references"), key, cancel).value_or(""), m_access.limits);
            for (const JsonValue& each :
                 list && list->as<JsonValue::Array>() != nullptr ? *list->as<JsonValue::Array>() : JsonValue::Array()) {
                const qlonglong version =
                    QByteArray::fromStdString(memberAs<std::string>(each, "version")).toLongLong();
                schema.references.push_back(
                    {memberAs<std::string>(each, "name"),
                     {SchemaKey::Kind::Subject, version, memberAs<std::string>(each, "artifactId")}});
            }
            return schema;
        });
    }

    Result<void> prepare(QNetworkRequest& request, detail::TokenEndpointTrust& trust, const CancelToken& cancel) {
        if (!m_isValid) {
            return failure(MessageId::Other, {"the URL is not http[s]://HOST[:PORT][/PATH]"});
        }
        request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
        request.setRawHeader("Accept", "application/vnd.schemaregistry.v1+json, application/json, */*");
        for (const auto& [name, value] : m_settings.headers) {
            if (!value.empty()) {
                request.setRawHeader(name.c_str(), QByteArray::fromStdString(value).simplified());
            }
        }
        if (m_settings.bearer &&
            m_token.expiresAtMs.value_or(0) < QDateTime::currentMSecsSinceEpoch() + m_access.timeout.count()) {
            const auto token = obtainBearerToken(*m_settings.bearer, {}, {m_access.timeout, cancel});
            if (!token) {
                return tl::unexpected(token.error());
            }
            m_token = *token;
        }
        if (m_settings.bearer) {
            request.setRawHeader("Authorization", "Bearer " + QByteArray::fromStdString(m_token.value));
        } else if (!m_settings.userInfo.empty()) {
            request.setRawHeader("Authorization", "Basic " + QByteArray::fromStdString(m_settings.userInfo).toBase64());
        }
        if (m_url.scheme() != u"https") {
            return {};
        }
        return (m_tls != nullptr ? m_tls : TlsContext::create(m_settings.tls)).map([&](const auto& context) {
            trust.prepare(request, m_tls = context);
        });
    }

    tl::unexpected<Error> markDown(std::string reason, const CancelToken& cancel) {
        m_downReason = std::move(reason);
        m_downUntil = cancel.isCancelled() ? QDeadlineTimer() : QDeadlineTimer(SchemaStore::kRetryAfter);
        return unavailable(m_downReason);
    }

    Result<std::string> get(const QString& path, const SchemaKey& key, const CancelToken& cancel) {
        if (!m_downUntil.hasExpired()) {
            return unavailable(m_downReason);
        }
        QUrl url = m_url;
        url.setPath(path, QUrl::TolerantMode);
        QNetworkRequest request(url);
        detail::TokenEndpointTrust trust;
        if (const auto prepared = prepare(request, trust, cancel); !prepared) {
            return markDown(prepared.error().text(), cancel);
        }
        const auto& socks = m_access.socks5;
        QNetworkAccessManager network;
        network.setProxy(socks ? QNetworkProxy(QNetworkProxy::Socks5Proxy, QString::fromStdString(socks->address.host),
                                               socks->address.port, QString::fromStdString(socks->user),
                                               QString::fromStdString(socks->password))
                               : QNetworkProxy(QNetworkProxy::NoProxy));
        QNetworkReply* reply = network.get(request);
        trust.watch(*reply);
        const auto maxBytes = static_cast<qint64>(std::min<std::uint64_t>(m_access.limits.schemaFile, INT32_MAX));
        reply->setReadBufferSize(2 * maxBytes);
        const std::string problem = awaitSource(
            *reply, [reply] { return reply->isFinished(); }, {m_access.timeout, cancel}, maxBytes);
        const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        if (!trust.rejection().empty()) {
            return markDown(trust.rejection() + ". Check schema.registry.ssl.truststore.location", cancel);
        }
        if (!problem.empty() || status == 0 || (status == 200 && reply->error() != QNetworkReply::NoError)) {
            return markDown(problem.empty() ? reply->errorString().toStdString() : problem, cancel);
        }
        if (status == 401) {
            return markDown("HTTP 401. Check basic.auth.user.info or bearer.auth.token", cancel);
        }
        if (status != 200) {
            return status == 404 ? failure(message::kSchemaNotFound, {key.toString(), m_name})
                                 : unavailable(fmt::format("HTTP {} for {}{}", status, key.toString(),
                                                           status / 100 == 3 ? "; redirects are not followed" : ""));
        }
        return reply->readAll().toStdString();
    }

    QUrl m_url;
    RegistrySettings m_settings;
    RegistryAccess m_access;
    bool m_isValid = false;
    std::string m_name;
    std::shared_ptr<const TlsContext> m_tls;
    BearerToken m_token;
    QDeadlineTimer m_downUntil;
    std::string m_downReason;
};

}  // namespace

SchemaSource registrySource(const RegistryAccess& access) {
    const auto settings = registrySettings(access.config);
    std::vector<RegistryServer> servers;
    for (const std::string& url : !settings             ? std::vector<std::string>()
                                  : access.urls.empty() ? settings->urls
                                                        : splitList(access.urls, ", ")) {
        servers.emplace_back(url, *settings, access);
    }
    return [servers, problem = settings ? "it has no URL" : settings.error().text()](
               const SchemaKey& key, const CancelToken& cancel) mutable {
        Result<SchemaText> found = failure(message::kSchemaUnavailable, {"the schema registry", problem});
        for (auto server = servers.begin();
             server != servers.end() && !found && found.error().id != message::kSchemaNotFound; ++server) {
            found = server->find(key, cancel);
        }
        return found;
    };
}

}  // namespace brokerscope

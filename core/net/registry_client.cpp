#include "core/net/registry_client.h"

#include "core/net/login/await_source.h"
#include "core/net/login/token_endpoint_trust.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/schema_store.h"
#include "core/security/config_text.h"
#include "core/security/tls/tls_context.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QRandomGenerator>

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

namespace {

QUrl originOfUrl(QUrl url) {
    url.setPort(url.port(url.scheme() == u"https" ? 443 : 80));
    return url.adjusted(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveFragment);
}

// As in Confluent's RetryExecutor. Its first delay is up to 1 s, which is long for a window.
constexpr int kMaxRegistryRetries = 3;
constexpr int kFirstRetryDelayMs = 250;

struct RegistryResponse {
    int status = 0;  // 0: there is none, and `body` is the reason
    std::string body = {};
    bool isRetriable = false;
    std::chrono::milliseconds retryAfter{0};
};

// Confluent's registry recognizes a context by its literal colons.
QString urlSegment(std::string_view text) {
    return QString::fromLatin1(QByteArray(text.data(), std::ssize(text)).toPercentEncoding(":"));
}

template <typename T>
bool isSchemaNotFound(const Result<T>& result) {
    return !result && result.error().id == MessageId::SchemaNotFound;
}

// Apicurio's own API returns the text alone.
PayloadFormat formatOfSchemaText(const SchemaText& schema, const Limits& limits) {
    const auto missing = AvroSchema::namesOf(schema.text, limits).missing;
    const bool usesReference = std::ranges::any_of(
        schema.references, [&missing](const SchemaText::Reference& each) { return missing.contains(each.name); });
    if (usesReference || AvroSchema().add(schema.text, limits) || schema.text.find("\"fields\"") != std::string::npos) {
        return PayloadFormat::Avro;
    }
    return parseJson(schema.text, limits) ? PayloadFormat::Json : PayloadFormat::Protobuf;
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
        const QString path = m_url.path(QUrl::FullyEncoded);
        const QString apis = path.left(path.lastIndexOf(u"/apis/")) + QStringLiteral("/apis");
        m_apicurio = path.contains(u"/apis/") ? apis + QStringLiteral("/registry/v2") : QString();
        m_isNative = path.endsWith(u"/apis/registry/v2") || path.endsWith(u"/apis/registry/v3");
        m_base = path == u"/" ? QString() : path;
        if (m_isNative) {
            m_base = apis + (path.endsWith(u'2') ? QStringLiteral("/ccompat/v6") : QStringLiteral("/ccompat/v7"));
        }
    }

    Result<SchemaText> find(const SchemaKey& key, const CancelToken& cancel) {
        auto found = lookUp(key, cancel);
        // Apicurio 3 still has its own API in v2, but Confluent's only from v7 on.
        if (m_isNative && m_base.endsWith(u"/v6") && isSchemaNotFound(found)) {
            m_base.back() = u'7';
            found = lookUp(key, cancel);
            if (!found) {
                m_base.back() = u'6';
            }
        }
        return found;
    }

private:
    using References = std::vector<SchemaText::Reference>;

    Result<SchemaText> lookUp(const SchemaKey& key, const CancelToken& cancel) {
        switch (key.kind) {
            case SchemaKey::Kind::Id:
                return findId(key, cancel);
            case SchemaKey::Kind::Guid:
                return findGuid(key, cancel);
            case SchemaKey::Kind::Subject:
                return findVersion(key, cancel);
            default:
                break;
        }
        if (key.kind != SchemaKey::Kind::GlobalId || m_apicurio.isEmpty()) {
            return failure(MessageId::SchemaNotFound, {key.toString(), m_name});
        }
        const QString path = m_apicurio + QStringLiteral("/ids/globalIds/") + QString::number(key.number);
        return artifactReferences(path, key, cancel).and_then([&](const References& references) {
            return artifact(path, references, key, cancel);
        });
    }

    std::unexpected<Error> unavailable(const std::string& reason) const {
        return failure(MessageId::SchemaUnavailable, {m_name, reason});
    }

    Result<JsonValue> getJson(const QString& path, const SchemaKey& key, const CancelToken& cancel) {
        return get(path, key, cancel).transform([this](const std::string& body) {
            return parseJson(body, m_access.limits).value_or(JsonValue());
        });
    }

    Result<SchemaText> schemaIn(const Result<JsonValue>& response, std::string_view context = {}) const {
        return response.and_then([&](const JsonValue& object) -> Result<SchemaText> {
            SchemaText schema = schemaTextOf(object, m_name, context);
            return schema.text.empty() ? unavailable("the response has no schema. Check the URL")
                                       : Result<SchemaText>(schema);
        });
    }

    Result<SchemaText> findId(const SchemaKey& key, const CancelToken& cancel) {
        const QString number = QString::number(key.number);
        // Confluent's API has no place for the group of a reference.
        if (m_isNative) {
            const QString path = m_apicurio + QStringLiteral("/ids/contentIds/") + number;
            const auto references = artifactReferences(path, key, cancel);
            if (!references || !references->empty()) {
                return references.and_then([&](const References& all) { return artifact(path, all, key, cancel); });
            }
        }
        const QString path = m_base + QStringLiteral("/schemas/ids/") + number;
        const bool hasSubject = !key.text.empty() && m_apicurio.isEmpty();
        auto response =
            getJson(hasSubject ? path + QStringLiteral("?subject=") + urlSegment(key.text) : path, key, cancel);
        // The subject need not be named after the topic.
        if (hasSubject && isSchemaNotFound(response)) {
            response = getJson(path, key, cancel);
        }
        return schemaIn(response).transform([&key](SchemaText schema) {
            schema.id = key.number;
            return schema;
        });
    }

    Result<SchemaText> findGuid(const SchemaKey& key, const CancelToken& cancel) {
        const QString path = m_base + QStringLiteral("/schemas/guids/") + urlSegment(key.text);
        const auto response = getJson(path, key, cancel);
        if (!response || findMember(*response, "subject") != nullptr ||
            memberAs<JsonValue::Array>(*response, "references").empty()) {
            return schemaIn(response);
        }
        // A GUID holds in all contexts, but its references do not.
        const auto ids = getJson(path + QStringLiteral("/ids"), key, cancel);
        if (!ids && !isSchemaNotFound(ids)) {
            return std::unexpected(ids.error());
        }
        const auto* list = ids ? ids->as<JsonValue::Array>() : nullptr;
        const std::string name =
            list != nullptr && !list->empty() ? memberAs<std::string>(list->front(), "context") : "";
        const std::string qualified = ':' + name + ':';
        return schemaIn(response, contextOf(qualified));
    }

    Result<SchemaText> findVersion(const SchemaKey& key, const CancelToken& cancel) {
        const bool isLatest = key.number == SchemaKey::kLatest;
        const QString path = m_base + QStringLiteral("/subjects/") + urlSegment(key.text) +
                             QStringLiteral("/versions/") +
                             (isLatest ? QStringLiteral("latest") : QString::number(key.number));
        auto response = getJson(path, key, cancel);
        // Old records still refer to a version that was soft-deleted.
        if (!isLatest && isSchemaNotFound(response)) {
            response = getJson(path + QStringLiteral("?deleted=true"), key, cancel);
        }
        return schemaIn(response, contextOf(key.text));
    }

    // Apicurio's reference names a group, an artifact and a version that is any text. Each becomes a global id.
    Result<References> artifactReferences(const QString& path, const SchemaKey& key, const CancelToken& cancel) {
        const auto response = getJson(path + QStringLiteral("/references"), key, cancel);
        if (!response && !isSchemaNotFound(response)) {
            return std::unexpected(response.error());
        }
        const auto* list = response ? response->as<JsonValue::Array>() : nullptr;
        if (list != nullptr && list->size() > SchemaStore::kMaxReferences) {
            return unavailable(
                fmt::format("{} has more than {} references", key.toString(), SchemaStore::kMaxReferences));
        }
        References references;
        for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
            const auto id = globalIdOf((*list)[i], cancel);
            if (!id) {
                return failure(MessageId::SchemaUnavailable, {key.toString(), id.error().text()});
            }
            references.push_back({memberAs<std::string>((*list)[i], "name"), {SchemaKey::Kind::GlobalId, *id}});
        }
        return references;
    }

    Result<std::int64_t> globalIdOf(const JsonValue& reference, const CancelToken& cancel) {
        const std::string ownGroup = memberAs<std::string>(reference, "groupId");
        const std::string group = ownGroup.empty() ? "default" : ownGroup;
        const std::string artifact = memberAs<std::string>(reference, "artifactId");
        const std::string version = memberAs<std::string>(reference, "version");
        QString path = m_apicurio + QStringLiteral("/groups/") + urlSegment(group) + QStringLiteral("/artifacts/") +
                       urlSegment(artifact);
        if (!version.empty()) {
            path += QStringLiteral("/versions/") + urlSegment(version);
        }
        // Only for messages, where a file is shown as its text.
        const SchemaKey shown{SchemaKey::Kind::File, 0,
                              fmt::format("artifact {}/{} version {}", group, artifact, version)};
        return getJson(path + QStringLiteral("/meta"), shown, cancel).transform([](const JsonValue& metadata) {
            return memberAs<std::int64_t>(metadata, "globalId");
        });
    }

    Result<SchemaText> artifact(const QString& path, const References& references, const SchemaKey& key,
                                const CancelToken& cancel) {
        return get(path, key, cancel).transform([&](const std::string& body) {
            SchemaText schema{.text = body, .references = references, .origin = m_name};
            schema.format = formatOfSchemaText(schema, m_access.limits);
            return schema;
        });
    }

    Result<void> prepare(QNetworkRequest& request, TokenEndpointTrust& trust, const CancelToken& cancel) {
        if (!m_isValid) {
            return failure(
                MessageId::Other,
                {"the URL is not http[s]://HOST[:PORT][/PATH]; in a password, write / # , @ as %2F %23 %2C %40"});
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
                return std::unexpected(token.error());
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
        return (m_tls != nullptr ? m_tls : TlsContext::create(m_settings.tls)).transform([&](const auto& context) {
            trust.prepare(request, m_tls = context);
        });
    }

    std::unexpected<Error> markDown(std::string reason, const CancelToken& cancel) {
        m_downReason = std::move(reason);
        m_downUntil = cancel.isCancelled() ? QDeadlineTimer() : QDeadlineTimer(SchemaStore::kRetryAfter);
        return unavailable(m_downReason);
    }

    // `target` is a path, and may have a query.
    RegistryResponse send(const QString& target, const CancelToken& cancel) {
        QUrl url = m_url;
        url.setPath(target.section(u'?', 0, 0), QUrl::TolerantMode);
        if (const QString query = target.section(u'?', 1); !query.isEmpty()) {
            url.setQuery(url.hasQuery() ? url.query(QUrl::FullyEncoded) + u'&' + query : query);
        }
        QNetworkRequest request(url);
        TokenEndpointTrust trust;
        if (const auto prepared = prepare(request, trust, cancel); !prepared) {
            return {.body = prepared.error().text()};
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
            return {.body = trust.rejection() + ". Check schema.registry.ssl.truststore.location"};
        }
        if (!problem.empty()) {
            return {.body = problem};
        }
        if (status == 0 || (status == 200 && reply->error() != QNetworkReply::NoError)) {
            return {.body = reply->errorString().toStdString(),
                    .isRetriable = reply->error() != QNetworkReply::SslHandshakeFailedError};
        }
        return {.status = status,
                .body = reply->readAll().toStdString(),
                .isRetriable = isRetriableStatus(status),
                .retryAfter = std::chrono::seconds(reply->rawHeader("Retry-After").toInt())};
    }

    // All delays together stay below the timeout. Once retries have not helped, there are none for a minute.
    RegistryResponse sendWithRetries(const QString& target, const CancelToken& cancel) {
        const QDeadlineTimer deadline(m_access.timeout);
        RegistryResponse response = send(target, cancel);
        if (!m_noRetriesUntil.hasExpired()) {
            return response;
        }
        for (int retry = 0; response.isRetriable && retry < kMaxRegistryRetries; ++retry) {
            const int backoffMs = kFirstRetryDelayMs << retry;
            const std::chrono::milliseconds jittered(QRandomGenerator::global()->bounded(backoffMs / 2, backoffMs));
            if (!awaitRetry(std::max(jittered, response.retryAfter), deadline, cancel)) {
                break;
            }
            response = send(target, cancel);
        }
        if (response.isRetriable && !cancel.isCancelled()) {
            m_noRetriesUntil = QDeadlineTimer(SchemaStore::kRetryAfter);
        }
        return response;
    }

    Result<std::string> get(const QString& target, const SchemaKey& key, const CancelToken& cancel) {
        if (!m_downUntil.hasExpired()) {
            return unavailable(m_downReason);
        }
        RegistryResponse response = sendWithRetries(target, cancel);
        switch (response.status) {
            case 0:
                return markDown(std::move(response.body), cancel);
            case 200:
                return std::move(response.body);
            case 401:
                return markDown("HTTP 401. Check basic.auth.user.info or bearer.auth.token", cancel);
            case 404:
                return failure(MessageId::SchemaNotFound, {key.toString(), m_name});
            default:
                return unavailable(fmt::format("HTTP {} for {}{}", response.status, key.toString(),
                                               response.status / 100 == 3 ? "; redirects are not followed" : ""));
        }
    }

    QUrl m_url;
    RegistrySettings m_settings;
    RegistryAccess m_access;
    bool m_isValid = false;
    std::string m_name;
    QString m_base;           // the path of Confluent's API
    QString m_apicurio;       // that of Apicurio's own; empty for another registry
    bool m_isNative = false;  // the URL names Apicurio's own
    std::shared_ptr<const TlsContext> m_tls;
    BearerToken m_token;
    QDeadlineTimer m_noRetriesUntil;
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
        Result<SchemaText> found = failure(MessageId::SchemaUnavailable, {"the schema registry", problem});
        for (auto server = servers.begin();
             server != servers.end() && !found && found.error().id != MessageId::SchemaNotFound; ++server) {
            found = server->find(key, cancel);
        }
        return found;
    };
}

}  // namespace brokerscope

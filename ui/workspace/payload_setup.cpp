#include "ui/workspace/payload_setup.h"

#include "core/base/files/output_file.h"
#include "core/investigation/saved_view.h"
#include "core/workbench/recordings/saved_schemas.h"
#include "core/workbench/topics/schema_sources.h"
#include "ui/workspace/cluster_session.h"
#include "ui/workspace/window_settings.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>

namespace brokerscope {

namespace {

// Nothing: the file is invalid or of a later release, and must stay as it is.
std::optional<QJsonObject> readChosenDecoding(const QString& path) {
    QFile file(path);
    if (path.isEmpty() || !file.exists()) {
        return QJsonObject();
    }
    const QJsonObject stored =
        QJsonDocument::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).object();
    return stored[u"version"].toInt() == 1 ? std::optional(stored[u"sources"].toObject()) : std::nullopt;
}

}  // namespace

PayloadSetup::PayloadSetup(PageContext& context, ReadingContext reading, const WindowSettings& settings)
    : m_context(context)
    , m_reading(std::move(reading))
    , m_settings(settings)
    , m_chosen(readChosenDecoding(storePath()).value_or(QJsonObject())) {
    connect(&context.workspace, &Workspace::navigated, this, &PayloadSetup::update);
    connect(&context.session, &ClusterSession::leaving, this, [this] { std::exchange(m_connection, {}).cancel(); });
    connect(&context.session, &ClusterSession::connecting, this, &PayloadSetup::reload);
    connect(&context.session, &ClusterSession::clusterChanged, this, [this](const ClusterView& view) {
        // Cached schemas outlast a disconnect, as the records do.
        if (view.snapshot != nullptr && m_hasSchemasTopic != (view.snapshot->topic(kSchemasTopic) != nullptr)) {
            m_hasSchemasTopic = !m_hasSchemasTopic;
            reload();
        }
    });
    update();
}

QString PayloadSetup::storePath() const {
    return m_settings.dataFolder.isEmpty() ? QString() : m_settings.dataFolder + QStringLiteral("/decoding.json");
}

QString PayloadSetup::nameOf(const Source& source) const {
    return source.isLive() ? m_settings.bootstrap : QDir(source.paths.value(0)).absolutePath();
}

QString PayloadSetup::schemaLocation() const {
    return m_chosen[nameOf(m_context.workspace.source())][u"schemas"].toString();
}

// One at most: an id means something else in another registry.
std::vector<SchemaSource> PayloadSetup::schemaSources(const Source& source) const {
    RegistryAccess access{.config = {},
                          .urls = m_chosen[nameOf(source)][u"schemas"].toString().toStdString(),
                          .limits = m_reading.limits()};
    if (!source.isLive()) {
        for (const std::string& path : source.files.segments) {
            access.urls = access.urls.empty() ? schemasBeside(path, access.limits) : access.urls;
        }
    }
    SchemaSource refusal;
    if (m_settings.bootstrap == m_settings.profile.bootstrap) {
        access.config = m_settings.profile.clientConfig().and_then(&ClientConfig::resolved).value_or(ClientConfig());
        if (const auto cluster = m_settings.profile.clusterSettings()) {
            access.socks5 = cluster->socks5;
        } else if (!m_settings.profile.socks5.isEmpty() && (access.urls.empty() || isRegistryUrl(access.urls))) {
            // Without the tunnel, the same URL may be another registry.
            refusal = [reason = cluster.error().text()](const SchemaKey& key, const CancelToken&) {
                return failure(MessageId::SchemaUnavailable, {key.toString(), reason});
            };
        }
    }
    if (!access.urls.empty() || (!access.config.text("schema.registry.url").empty() && source.files.saved == nullptr)) {
        return {refusal ? refusal : schemaSourceAt(access)};
    }
    return source.isLive() && m_hasSchemasTopic ? std::vector{clusterSchemaSource(m_context.workbench, m_connection)}
                                                : std::vector<SchemaSource>();
}

ReadingContext::Payloads PayloadSetup::settingsOf(const Source& source) {
    ReadingContext::Payloads& cached = m_cache[{source.id, source.revision}];
    if (cached == nullptr) {
        const Limits& limits = m_reading.limits();
        PayloadSettings settings;
        SchemaCatalog saved =
            readSavedSchemas(source.files.saved != nullptr ? source.files.saved->schemas : "", settings, limits);
        const QJsonDocument topics(m_chosen.value(nameOf(source))[u"topics"].toObject());
        settings.addTopics(parseJson(topics.toJson().toStdString(), {}).value_or(JsonValue()));
        settings.schemas = std::make_shared<SchemaStore>(schemaSources(source), limits, std::move(saved));
        cached = std::make_shared<const PayloadSettings>(std::move(settings));
    }
    return cached;
}

void PayloadSetup::update() {
    const Workspace& workspace = m_context.workspace;
    std::erase_if(m_cache, [&workspace](const auto& each) { return !workspace.sources().contains(each.first.first); });
    const ReadingContext::Payloads live = settingsOf(workspace.sources().at(SourceId::Live));
    m_reading.setPayloads(showsSource(workspace.page()) ? settingsOf(workspace.source()) : live, live);
}

void PayloadSetup::reload() {
    m_cache.clear();
    update();
}

Result<void> PayloadSetup::choose(const QString& topic, const PayloadChoices& choices, const QString& location) {
    const QString path = storePath();
    const auto stored = readChosenDecoding(path);
    m_chosen = stored && !path.isEmpty() ? *stored : m_chosen;
    const QString name = nameOf(m_context.workspace.source());
    QJsonObject topics = m_chosen.value(name)[u"topics"].toObject();
    topics[topic] = QJsonObject{{QStringLiteral("key"), QString::fromStdString(choices[0].toString())},
                                {QStringLiteral("value"), QString::fromStdString(choices[1].toString())}};
    m_chosen[name] = QJsonObject{{QStringLiteral("schemas"), location}, {QStringLiteral("topics"), topics}};
    reload();
    if (path.isEmpty() || !stored) {
        return stored
                   ? Result<void>()
                   : failure(MessageId::FileUnwritable, {path.toStdString(), "it is invalid, or from a later release"});
    }
    QDir().mkpath(m_settings.dataFolder);
    const QJsonDocument all(QJsonObject{{QStringLiteral("version"), 1}, {QStringLiteral("sources"), m_chosen}});
    return saveFile(path.toStdString(), asBytes(all.toJson().toStdString()));
}

}  // namespace brokerscope

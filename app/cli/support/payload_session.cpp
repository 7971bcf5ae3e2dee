#include "app/cli/support/payload_session.h"

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/payloads/payload_encoder.h"
#include "core/payloads/schema_store.h"
#include "core/text/diagnostic_json.h"
#include "core/workbench/topics/schema_sources.h"
#include "core/workbench/topics/topic_row_fields.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace brokerscope {

void PayloadSession::addOptions(CLI::App& command) {
    m_commands.push_back(&command);
    command
        .add_option(
            "--schema-registry", m_location,
            "Registry URL, folder of ID.avsc, ID.proto and ID.json, or copy of _schemas (default: schema.registry.url)")
        ->type_name("URL");
    command
        .add_option("--value-as", m_formats[1],
                    "Format of values: auto, text, json, hex, int32, int64, double, uuid, protobuf, FILE.avsc, "
                    "FILE.proto:MESSAGE, id:N or latest")
        ->type_name("FORMAT");
    command.add_option("--key-as", m_formats[0], "Format of keys, as --value-as")->type_name("FORMAT");
}

std::shared_ptr<const PayloadSettings> PayloadSession::settingsWith(std::vector<SchemaSource> sources) const {
    return std::make_shared<const PayloadSettings>(
        PayloadSettings{std::make_shared<SchemaStore>(std::move(sources), m_limits), m_choices});
}

Result<void> PayloadSession::prepare(const CommandContext& context, std::chrono::milliseconds timeout) {
    m_limits = context.limits;
    for (std::size_t i = 0; i < m_choices.size(); ++i) {
        const auto choice = PayloadChoice::parse(m_formats[i]);
        if (!choice) {
            return ofOption(fmt::format("--{}-as", sideName(kRecordSides[i])), choice.error());
        }
        m_choices[i] = *choice;
        // Creating an encoder checks the file and the message's name.
        if (const auto checked =
                choice->schema.kind == SchemaKey::Kind::File
                    ? PayloadEncoder::create(*settingsWith({})->schemas, *choice, {}, kRecordSides[i], m_limits)
                    : PayloadEncoder();
            !checked) {
            return std::unexpected(checked.error());
        }
    }
    RegistryAccess access{context.clientConfig.value_or(ClientConfig()), m_location};
    const bool hasOptions = std::ranges::any_of(m_commands, [](const CLI::App* command) { return command->parsed(); });
    m_needsNetwork = hasOptions && (m_location.empty() ? !access.config.text("schema.registry.url").empty()
                                                       : isRegistryUrl(m_location));
    std::vector<SchemaSource> sources;
    if (m_needsNetwork) {
        access.timeout = std::min(access.timeout * 2, timeout);
        access.limits = m_limits;
        if (const auto proxy = Socks5Proxy::parse({}, context.connection.socks5)) {
            access.socks5 = *proxy;
        }
        sources.push_back(registrySource(access));
    } else if (!m_location.empty()) {
        auto catalog = readSchemaPath(m_location, m_limits);
        if (!catalog) {
            return failure(MessageId::Other, {"--schema-registry: " + catalog.error().text()});
        }
        sources.emplace_back(
            [loaded = std::move(*catalog)](const SchemaKey& key, const CancelToken&) { return loaded.find(key); });
    }
    m_settings = settingsWith(std::move(sources));
    return {};
}

void PayloadSession::useCluster(Workbench& workbench, const ClusterSnapshot* snapshot) {
    if (!m_settings->schemas->hasSources() && snapshot != nullptr && snapshot->topic(kSchemasTopic) != nullptr) {
        m_settings = settingsWith({clusterSchemaSource(workbench)});
    }
}

std::shared_ptr<const PayloadSettings> PayloadSession::settingsFor(const std::string& segment) {
    const std::string folder = m_settings->schemas->hasSources() ? "" : schemasBeside(segment, m_limits);
    const std::scoped_lock lock(m_mutex);
    if (!folder.empty() && !m_beside.contains(folder)) {
        m_beside[folder] = settingsWith({schemaSourceAt({.config = {}, .urls = folder, .limits = m_limits})});
    }
    return folder.empty() ? m_settings : m_beside[folder];
}

void PayloadSession::addSearch(const SearchTally& tally) {
    const std::scoped_lock lock(m_mutex);
    m_search.add(tally);
}

void PayloadSession::addProblem(const std::string& line) {
    constexpr std::size_t kMaxProblems = 10;
    const std::scoped_lock lock(m_mutex);
    if (m_problems.size() <= kMaxProblems && std::ranges::count(m_problems, line) == 0) {
        m_problems.push_back(m_problems.size() < kMaxProblems ? line : "further problems with payloads are not listed");
    }
}

void PayloadSession::reportProblems(const CommandContext& context) {
    const std::scoped_lock lock(m_mutex);
    for (; m_reported < m_problems.size(); ++m_reported) {
        context.remark("bscope: " + m_problems[m_reported]);
    }
}

bool decodesPayloads(const PayloadSettings& settings) {
    return settings.schemas->hasSources() || settings.defaults != PayloadChoices();
}

void addRecordFilterOption(CLI::App& command, std::string& text) {
    command.add_option("--filter", text, "Print only matching records, such as 'value.status:FAILED key~17'")
        ->type_name("FILTER");
}

Result<Filter> parseRecordFilter(const CommandContext& context, const std::string& text, const std::string& topic,
                                 const InternalTopicFacts* internalTopic) {
    TopicRowContext rows{
        .registry = &context.registry(), .topic = topic, .decodedAs = {}, .payloads = context.payloads->settings()};
    if (internalTopic != nullptr) {
        rows.decodedAs = internalTopic->topic;
    }
    // Paths are checked against the selected schemas that are cached. One that is missing is reported with its records.
    for (const RecordSide side : kRecordSides) {
        const PayloadChoice& choice = rows.payloads->defaults.at(std::to_underlying(side));
        if (choice.format == PayloadFormat::Unknown && !text.empty()) {
            std::ignore = rows.payloads->schemas->find(schemaKeyInTopic(choice.schema, topic, side));
        }
    }
    auto filter = parseRowFilter(text, rows);
    if (!filter) {
        return failure(MessageId::Other, {"--filter: " + errorLine(filter.error())});
    }
    if (const std::string column = bareColumnOf(*filter); !column.empty()) {
        context.remark(fmt::format("bscope: --filter: {0} is a column, so this matches the records that have one. To "
                                   "search for the word, use text~{0}",
                                   column));
    }
    return filter;
}

}  // namespace brokerscope

#include "core/workbench/config/compose_services.h"

#include "core/security/config_text.h"
#include "core/workbench/config/key_placement.h"
#include "core/workbench/config/placeholders.h"
#include "core/workbench/config/regex_pattern.h"
#include "core/workbench/config/variable_entries.h"

#include <QDir>

namespace brokerscope {
namespace {

// Empty: it does not exist.
std::string fileIn(const std::string& folder, const QString& name) {
    const QString path = QDir::cleanPath(QDir(QString::fromStdString(folder)).filePath(name));
    return !folder.empty() && QFileInfo(path).isFile() ? path.toStdString() : std::string();
}

// Compose adds one only to a file that it finds by itself.
std::string overrideFileOf(const std::string& name, const std::string& folder) {
    static const RegexPattern s_defaultName(R"((?:^|[/\\])(?:docker-)?compose\.ya?ml$)");
    for (const char* candidate : {"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
                                  "docker-compose.override.yaml"}) {
        if (std::string path = fileIn(folder, QLatin1String(candidate)); !path.empty() && s_defaultName.isIn(name)) {
            return path;
        }
    }
    return {};
}

class ComposeProject {
public:
    void add(const ConfigDocument& document, const std::string& file) {
        static const RegexPattern s_serviceKey(
            R"(^services\.([^.]+)\.(?:environment(?:\.(.+)|(\[\d+\]))$|(env_file|extends)\b)?)");
        enum Group : std::uint8_t { Service = 1, Variable, ListIndex, Import };
        std::map<std::string, ConfigDocument> environments;
        for (const Property& entry : document) {
            const QRegularExpressionMatch match = s_serviceKey.match(entry.key);
            const std::string service = match.captured(Service).toStdString();
            const std::size_t equals = entry.value.find('=');
            m_containers.insert(service);
            if (entry.key.ends_with(".hostname") || entry.key.ends_with(".container_name")) {
                m_containers.insert(entry.value);
            } else if (match.hasCaptured(Variable)) {
                environments[service].push_back({match.captured(Variable).toStdString(), entry.value, entry.line});
            } else if (match.hasCaptured(Import)) {
                environments[service].push_back({kComposeImportKey, entry.value, entry.line});
            } else if (match.hasCaptured(ListIndex) && equals == std::string::npos) {
                environments[service].push_back({entry.value, "${" + entry.value + '}', entry.line});
            } else if (match.hasCaptured(ListIndex)) {
                environments[service].push_back(
                    {entry.value.substr(0, equals), entry.value.substr(equals + 1), entry.line});
            }
        }
        m_containers.erase("");
        for (auto& [service, entries] : environments) {
            m_sections.push_back({.condition = service, .entries = std::move(entries), .file = file});
        }
    }

    std::vector<ConfigSection> clients(Placeholders placeholders) const {
        static const RegexPattern s_bootstrapName("BOOTSTRAP|BROKERS?$|bootstrap");
        static const RegexPattern s_firstHost(R"(^(?:\w+://)?([\w.-]*))");
        std::map<std::pair<std::string, std::string>, bool> isReachable;  // by service and variable
        for (const ConfigSection& section : m_sections) {
            for (const Property& entry : section.entries) {
                if (s_bootstrapName.isIn(entry.key)) {
                    isReachable[{section.condition, entry.key}] =
                        !m_containers.contains(s_firstHost.captured(placeholders.expand(entry.value)));
                }
            }
        }
        std::set<std::string> services;
        for (const auto& [variable, isOutside] : isReachable) {
            if (isOutside) {
                services.insert(variable.first);
            }
        }
        std::vector<ConfigSection> sections;
        std::ranges::copy_if(m_sections, std::back_inserter(sections), [&services](const ConfigSection& section) {
            return services.contains(section.condition);
        });
        return sections;
    }

private:
    std::vector<ConfigSection> m_sections;
    std::set<std::string> m_containers;
};

}  // namespace

Result<FlatConfig> composeServices(const ConfigDocument& document, const std::string& name, const std::string& folder) {
    const auto read = [](const std::string& path) {
        return readSecurityFile(path, kMaxFlatConfigBytes).and_then([&path](const std::string& bytes) {
            return plainConfigText(bytes, path);
        });
    };
    ComposeProject project;
    project.add(document, {});
    if (const std::string path = overrideFileOf(name, folder); !path.empty()) {
        const auto documents =
            read(path).and_then([&path](const std::string& text) { return yamlEntries(text, path); });
        if (!documents) {
            return std::unexpected(documents.error());
        }
        for (const ConfigDocument& overrides : *documents) {
            project.add(overrides, path);
        }
    }
    FlatConfig flat{.syntax = ConfigSyntax::Yaml,
                    .hasShellPlaceholders = true,
                    .variablesFile = fileIn(folder, QStringLiteral(".env"))};
    const auto text = flat.variablesFile.empty() ? std::string() : read(flat.variablesFile);
    if (!text) {
        return std::unexpected(text.error());
    }
    std::map<std::string, std::string>& variables = flat.variables.emplace();
    for (const Property& variable : variableEntries(*text)) {
        variables[dottedKey(variable.key)] = variable.value;
    }
    flat.sections = project.clients({variables, {}, true});
    for (const char* variable : {"COMPOSE_FILE", "COMPOSE_ENV_FILES"}) {
        const auto written = variables.find(dottedKey(variable));
        const QString files =
            qEnvironmentVariable(variable, QString::fromStdString(written != variables.end() ? written->second : ""));
        if (!flat.sections.empty() && !files.isEmpty() && files != QFileInfo(QString::fromStdString(name)).fileName()) {
            flat.sections.push_back({.condition = {},
                                     .entries = {},
                                     .problem = std::string(variable) + " selects other files, which are not read"});
        }
    }
    return flat;
}

}  // namespace brokerscope

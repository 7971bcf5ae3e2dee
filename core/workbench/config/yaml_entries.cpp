#include "core/workbench/config/yaml_entries.h"

#include "core/base/strings/text_conversion.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <fmt/format.h>
#include <map>
#include <set>
#include <yaml.h>

namespace brokerscope {
namespace {

constexpr int kMaxYamlDepth = 32;
constexpr std::string_view kYamlMergeKey = "<<";

struct YamlEvent {
    yaml_event_type_t type = YAML_NO_EVENT;
    std::string value = {};
    std::string anchor = {};
    std::size_t line = 0;
};

std::string yamlText(const yaml_char_t* text) {
    return text != nullptr ? reinterpret_cast<const char*>(text) : "";
}

// Reads events instead of libyaml's documents, so that the limits apply before the work is done.
class YamlFlattener {
public:
    explicit YamlFlattener(std::string_view text) {
        yaml_parser_initialize(&m_parser);
        yaml_parser_set_input_string(&m_parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
    }
    ~YamlFlattener() { yaml_parser_delete(&m_parser); }
    YamlFlattener(const YamlFlattener&) = delete;
    YamlFlattener& operator=(const YamlFlattener&) = delete;

    Result<std::vector<ConfigDocument>> read(const std::string& name) {
        std::vector<ConfigDocument> documents;
        for (YamlEvent event = next(); !isEnd(event, YAML_STREAM_END_EVENT); event = next()) {
            if (event.type == YAML_DOCUMENT_START_EVENT) {
                documents.push_back(node(next(), 0));
            }
        }
        if (!m_problem.empty()) {
            return securityError(MessageId::BadConfig, fmt::format("{}:{}: invalid YAML: {}", name, m_line, m_problem),
                                 "Correct that line; a template must be rendered first.");
        }
        for (ConfigDocument& document : documents) {
            for (Property& entry : document) {
                entry.key.erase(0, entry.key.find_first_not_of('.'));
            }
        }
        return documents;
    }

private:
    bool isEnd(const YamlEvent& event, yaml_event_type_t end) const { return event.type == end || !m_problem.empty(); }

    YamlEvent next() {
        yaml_event_t raw;
        if (!m_problem.empty()) {
            return {};
        }
        if (yaml_parser_parse(&m_parser, &raw) == 0) {
            m_problem = m_parser.problem != nullptr ? m_parser.problem : "out of memory";
            m_line = std::max(m_line, m_parser.problem_mark.line + 1);
            return {};
        }
        m_line = raw.start_mark.line + 1;
        YamlEvent event{.type = raw.type, .line = m_line};
        if (raw.type == YAML_SCALAR_EVENT) {
            event.value = yamlText(raw.data.scalar.value);
            event.anchor = yamlText(raw.data.scalar.anchor);
            if (raw.data.scalar.style == YAML_PLAIN_SCALAR_STYLE && (event.value == "null" || event.value == "~")) {
                event.value.clear();
            }
        } else if (raw.type == YAML_ALIAS_EVENT) {
            event.anchor = yamlText(raw.data.alias.anchor);
        } else if (raw.type == YAML_MAPPING_START_EVENT) {
            event.anchor = yamlText(raw.data.mapping_start.anchor);
        } else if (raw.type == YAML_SEQUENCE_START_EVENT) {
            event.anchor = yamlText(raw.data.sequence_start.anchor);
        }
        yaml_event_delete(&raw);
        return event;
    }

    // The keys are relative to the node: empty, ".a.b" or "[0]".
    ConfigDocument node(const YamlEvent& event, int depth) {
        ConfigDocument entries;
        if (depth > kMaxYamlDepth) {
            m_problem = fmt::format("more than {} levels", kMaxYamlDepth);
        } else if (event.type == YAML_ALIAS_EVENT && !m_anchors.contains(event.anchor)) {
            m_problem = "an alias has no anchor";
        } else if (event.type == YAML_ALIAS_EVENT) {
            append(entries, "", m_anchors[event.anchor]);
        } else if (event.type == YAML_SCALAR_EVENT) {
            entries.push_back({"", std::string(trimmed(event.value)), event.line});
        } else if (event.type == YAML_MAPPING_START_EVENT) {
            entries = mapping(depth);
        } else if (event.type == YAML_SEQUENCE_START_EVENT) {
            std::size_t index = 0;
            for (YamlEvent item = next(); !isEnd(item, YAML_SEQUENCE_END_EVENT); item = next()) {
                append(entries, fmt::format("[{}]", index++), node(item, depth + 1));
            }
        }
        if (!event.anchor.empty() && event.type != YAML_ALIAS_EVENT) {
            m_anchors[event.anchor] = entries;
        }
        return entries;
    }

    ConfigDocument mapping(int depth) {
        ConfigDocument merged;
        ConfigDocument own;
        std::set<std::string> ownKeys;
        for (YamlEvent key = next(); !isEnd(key, YAML_MAPPING_END_EVENT); key = next()) {
            if (key.type != YAML_SCALAR_EVENT) {
                m_problem = "a key is not text, as in an unquoted {{ placeholder }}";
            }
            const YamlEvent value = next();
            if (key.value != kYamlMergeKey) {
                ownKeys.insert('.' + key.value);
                append(own, '.' + key.value, node(value, depth + 1));
            } else if (value.type != YAML_SEQUENCE_START_EVENT) {
                merged = node(value, depth + 1);
            } else {
                merged = mergedList(depth + 1);
            }
        }
        // An own key replaces the whole of a merged one.
        std::erase_if(merged, [&ownKeys](const Property& entry) {
            return ownKeys.contains(entry.key.substr(0, entry.key.find_first_of(".[", 1)));
        });
        append(merged, "", own);
        return merged;
    }

    // Of several merged mappings, the first one wins.
    ConfigDocument mergedList(int depth) {
        ConfigDocument merged;
        for (YamlEvent item = next(); !isEnd(item, YAML_SEQUENCE_END_EVENT); item = next()) {
            ConfigDocument entries = node(item, depth + 1);
            append(entries, "", merged);
            merged = std::move(entries);
        }
        return merged;
    }

    void append(ConfigDocument& entries, const std::string& prefix, const ConfigDocument& more) {
        constexpr std::size_t kMaxCopiedBytes = 16U << 20U;
        for (const Property& entry : more) {
            m_copiedBytes += sizeof(entry) + prefix.size() + entry.key.size() + entry.value.size();
            if (m_copiedBytes > kMaxCopiedBytes) {
                m_problem = "it expands to too many values";
                return;
            }
            entries.push_back({prefix + entry.key, entry.value, entry.line});
        }
    }

    yaml_parser_t m_parser{};
    std::map<std::string, ConfigDocument> m_anchors;
    std::string m_problem;  // the first one ends the reading
    std::size_t m_line = 1;
    std::size_t m_copiedBytes = 0;
};

}  // namespace

Result<std::vector<ConfigDocument>> yamlEntries(std::string_view text, const std::string& name) {
    return YamlFlattener(text).read(name);
}

}  // namespace brokerscope

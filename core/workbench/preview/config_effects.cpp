#include "core/workbench/preview/config_effects.h"

#include "core/value/overlay_values.h"
#include "core/workbench/preview/topic_defaults.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <map>

namespace brokerscope {
namespace {

// The values of ResourceType, ConfigSource and ConfigOperation.
constexpr std::int64_t kTopicConfigs = 2;
constexpr std::int64_t kBrokerConfigs = 4;
constexpr std::int64_t kLoggerConfigs = 8;
constexpr std::int64_t kClusterWideSource = 3;
constexpr std::int64_t kBuiltInSource = 5;
constexpr std::int64_t kBrokerOverrideSource = 2;
constexpr std::int64_t kUnlimited = -1;
constexpr const char* kMinInSyncReplicas = "min.insync.replicas";
enum class SettingOperation : std::int8_t { Set, Delete, Append, Subtract };

struct OverrideSource {
    std::int64_t resourceType;
    std::int64_t source;
};
constexpr auto kOverrideSources = std::to_array<OverrideSource>({{2, 1}, {4, 2}, {8, 6}, {16, 7}, {32, 8}});

bool isSecretSetting(const NodeRef& setting) {
    const auto value = setting.findField("value");
    return boolField(setting, "isSensitive", false) || (value && isHidden(*value));
}

// True unless the change is known to keep records for at least as long.
bool mayExpireRecords(const WriteEffect& effect) {
    if (effect.from == effect.to) {
        return false;
    }
    if (!effect.name.ends_with("retention.ms") && !effect.name.ends_with("retention.bytes") &&
        !effect.name.ends_with("retention.minutes") && !effect.name.ends_with("retention.hours")) {
        return effect.name.ends_with("cleanup.policy");
    }
    const auto limitOf = [](const EffectValue& value) -> std::optional<std::int64_t> {
        bool isNumber = false;
        const std::int64_t limit = QByteArray::fromStdString(value.value_or("")).trimmed().toLongLong(&isNumber);
        if (!isNumber || limit < kUnlimited) {
            return std::nullopt;  // -2 refers to another setting
        }
        return limit == kUnlimited ? INT64_MAX : limit;
    };
    return limitOf(effect.to).value_or(0) < limitOf(effect.from).value_or(INT64_MAX);
}

std::string editedSettingList(const std::string& list, const std::string& items, SettingOperation operation) {
    QStringList edited = QString::fromStdString(list).split(u',', Qt::SkipEmptyParts);
    for (const QString& item : QString::fromStdString(items).split(u',', Qt::SkipEmptyParts)) {
        if (operation == SettingOperation::Subtract) {
            edited.removeOne(item);
        } else if (!edited.contains(item)) {
            edited.append(item);
        }
    }
    return edited.join(u',').toStdString();
}

class SettingEffects {
public:
    SettingEffects(PreviewBuilder& out, bool replacesAll) : m_out(out), m_replacesAll(replacesAll) {}

    void addRequest(const NodeRef& request) {
        const std::vector<NodeRef> resources = elementsField(request, "resources");
        std::vector<ResourceKey> keys;
        keys.reserve(resources.size());
        for (const NodeRef& resource : resources) {
            keys.push_back({m_out.cell(resource, "resourceName"),
                            static_cast<std::int32_t>(integerField(resource, "resourceType", 0))});
        }
        const auto described = m_out.client().settings(keys).wait();
        m_defaults.emplace(m_out, keys);
        for (std::size_t i = 0; i < resources.size(); ++i) {
            addResource(resources[i], described[i]);
        }
    }

private:
    void addResource(const NodeRef& resource, const ReadResult<NodeRef>& described) {
        m_resource = m_out.resourceName(resource);
        m_name = m_out.cell(resource, "resourceName");
        m_type = integerField(resource, "resourceType", 0);
        const auto known = std::ranges::find(kOverrideSources, m_type, &OverrideSource::resourceType);
        m_source = known != kOverrideSources.end() ? known->source : -1;
        if (m_type == kBrokerConfigs && m_name.empty()) {
            m_source = kClusterWideSource;
        }
        bool isKnown = m_out.isReadable(described, m_resource);
        SettingsByName current = isKnown ? settingsByName(*described) : SettingsByName();
        if (!current.empty() && (m_source < 0 || !current.begin()->second.findField("configSource"))) {
            m_out.addProblem("the broker does not report which settings are overrides");
            current.clear();
            isKnown = false;
        }
        const SettingsByName wanted = settingsByName(resource);
        if (wanted.size() < elementsField(resource, "configs").size()) {
            m_out.warn("A setting is given twice. A broker rejects that, and a controller stores the last value.");
        }
        if (m_type == kBrokerConfigs) {
            m_out.addCaveat("Brokers apply a setting again even if its value is the same, which reloads a key store.");
        }
        if (m_replacesAll && m_type != kLoggerConfigs) {
            for (const auto& [name, setting] : current) {
                if (!wanted.contains(name)) {
                    addReset(name, setting);
                }
            }
            if (!isKnown || m_out.followsWriteTo(m_resource)) {
                m_out.add({m_resource, "all other overrides", kUnknownEffectValue, "default", "left out", true});
            }
        }
        for (const auto& [name, setting] : wanted) {
            addCaveatOf(name);
            if (const auto found = current.find(name); found != current.end()) {
                addEdit(name, setting, found->second);
            } else {
                addUnlisted(name, setting, isKnown);
            }
        }
    }

    static SettingOperation operationOf(const NodeRef& wanted) {
        return static_cast<SettingOperation>(integerField(wanted, "configOperation", 0));
    }

    // A broker's setting also has the source of an override of its synonym.
    bool isOverride(const NodeRef& setting) const {
        const auto first = setting.find("synonyms[0].name");
        return integerField(setting, "configSource", 0) == m_source &&
               (!first || first->text() == textField(setting, "name"));
    }

    void addUnlisted(const std::string& name, const NodeRef& wanted, bool isKnown) {
        WriteEffect effect{m_resource, name};
        if (isKnown) {
            effect.from.reset();
        }
        if (isKnown && m_type != kBrokerConfigs) {
            effect.note = "not a listed setting";
        }
        if (operationOf(wanted) == SettingOperation::Set) {
            effect.to = m_out.cell(wanted, "value");
        } else if (operationOf(wanted) == SettingOperation::Delete) {
            effect.to = isKnown ? EffectValue() : "default";
        }
        if (effect.from || effect.to || m_out.followsWrite()) {
            add(std::move(effect), false);
        }
    }

    void addEdit(const std::string& name, const NodeRef& wanted, const NodeRef& current) {
        const SettingOperation operation = operationOf(wanted);
        if (operation == SettingOperation::Subtract && isOverride(current)) {
            m_out.warn(
                "SUBTRACT misses an item that was stored with a blank, which the broker does not show. SET is safer.");
        }
        // A controller takes null for a removal, while a broker rejects it.
        if (operation == SettingOperation::Delete ||
            (operation == SettingOperation::Set && !textField(wanted, "value"))) {
            addReset(name, current);
            return;
        }
        WriteEffect effect{m_resource, name, textField(current, "value"), textField(wanted, "value")};
        if (operation != SettingOperation::Set) {
            effect.to = editedSettingList(listToEdit(current), effect.to.value_or(""), operation);
        }
        if (operation == SettingOperation::Subtract && m_out.cell(wanted, "value").find(' ') != std::string::npos) {
            effect.to = kUnknownEffectValue;
        }
        const bool isSecret = isSecretSetting(current) || isSecretSetting(wanted);
        if (!isOverride(current) && m_type == kTopicConfigs) {
            std::tie(effect.from, effect.note) = m_defaults->of(m_name, name);
        }
        if (effect.from == effect.to && !isSecret && isOverride(current) && !m_out.followsWrite()) {
            return;
        }
        if (effect.from == effect.to && !isSecret && !isOverride(current) && effect.note.empty()) {
            effect.note = "becomes an override";
        }
        add(std::move(effect), isSecret);
    }

    // Without an override, Kafka edits the built-in default, not the value that applies.
    std::string listToEdit(const NodeRef& setting) const {
        for (const NodeRef& synonym : elementsField(setting, "synonyms")) {
            if (!isOverride(setting) && integerField(synonym, "source", 0) == kBuiltInSource) {
                return textField(synonym, "value").value_or("");
            }
        }
        return textField(setting, "value").value_or("");
    }

    void addReset(const std::string& name, const NodeRef& current) {
        // What an earlier write may have set and AlterConfigs leaves out is in one row, "all other overrides".
        if (!isOverride(current) && (m_replacesAll || !m_out.followsWrite())) {
            return;
        }
        WriteEffect effect{
            m_resource,   name, textField(current, "value"), "default", m_replacesAll ? "left out" : "override removed",
            m_replacesAll};
        const auto inherited = current.find(isOverride(current) ? "synonyms[1]" : "synonyms[0]");
        if (m_type == kTopicConfigs) {
            const auto [value, note] = m_defaults->of(m_name, name);
            effect.to = value;
            effect.note += note.empty() ? "" : "; " + note;
        } else if (inherited && (m_type != kBrokerConfigs || textField(*inherited, "name") == name)) {
            effect.to = textField(*inherited, "value");  // a broker's synonym under another name may have another unit
        }
        add(std::move(effect), isSecretSetting(current));
    }

    void addCaveatOf(const std::string& name) {
        if (name == kMinInSyncReplicas) {
            m_out.addCaveat("Writing min.insync.replicas also clears the eligible leader replicas of the partitions.");
        }
    }

    void add(WriteEffect effect, bool isSecret) {
        addCaveatOf(effect.name);
        if (isSecret) {
            effect.from = kMaskedEffectValue;
            if (effect.to == "") {
                effect.note = "the secret becomes empty";
            } else {
                effect.to = kMaskedEffectValue;
            }
            m_out.warnIrreversible("A secret's old value cannot be read back.");
        }
        if (mayExpireRecords(effect)) {
            m_out.warnIrreversible("Records that expire under the new settings cannot be restored.");
        }
        if (effect.name == "unclean.leader.election.enable" && effect.from != effect.to && effect.to != "false") {
            m_out.warnIrreversible("A partition without a leader may soon get one that lacks records.");
        }
        m_out.add(std::move(effect));
    }

    PreviewBuilder& m_out;
    bool m_replacesAll;
    std::optional<TopicDefaults> m_defaults;
    // Of the resource that is being added.
    std::string m_resource;
    std::string m_name;
    std::int64_t m_type = 0;
    std::int64_t m_source = 0;
};

// With eligible leader replicas, Kafka allows min.insync.replicas only for the whole cluster and for topics. It
// enforces that whenever a request names a level above 0.
void addEligibleLeaderEffects(PreviewBuilder& out) {
    std::vector<ResourceKey> keys{{"", kBrokerConfigs}};
    if (const auto& cluster = out.source().view.snapshot; cluster != nullptr && !cluster->fromController) {
        for (const BrokerInfo& broker : cluster->brokers) {
            keys.push_back({std::to_string(broker.id), kBrokerConfigs});
        }
    }
    const auto described = out.client().settings(keys).wait();
    for (std::size_t i = 0; i < keys.size(); ++i) {
        const std::string resource = "broker " + (i == 0 ? "<default>" : keys[i].name);
        if (!out.isReadable(described[i], resource)) {
            out.add({resource, kMinInSyncReplicas, kUnknownEffectValue, kUnknownEffectValue, {}, true});
            continue;
        }
        const NodeRef setting = settingsByName(*described[i])[kMinInSyncReplicas];
        if (i == 0 && !setting.isValid()) {
            out.add(
                {resource, kMinInSyncReplicas, std::nullopt, kUnknownEffectValue, "the controller's own value", true});
        } else if (integerField(setting, "configSource", 0) == kBrokerOverrideSource) {
            out.add(
                {resource, kMinInSyncReplicas, textField(setting, "value"), std::nullopt, "override removed", true});
        }
    }
    out.addCaveat(
        "The cluster's min.insync.replicas replaces that of every node, also of offline brokers and in their files.");
}

std::string quotaValueText(const PreviewBuilder& out, const NodeRef& quota) {
    const auto value = quota.findField("value");
    return value && !out.isPending(quota, "value") ? fmt::format("{}", value->node().real) : kUnknownEffectValue;
}

EffectValue currentQuota(const ReadResult<Quotas>& quotas, const std::string& key) {
    if (!quotas) {
        return kUnknownEffectValue;
    }
    return quotas->contains(key) ? fmt::format("{}", quotas->at(key)) : EffectValue();
}

}  // namespace

void previewAlterConfigs(PreviewBuilder& out, const NodeRef& request) {
    out.warn("AlterConfigs resets every setting that the request leaves out.");
    SettingEffects(out, true).addRequest(request);
}

void previewIncrementalAlterConfigs(PreviewBuilder& out, const NodeRef& request) {
    SettingEffects(out, false).addRequest(request);
}

void previewQuotas(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<NodeRef> entries = elementsField(request, "entries");
    std::vector<QuotaSubject> entities;
    std::vector<std::string> resources;
    for (const NodeRef& entry : entries) {
        std::vector<std::string> names;
        for (const NodeRef& entity : elementsField(entry, "entity")) {
            const std::string type = out.cell(entity, "entityType");
            const auto name = textField(entity, "entityName");
            names.push_back(type + ' ' + name.value_or("<default>"));
            if (!name) {
                out.warn(fmt::format("<default> stands for every {} without a more specific quota.", type));
            }
        }
        entities.push_back(quotaSubjectOf(entry));
        resources.push_back(fmt::format("{}", fmt::join(names, ", ")));
    }
    const auto current = out.client().quotas(entities).wait();
    for (std::size_t i = 0; i < entries.size(); ++i) {
        out.isReadable(current[i]);
        for (const NodeRef& operation : elementsField(entries[i], "ops")) {
            const std::string key = out.cell(operation, "key");
            const bool isRemoved = boolField(operation, "remove", false);
            out.addIfChanged({resources[i], key, currentQuota(current[i], key),
                              isRemoved ? EffectValue() : quotaValueText(out, operation)});
        }
    }
}

void previewFeatures(PreviewBuilder& out, const NodeRef& request) {
    auto levels = out.client().featureLevels().waitForOne();
    const bool isKnown = out.isReadable(levels);
    for (const NodeRef& update : elementsField(request, "featureUpdates")) {
        const std::string name = out.cell(update, "feature");
        const int level = static_cast<int>(integerField(update, "maxVersionLevel", 0));
        out.addIfChanged({"cluster", name, isKnown ? std::to_string((*levels)[name]) : kUnknownEffectValue,
                          std::to_string(level), out.source().registry().featureLevelName(name, level).value_or("")});
        if (name == "eligible.leader.replicas.version" && level > 0) {
            addEligibleLeaderEffects(out);
        }
    }
}

}  // namespace brokerscope

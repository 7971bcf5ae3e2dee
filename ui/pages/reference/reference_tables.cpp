#include "ui/pages/reference/reference_tables.h"

#include "core/schema/definition_releases.h"
#include "core/schema/release_history.h"
#include "core/text/error_texts.h"
#include "core/text/reference/record_type_table.h"
#include "ui/pages/reference/reference_target.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

struct ReferenceTexts {
    Q_DECLARE_TR_FUNCTIONS(ReferenceTables)
};

QString plain(const std::string& text) {
    return QString::fromStdString(text);
}

QString rangeOrNothing(const VersionRange& range) {
    return range.isEmpty() ? QString() : plain(range.toString());
}

QString joined(const std::vector<std::string>& words) {
    QStringList list;
    for (const std::string& word : words) {
        list.append(plain(word));
    }
    return list.join(QStringLiteral(", "));
}

QString statusText(RecordTypeFacts::Status status) {
    switch (status) {
        case RecordTypeFacts::Status::Retired:
            return ReferenceTexts::tr("retired");
        case RecordTypeFacts::Status::Reserved:
            return ReferenceTexts::tr("reserved");
        default:
            return ReferenceTexts::tr("current");
    }
}

QString variantsText(const std::vector<RecordVariant>& variants) {
    QStringList texts;
    for (const RecordVariant& variant : variants) {
        texts.append(ReferenceTexts::tr("also as %1: %2").arg(plain(variant.as), plain(variant.says)));
    }
    return texts.join(QStringLiteral("; "));
}

QString releaseName(const DefinitionInRelease& facts) {
    return facts.release.empty() ? ReferenceTexts::tr("built-in") : plain(facts.release);
}

QString unstableText(const DefinitionInRelease& facts) {
    return facts.isPreview ? ReferenceTexts::tr("preview") : rangeOrNothing(facts.unstable);
}

QString runsText(const std::vector<ReleaseRun>& runs) {
    QStringList texts;
    for (const ReleaseRun& run : runs) {
        const QString first = run.first == kafkaReleases().front()
                                  ? ReferenceTexts::tr("%1 (or earlier)").arg(plain(run.first))
                                  : plain(run.first);
        if (run.last == kafkaReleases().back()) {
            texts.append(ReferenceTexts::tr("%1 and later").arg(first));
        } else {
            texts.append(run.first == run.last ? first : ReferenceTexts::tr("%1 to %2").arg(first, plain(run.last)));
        }
    }
    return texts.join(QStringLiteral(", "));
}

}  // namespace

FactTable errorCodeTable(const SchemaRegistry& registry) {
    FactTable table;
    table.columns = {{"code", ReferenceTexts::tr("Code")},
                     {"name", ReferenceTexts::tr("Name")},
                     {"retriable", ReferenceTexts::tr("Retriable")},
                     {"description", ReferenceTexts::tr("Description")},
                     {"suggested-action", ReferenceTexts::tr("Suggested action")}};
    table.numberColumns = {0};
    for (const ErrorCodeInfo& info : registry.errorCodes()) {
        const ErrorText& text = errorText(info.code);
        table.rows.push_back(
            {{QString::number(info.code), plain(info.name),
              info.retriable ? ReferenceTexts::tr("retriable") : QString(), plain(text.text), plain(text.hint)},
             {},
             info.code,
             false});
    }
    return table;
}

FactTable recordTypeFacts(const SchemaRegistry& registry, const InternalTopicFacts& topic) {
    FactTable table;
    table.columns = {{"type", ReferenceTexts::tr("Type")},
                     {"name", ReferenceTexts::tr("Name")},
                     {"status", ReferenceTexts::tr("Status")},
                     {"key", ReferenceTexts::tr("Key")},
                     {"value", ReferenceTexts::tr("Value")},
                     {"value-versions", ReferenceTexts::tr("Value versions")},
                     {"releases", ReferenceTexts::tr("Releases")},
                     {"description", ReferenceTexts::tr("Description")},
                     {"other-layouts", ReferenceTexts::tr("Other layouts")}};
    table.detailColumns = {3, 4, 8};  // key, value, other layouts
    table.numberColumns = {0};
    for (const RecordTypeRow& row : recordTypeTable(registry, topic)) {
        const std::string& definition = row.valueDefinition.empty() ? row.keyDefinition : row.valueDefinition;
        const ReferenceTarget target{ReferenceTarget::Kind::Definition, plain(definition), -1};
        table.rows.push_back({{QString::number(row.type), plain(row.name), statusText(row.status),
                               plain(row.keyDefinition), plain(row.valueDefinition), rangeOrNothing(row.valueVersions),
                               joined(row.releases), plain(row.subject), variantsText(row.variants)},
                              definition.empty() ? QString() : target.toText(),
                              row.type,
                              row.status != RecordTypeFacts::Status::Current});
    }
    return table;
}

FactTable releaseFactTable(const SchemaRegistry& registry, const std::vector<std::string>& definitions) {
    FactTable table;
    table.columns = {{"release", ReferenceTexts::tr("Release")},    {"definition", ReferenceTexts::tr("Definition")},
                     {"versions", ReferenceTexts::tr("Versions")},  {"flexible", ReferenceTexts::tr("Flexible")},
                     {"header", ReferenceTexts::tr("Header")},      {"deprecated", ReferenceTexts::tr("Deprecated")},
                     {"unstable", ReferenceTexts::tr("Unstable")},  {"listeners", ReferenceTexts::tr("Listeners")},
                     {"component", ReferenceTexts::tr("Component")}};
    for (const std::string& definition : definitions) {
        for (const DefinitionInRelease& facts : releasesOf(registry, definition)) {
            const QString versions =
                facts.versions.isEmpty() ? ReferenceTexts::tr("all removed") : rangeOrNothing(facts.versions);
            table.rows.push_back({{releaseName(facts), plain(definition), versions, rangeOrNothing(facts.flexible),
                                   plain(headersText(facts.headers)), rangeOrNothing(facts.deprecated),
                                   unstableText(facts), joined(facts.listeners), plain(facts.component)},
                                  {},
                                  -1,
                                  facts.isPreview || facts.versions.isEmpty()});
        }
    }
    return table;
}

FactTable versionReleaseTable(const ApiInfo& api) {
    FactTable table;
    table.columns = {{"version", ReferenceTexts::tr("Version")},
                     {"releases", ReferenceTexts::tr("Releases")},
                     {"unstable-in", ReferenceTexts::tr("Unstable in")}};
    table.numberColumns = {0};
    VersionRange all;
    for (const std::string& release : kafkaReleases()) {
        all = all.hull(versionsInRelease(api.key, release).versions);
    }
    const VersionRange newest = versionsInRelease(api.key, kafkaReleases().back()).versions;
    for (int version = all.max; version >= all.min; --version) {
        const ReleasesOfVersion releases = releasesOfVersion(api.key, version);
        table.rows.push_back({{QString::number(version), runsText(releases.stable), runsText(releases.unstable)},
                              {},
                              version,
                              !newest.contains(version)});
    }
    return table;
}

QString releasesText(int apiKey, int version) {
    const ReleasesOfVersion releases = releasesOfVersion(apiKey, version);
    if (!releases.stable.empty()) {
        return ReferenceTexts::tr("Kafka %1").arg(runsText(releases.stable));
    }
    return releases.unstable.empty() ? QString()
                                     : ReferenceTexts::tr("Kafka %1, unstable").arg(runsText(releases.unstable));
}

}  // namespace brokerscope

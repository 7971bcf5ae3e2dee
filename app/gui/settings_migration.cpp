#include "app/gui/settings_migration.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSettings>

#include <array>
#include <span>

namespace brokerscope {
namespace {

const QString kVersionKey = QStringLiteral("version");

struct FormerLabel {
    const char* label;
    const char* id;
};

// The labels of version 0 whose ids do not follow from idOfLabel(). These lists are closed: rewording adds nothing.
constexpr auto kFormerActionLabels = std::to_array<FormerLabel>({
    {"Open files…", "open-file"},
    {"Open recording or capture…", "open-in-traffic"},
    {"Open recording, capture or segment…", "open-in-groups"},
    {"Open capture, recording or segment…", "open-file-in-topics"},
    {"Open log folder…", "open-log-directory-in-topics"},
    {"Save…", "save-source"},
    {"Save to the collection", "save"},
    {"Save as a recording…", "export-traffic-as-recording"},
    {"Export what is shown as…", "export-traffic-as"},
    {"Save the chosen bytes…", "export-selected-bytes"},
    {"Limits…", "settings"},
    {"Copy the chosen bytes as…", "copy-selected-bytes-as"},
    {"Paste a request", "paste-request"},
    {"Paste hex", "paste-and-identify-bytes"},
    {"Go to the first error", "go-to-first-error"},
    {"Go to the origin of decompressed bytes", "go-to-compressed-bytes"},
    {"Filter the API list", "filter-apis"},
    {"Filter the traffic", "filter-traffic"},
    {"Filter the groups", "filter-groups"},
    {"Filter the records", "filter-records"},
    {"Filter the reference", "filter-reference"},
    {"Set or take away bookmark", "toggle-bookmark"},
    {"Go to anything…", "search-everywhere"},
    {"Colours of the desktop", "system-theme"},
    {"Light", "light-theme"},
    {"Dark", "dark-theme"},
    {"High contrast, light", "high-contrast-light-theme"},
    {"High contrast, dark", "high-contrast-dark-theme"},
    {"Larger text", "zoom-in"},
    {"Smaller text", "zoom-out"},
    {"Text as large as the desktop's", "reset-zoom"},
    {"Next number of bytes in a row", "next-row-length"},
    {"Offsets in decimal, or hexadecimal", "decimal-offsets"},
    {"Repeat the request…", "repeat"},
    {"Newest common version", "latest-common-version"},
    {"Edit the bytes", "edit-bytes"},
    {"Edit as JSON, or in the form", "switch-between-form-and-json"},
    {"Tools of the request…", "request-actions"},
    {"Malform the request…", "malform-request"},
    {"Set the size prefix of edited bytes", "fix-size-prefix"},
    {"Write in pieces, or without ApiVersions…", "transport-options"},
    {"History of what was sent", "show-history"},
    {"Clear the history", "clear-history"},
    {"Collection", "show-collection"},
    {"Save to the collection as…", "save-request-as"},
    {"Run the collection, or stop", "run-or-stop-collection"},
    {"Run the chosen request of the collection", "run-selected-request"},
    {"Edit its expectations and text…", "edit-assertions"},
    {"Edit the environment's variables…", "edit-environment"},
    {"Pin or unpin the exchange", "toggle-pin"},
    {"Note on the exchange…", "edit-note"},
    {"Next exchange with an error", "next-error"},
    {"Previous exchange with an error", "previous-error"},
    {"Follow the end, or stop", "auto-scroll"},
    {"Group by connection, or stop", "group-by-connection"},
    {"Replay what is shown…", "replay-traffic"},
    {"Records of the group", "view-group-in-consumer-offsets"},
    {"Record the watch, or stop", "start-or-stop-recording"},
    {"Notify when the chosen group rebalances", "notify-on-rebalance-of-the-selected-group"},
    {"Read the topic", "consume-topic"},
    {"Pause reading, or go on", "pause-or-resume-consuming"},
    {"Cancel reading", "stop-consuming"},
    {"Group of the record", "show-group-of-record"},
    {"Compare the state with the brokers…", "compare-state-with-brokers"},
    {"Choose for comparison", "select-for-comparison"},
    {"Compare with the chosen message", "compare-with-selected-message"},
    {"Shortcuts…", "keyboard-shortcuts"},
    {"Add a row", "add-row"},
    {"Add many rows…", "add-rows"},
    {"Duplicate the row", "duplicate-row"},
    {"Move the row up", "move-row-up"},
    {"Move the row down", "move-row-down"},
    {"Remove the row", "remove-row"},
    {"Null or a value", "toggle-null"},
    {"Back to the default", "reset-to-default"},
    {"Write another length or count…", "override-length-or-count"},
});

// Of tables and columns. A title may be listed twice, and may also be the title of another column in version 0.
constexpr auto kFormerTitles = std::to_array<FormerLabel>({
    {"About", "key"},
    {"Answer", "response"},
    {"As an unstable version", "unstable-in"},
    {"Began", "started"},
    {"Bytes", "size"},
    {"Commit", "commit-time"},
    {"Connected", "connect"},
    {"Current", "assignment"},
    {"Difference", "change"},
    {"Differences of the answers", "response-differences"},
    {"Elements of the array", "array-elements"},
    {"Fact", "field"},
    {"Facts of the chosen object", "fields-of-the-selected-object"},
    {"Has", "partitions"},
    {"Hash after it (int32)", "running-hash-int32"},
    {"How", "calculation"},
    {"How the connection came about", "connection-steps"},
    {"In answer to", "broker-api"},
    {"In record", "log-record"},
    {"In the log as", "transactional-id"},
    {"Kept", "retained"},
    {"Kind", "type"},
    {"Known here", "client-versions"},
    {"Leads", "leader-partitions"},
    {"Meaning", "description"},
    {"Member ID", "member"},
    {"Most in one", "peak-s"},
    {"Now", "replayed"},
    {"Other", "left"},
    {"Part of Kafka", "component"},
    {"Question", "check"},
    {"Questions", "checks"},
    {"Queued", "queue"},
    {"Read", "receive"},
    {"Records about the same", "records-with-this-key"},
    {"Releases that have it", "releases"},
    {"Remark", "diagnostic"},
    {"Remark", "note"},
    {"Sent", "send"},
    {"Set by record", "written-at"},
    {"Since offset", "start-offset"},
    {"Size kept", "retained-size"},
    {"Size of them", "tombstone-size"},
    {"State", "state-size"},
    {"Subscribed to", "subscription"},
    {"The answer to the chosen question", "check-results"},
    {"The broker says", "broker-value"},
    {"The log says", "log-value"},
    {"This", "right"},
    {"Times of the last requests", "timing-of-recent-requests"},
    {"Took", "duration"},
    {"Unowned up to", "max-unassigned"},
    {"Up to stable", "lag-read-committed"},
    {"Waited", "wait"},
    {"What differs", "differences"},
    {"What it did", "operation"},
    {"What it is about", "description"},
    {"What it says", "value"},
    {"What to do", "suggested-action"},
    {"When", "time"},
    {"Why", "trigger"},
    {"Why it may differ", "possible-cause"},
});

// "Lag (read_committed)" becomes "lag-read-committed".
QString idOfLabel(const QString& label) {
    static const QRegularExpression separator(QStringLiteral("[^a-z0-9]+"));
    if (label.startsWith(u"Time (")) {  // followed by the time zone
        return QStringLiteral("time");
    }
    return label.toLower().split(separator, Qt::SkipEmptyParts).join(u'-');
}

QStringList listedIds(std::span<const FormerLabel> list, const QString& label) {
    QStringList ids;
    for (const FormerLabel& former : list) {
        if (label == QString::fromUtf8(former.label)) {
            ids.append(QLatin1String(former.id));
        }
    }
    return ids;
}

QStringList namesInGroup(QSettings& stored, const QString& group) {
    stored.beginGroup(group);
    QStringList names = stored.allKeys();
    stored.endGroup();
    return names;
}

void addUnlessStored(QSettings& stored, const QString& key, const QVariant& value) {
    if (!stored.contains(key)) {
        stored.setValue(key, value);
    }
}

// The titles stay, because a column that is named after the data has no id. The latest title of a column wins.
QByteArray widthsByColumnId(const QByteArray& json) {
    const QJsonObject byTitle = QJsonDocument::fromJson(json).object();
    QJsonObject widths = byTitle;
    for (const QString& title : byTitle.keys()) {
        if (!byTitle.contains(idOfLabel(title))) {
            widths[idOfLabel(title)] = byTitle[title];
        }
        for (const QString& id : listedIds(kFormerTitles, title)) {
            if (!widths.contains(id)) {
                widths[id] = byTitle[title];
            }
        }
    }
    return QJsonDocument(widths).toJson(QJsonDocument::Compact);
}

void migrateColumnWidths(QSettings& stored) {
    const QString from = QStringLiteral("layouts/columns/");
    const QString to = QStringLiteral("layouts/widths/");
    const QStringList tables = namesInGroup(stored, from);
    for (const QString& table : tables) {
        addUnlessStored(stored, to + idOfLabel(table), widthsByColumnId(stored.value(from + table).toByteArray()));
    }
    for (const QString& table : tables) {
        for (const QString& id : listedIds(kFormerTitles, table)) {
            addUnlessStored(stored, to + id, stored.value(to + idOfLabel(table)));
        }
    }
}

void migrateShortcuts(QSettings& stored) {
    const QString from = QStringLiteral("shortcuts/");
    for (const QString& label : namesInGroup(stored, from)) {
        const QString id = listedIds(kFormerActionLabels, label).value(0, idOfLabel(label));
        addUnlessStored(stored, QStringLiteral("actions/") + id, stored.value(from + label));
    }
}

}  // namespace

int settingsVersion(const QSettings& stored) {
    return stored.value(kVersionKey, 0).toInt();
}

void migrateSettings(QSettings& stored) {
    if (settingsVersion(stored) < kSettingsVersion) {
        migrateShortcuts(stored);
        migrateColumnWidths(stored);
        stored.setValue(kVersionKey, kSettingsVersion);
    }
}

}  // namespace brokerscope

#pragma once

#include "core/base/error.h"
#include "ui/workspace/window_settings.h"

#include <QStringList>

namespace brokerscope {

// The name of the proxy's JSON object in WindowSettings::layouts. Releases up to 0.7.0 had "rules" in it.
inline constexpr QLatin1StringView kProxyState("proxy/state");

// The fault rules of one profile between two runs: `proxy.rules` in its data folder, with one rule on each line, valid
// or not. A rule may hold records, so only its owner can read the file. For one thread at a time.
class RuleFile {
public:
    explicit RuleFile(QString dataFolder = {}) : m_folder(std::move(dataFolder)) {}  // empty: nothing is stored

    // Errors: FileUnreadable.
    Result<QStringList> load();
    // Writes what changed since the last load or save, so that another program's changes stay. A file that cannot be
    // read is left untouched. Errors: FileUnreadable, FileUnwritable.
    Result<void> save(QStringList rules);

private:
    QString path() const;
    Result<QStringList> read() const;

    QString m_folder;
    QStringList m_known;
};

// Adds the rules of an earlier release's settings to the file in `dataFolder`, and only then removes them from the
// settings. Repeating it, as after an interruption, adds nothing twice. If it fails, the settings stay as they are.
void moveRulesFromSettings(WindowSettings& settings, const QString& dataFolder);

}  // namespace brokerscope

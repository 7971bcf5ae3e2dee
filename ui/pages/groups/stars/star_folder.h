#pragma once

#include "core/investigation/events/star_file.h"
#include "core/investigation/events/stored_events.h"

#include <QStringList>

#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace brokerscope {

// The starred groups of one cluster with their events: a StarFile for each in the folder `stars` of a data folder.
// Each change locks its file and reads it again, so that programs which share the folder keep each other's events. A
// file that cannot be read is never written; its group then has its star and its events only in memory.
// It waits for the disk. For one thread at a time.
class StarFolder {
public:
    using Groups = std::map<std::string, StoredEvents>;

    // An empty `dataFolder` stores nothing. `address` is that of StarFile.
    StarFolder(const QString& dataFolder, std::string address);

    static void removeAll(const QString& dataFolder);  // of every cluster

    // Also deletes the files whose star was removed more than a day ago.
    void load();
    void setStarred(const std::string& group, bool isStarred);
    // Adds the events of a watch, if the group is starred. The arguments are those of storedForm().
    void record(const std::string& group, const std::vector<InvestigationEvent>& live, std::int64_t lastSeenMs);
    void endWatch();  // what was recorded can no longer be withdrawn

    const Groups& starred() const { return m_starred; }
    QStringList takeProblems() { return std::exchange(m_problems, {}); }  // each is returned once

private:
    QString pathOf(const std::string& group) const;
    void change(const std::string& group, const std::function<void(StarFile&)>& edit);
    void report(const QString& path, const QString& problem);

    QString m_folder;
    std::string m_address;
    Groups m_starred;
    std::map<std::string, bool> m_unsavedStars;
    std::map<QString, QString> m_reported;  // by path
    QStringList m_problems;
};

}  // namespace brokerscope

#pragma once

#include "core/investigation/investigation_snapshot.h"
#include "ui/pages/groups/stars/star_folder.h"

#include <QObject>
#include <QThreadPool>

#include <memory>
#include <set>

namespace brokerscope {

// The starred groups of the window's cluster, and their stored events. It works on its StarFolder in a thread of its
// own, and the destructor waits for that. GUI thread.
class GroupStars : public QObject {
    Q_OBJECT

public:
    GroupStars();
    ~GroupStars() override;

    // In place of the earlier cluster; see StarFolder. Its stars follow with changed().
    void open(const QString& dataFolder, const std::string& address);
    void setStarred(const std::string& group, bool isStarred);
    void record(const InvestigationSnapshot& snapshot);  // the events of the starred groups
    void endWatch();

    const std::set<std::string>& names() const { return m_names; }
    // As withStoredEvents(). A group without a star has only its live events.
    std::vector<InvestigationEvent> eventsOf(const std::string& group, std::vector<InvestigationEvent> live) const;

Q_SIGNALS:
    void changed();  // names()
    void failed(const QString& message);

private:
    void run(std::function<void(StarFolder&)> work);
    void adopt(const StarFolder::Groups& groups);

    std::shared_ptr<StarFolder> m_folder;
    StarFolder::Groups m_groups;
    std::set<std::string> m_names;
    std::uint64_t m_revision = 0;  // results from before the user's latest change are outdated
    QThreadPool m_writer;
};

}  // namespace brokerscope

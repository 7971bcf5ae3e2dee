#pragma once

#include "ui/pages/groups/stars/group_stars.h"
#include "ui/workspace/page_controller.h"

#include <QTimer>

namespace brokerscope {

class GroupsLink;
class GroupsPage;

// Connects the stars of the window's cluster with the Groups page and the watch, whose events it stores. Files have no
// stars. What it is given must outlive it. GUI thread.
class StarsLink : public QObject {
    Q_OBJECT

public:
    StarsLink(PageContext& context, GroupsPage& page, GroupsLink& link);
    ~StarsLink() override;

    void restore(const WindowSettings& settings);
    void showStars();                   // of the source that the page shows now
    void toggle(const QString& group);  // nothing happens if it cannot have a star
    bool canStar(const QString& group) const;
    const GroupStars& stars() const { return m_stars; }

private:
    void openCluster(const QString& bootstrap);
    void followStars();
    void recordEvents();

    PageContext& m_context;
    GroupsPage& m_page;
    GroupsLink& m_link;
    GroupStars m_stars;
    QTimer m_recording;
    QString m_dataFolder;
    Profile m_profile;
    std::optional<QString> m_address;  // see StarFile; nothing: the window has had no cluster
    bool m_startsWatch = true;
};

}  // namespace brokerscope

#pragma once

#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/stars/group_alerts.h"
#include "ui/pages/groups/stars_link.h"
#include "ui/workspace/page_controller.h"

class QAbstractScrollArea;
class QMenu;

namespace brokerscope {

// The Groups page in the workspace. A location names a group, and optionally a member or partition, a time and
// evidence.
class GroupsController : public PageController {
    Q_OBJECT

public:
    explicit GroupsController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    GroupsLink& link() const { return *m_link; }
    int problemCount() const override { return m_alerts.count(); }
    void restore(const WindowSettings& settings) override;
    void store(WindowSettings& settings) const override;
    Location location() const override;
    void addDestinations(std::vector<Destination>& all) override;
    Inspector* inspector() const override;
    bool addTo(SaveContent& content) override;
    void beforeFind() override;

protected:
    void setSource(const Source& source) override;
    void show(const Location& location) override;

private:
    void addActions();
    void addAlerts();
    void addLinks();
    void addGroupMenu(QAbstractScrollArea& view, const std::function<Location()>& selected);
    void offerStar(QMenu& menu, const QString& group);
    void offerWrites(QMenu& menu, const KafkaObject& object);
    const BrokerVersions* liveVersions() const;  // null: the page does not show a connected cluster
    std::optional<Location> removalOf(const QString& member) const;
    void addRecordLinks();
    void addLogFindingLinks();
    void openFromAllGroups(const QString& group, qint64 timeMs, const QString& member, qint64 eventMs);
    void showPending();
    void select(const Location& location);
    void resetOffsets(const Location& location);
    Location selection() const;

    GroupsPage* m_page;
    GroupsLink* m_link;
    StarsLink m_stars;
    GroupAlerts m_alerts;
    std::optional<Location> m_pending;  // until its timeline is there
};

}  // namespace brokerscope

#pragma once

#include <QWidget>

#include <cstdint>
#include <optional>
#include <set>
#include <string>

class QPushButton;
class QToolButton;

namespace brokerscope {

class ElidedLabel;
class GroupsSourceBar;
class TimeView;

// The line above a group's timeline: its name, what it is and how it is, how much time is shown, export. GUI thread.
class TimelineBar : public QWidget {
    Q_OBJECT

public:
    enum class Export : std::uint8_t { Png, Svg, Json, Report, Html };
    enum class Scope : std::uint8_t { OneGroup, AllGroups };

    // Its menus also offer the actions of the source.
    TimelineBar(const GroupsSourceBar& source, Scope scope, QWidget* parent);

    void control(TimeView& view);  // its time range

    void setGroup(const QString& name, const QStringList& facts, const QString& toolTip = {});
    void setSources(const QString& text);  // where the live data comes from: a tooltip
    // Nothing: groups cannot be starred.
    void setStarred(std::optional<std::set<std::string>> groups);
    void setShareGroup(bool isShare);
    void setLive(bool isLive);  // false: there is no present moment to follow
    void setPaused(bool isPaused);
    void setFollowing(bool following);
    void setSpan(std::int64_t ms);  // that is shown
    QString facts() const;

Q_SIGNALS:
    void starClicked();
    void followWanted(bool following);
    void spanWanted(qint64 ms);  // 0: all of it
    void timeWanted();
    void selectionZoomWanted();
    void pictureCopyWanted();
    void eventsCopyWanted();
    void summaryCopyWanted();
    void recordsWanted();
    void deliveriesWanted();  // of a share group
    void exportWanted(brokerscope::TimelineBar::Export kind);

private:
    QPushButton* addMenuButton(const QString& text);
    void showStar();
    void addSpans(const GroupsSourceBar& source);
    void addExport(const GroupsSourceBar& source, Scope scope);

    ElidedLabel* m_name = nullptr;
    ElidedLabel* m_facts = nullptr;
    QToolButton* m_star = nullptr;
    std::string m_group;
    std::optional<std::set<std::string>> m_starred;
    QPushButton* m_live = nullptr;
    QPushButton* m_span = nullptr;
    QAction* m_zoom = nullptr;
    std::int64_t m_spanMs = 0;
    bool m_isFollowing = false;
    bool m_isPaused = false;
    QPushButton* m_records = nullptr;
    QAction* m_deliveries = nullptr;
    QPushButton* m_export = nullptr;
};

}  // namespace brokerscope

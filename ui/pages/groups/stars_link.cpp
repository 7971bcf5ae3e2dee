#include "ui/pages/groups/stars_link.h"

#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kEventRecordingInterval{10};

}  // namespace

StarsLink::StarsLink(PageContext& context, GroupsPage& page, GroupsLink& link)
    : m_context(context), m_page(page), m_link(link) {
    auto* problems = new MessageBar(&context.window);
    context.notices.addWidget(problems);
    connect(&m_stars, &GroupStars::failed, problems,
            [problems](const QString& message) { problems->showMessage(StatusKind::Warning, message); });
    connect(&m_stars, &GroupStars::changed, this, &StarsLink::followStars);
    connect(&context.session, &ClusterSession::profileChanged, this,
            [this](const Profile& profile) { m_profile = profile; });
    connect(&context.session, &ClusterSession::connecting, this, &StarsLink::openCluster);
    connect(&context.workspace, &Workspace::feedReplaced, this, [this](SourceId id, const InvestigationFeed* before) {
        if (id == SourceId::Live && before != nullptr && before->cluster() != nullptr) {
            m_stars.record(before->snapshot());
            m_stars.endWatch();
        }
    });
    connect(&page.picker(), &GroupPicker::starClicked, this, &StarsLink::toggle);
    connect(&page.bar(), &TimelineBar::starClicked, this, [this] { toggle(m_page.group()); });
    page.groupEvents().setStoredEvents([this](const std::string& group, std::vector<InvestigationEvent> live) {
        return m_link.sourceId() == SourceId::Live ? m_stars.eventsOf(group, std::move(live)) : std::move(live);
    });
    m_recording.callOnTimeout(this, &StarsLink::recordEvents);
}

StarsLink::~StarsLink() {
    m_page.groupEvents().setStoredEvents({});
    recordEvents();
}

void StarsLink::restore(const WindowSettings& settings) {
    m_dataFolder = settings.dataFolder;
    m_profile = settings.profile;
    m_startsWatch = settings.starsStartWatch;
}

// The stars of a profile stay when its address is edited.
void StarsLink::openCluster(const QString& bootstrap) {
    const QString address = !m_profile.id.isEmpty() && bootstrap == m_profile.bootstrap ? QString() : bootstrap;
    if (std::exchange(m_address, address) != address) {
        m_stars.open(m_dataFolder, address.toStdString());
        showStars();
    }
}

void StarsLink::followStars() {
    m_link.setStarred(m_stars.names());
    m_link.setWatchWantedByStars(m_startsWatch && !m_stars.names().empty());
    if (m_stars.names().empty()) {
        m_recording.stop();
    } else {
        m_recording.start(kEventRecordingInterval);
    }
    showStars();
}

void StarsLink::showStars() {
    std::optional<std::set<std::string>> starred;
    if (m_address && m_link.sourceId() == SourceId::Live) {
        starred = m_stars.names();
    }
    m_page.picker().setStarred(starred);
    m_page.bar().setStarred(starred);
    m_page.allGroups().setStarred(starred.value_or(std::set<std::string>()));
}

bool StarsLink::canStar(const QString& group) const {
    return m_address && m_link.sourceId() == SourceId::Live && !group.isEmpty();
}

void StarsLink::toggle(const QString& group) {
    if (canStar(group)) {
        m_stars.setStarred(group.toStdString(), !m_stars.names().contains(group.toStdString()));
        recordEvents();
    }
}

void StarsLink::recordEvents() {
    if (const InvestigationFeed* feed = m_context.workspace.feed(SourceId::Live); feed->cluster() != nullptr) {
        m_stars.record(feed->snapshot());
    }
}

}  // namespace brokerscope

#include "ui/pages/groups/stars/group_stars.h"

#include "core/text/groups/event_sentences.h"

namespace brokerscope {
namespace {

// Until when the group was observed, which is not the present during a pause or a lost connection.
std::int64_t lastSeenMs(const TimelineSnapshot& timeline, const LagHistory& lags) {
    for (std::size_t at = lags.size(); at-- > 0 && lags[at].timeMs > timeline.lastMs;) {
        if (lags[at].lag >= 0) {
            return lags[at].timeMs;
        }
    }
    return timeline.lastMs;
}

}  // namespace

GroupStars::GroupStars() : m_folder(std::make_shared<StarFolder>(QString(), std::string())) {
    m_writer.setMaxThreadCount(1);
}

GroupStars::~GroupStars() {
    m_writer.waitForDone();
}

void GroupStars::open(const QString& dataFolder, const std::string& address) {
    ++m_revision;
    m_folder = std::make_shared<StarFolder>(dataFolder, address);
    adopt({});
    run([](StarFolder& folder) { folder.load(); });
}

void GroupStars::setStarred(const std::string& group, bool isStarred) {
    ++m_revision;
    run([group, isStarred](StarFolder& folder) { folder.setStarred(group, isStarred); });
    StarFolder::Groups groups = m_groups;
    if (isStarred) {
        groups.try_emplace(group);
    } else {
        groups.erase(group);
    }
    adopt(groups);
}

void GroupStars::record(const InvestigationSnapshot& snapshot) {
    // Until the watch has caught up, events of the past look ongoing.
    if (m_names.empty() || snapshot.cluster.isCatchingUp || snapshot.findings == nullptr) {
        return;
    }
    run([snapshot](StarFolder& folder) {
        for (const SharedTimeline& timeline : snapshot.timelines) {
            if (folder.starred().contains(timeline->group)) {
                const LagHistory lags = snapshot.lagOf(timeline->group);
                ConcludedEvents events = snapshot.events->of(timeline->group);
                std::erase_if(events, std::mem_fn(&InvestigationEvent::isTransient));
                sortNewestFirst(events, kMaxStoredEvents);
                folder.record(timeline->group, withWholeMessages(std::move(events), *timeline),
                              lastSeenMs(*timeline, lags));
            }
        }
    });
}

void GroupStars::endWatch() {
    ++m_revision;
    for (auto& [group, stored] : m_groups) {
        stored.recorded.clear();
    }
    run([](StarFolder& folder) { folder.endWatch(); });
}

std::vector<InvestigationEvent> GroupStars::eventsOf(const std::string& group,
                                                     std::vector<InvestigationEvent> live) const {
    const auto stored = m_groups.find(group);
    return stored != m_groups.end() ? withStoredEvents(std::move(live), stored->second) : std::move(live);
}

void GroupStars::run(std::function<void(StarFolder&)> work) {
    m_writer.start([this, work = std::move(work), folder = m_folder, revision = m_revision] {
        work(*folder);
        const auto finish = [this, revision, groups = folder->starred(), problems = folder->takeProblems()] {
            if (revision == m_revision) {
                adopt(groups);
            }
            if (!problems.isEmpty()) {
                const QString others = tr(" Further files with a problem: %L1.").arg(problems.size() - 1);
                Q_EMIT failed(problems.front() + (problems.size() > 1 ? others : QString()));
            }
        };
        QMetaObject::invokeMethod(this, finish, Qt::QueuedConnection);
    });
}

void GroupStars::adopt(const StarFolder::Groups& groups) {
    m_groups = groups;
    std::set<std::string> names;
    for (const auto& [group, stored] : groups) {
        names.insert(group);
    }
    if (std::exchange(m_names, names) != names) {
        Q_EMIT changed();
    }
}

}  // namespace brokerscope

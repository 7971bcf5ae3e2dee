#include "core/workbench/groups/lag_survey.h"

#include "core/base/strings/counted.h"
#include "core/investigation/investigation.h"
#include "core/net/connection.h"
#include "core/workbench/groups/first_throttle.h"
#include "core/workbench/groups/history_reader.h"
#include "core/workbench/groups/settings_reader.h"
#include "core/workbench/groups/share_state_reader.h"
#include "core/workbench/workbench.h"

#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::int64_t kSurveyedHistoryMs = 3'600'000;
constexpr std::chrono::milliseconds kSurveyStep{5};
constexpr std::int64_t kDescribeMsPerGroup = 50;
constexpr std::chrono::seconds kMaxHistorySilence{10};

// Starts from a survey's events, and watches the groups only if the first reading leaves something open.
class SurveyedCluster : public ClusterSource {
public:
    SurveyedCluster(Workbench& workbench, const SchemaRegistry& registry, const GroupSurveyResult& survey,
                    const LagSurveyOptions& options)
        : m_workbench(workbench), m_registry(registry), m_options(options), m_lag(workbench, registry, m_budget) {
        for (const SurveyedGroup& group : survey.groups) {
            if (group.isThere) {
                m_result.groups[group.group].offsets.group = group.group;
            }
        }
        std::ranges::copy_if(survey.events, std::back_inserter(m_surveyed),
                             [this](const GroupEvent& event) { return m_result.groups.contains(event.group); });
    }

    ClusterNews next(const InvestigationSnapshot& latest, std::chrono::milliseconds timeout) override {
        ClusterNews news{std::exchange(m_surveyed, {}), {}, {.history = {.isDeferred = true}}};
        m_settings.step([this](const std::string&) { return m_options.checksMigration; }, news);
        if (!news.events.empty()) {
            return news;
        }
        m_throttle.update();
        m_lag.setThrottled(m_throttle.hasOccurred());
        if (m_throttle.hasOccurred()) {
            m_shareState.stop();
            news.status.shareStateProblem = "is not read";
        } else if (m_settings.hasShareGroups()) {
            m_shareState.step(false, news);
            news.status.shareStateProblem = m_shareState.problem();
        }
        takeVerdicts(latest);
        std::this_thread::sleep_for(timeout);
        if (m_watch && m_history) {
            news.events = m_watch->next({});
            readHistory(*m_watch, *m_history, latest, news);
        }
        // `latest` does not show yet that the history is being read.
        if ((!news.status.history.isLoading || latest.cluster.history.isLoading) && !m_settings.isReading() &&
            !m_shareState.isLoading()) {
            news.status.hasAllLag = m_lag.readAll(latest, m_options, currentTime().wallMs, news);
        }
        for (const TimedOffsets& reading : news.offsets) {
            m_result.groups[reading.offsets.group].offsets = reading.offsets;
        }
        return news;
    }

    Result<LagSurvey> takeResult(const InvestigationSnapshot& latest) {
        if (const std::optional<Error>& failed = m_lag.failure()) {
            return std::unexpected(*failed);
        }
        std::size_t open = 0;
        bool lacksHistory = false;
        std::string clock;
        for (auto& [group, surveyed] : m_result.groups) {
            surveyed.settings = latest.settings;
            if (const LagStatus* status = surveyed.lag.status.get()) {
                open += status->worst == LagState::Unknown && status->needs.readings ? 1 : 0;
                lacksHistory = lacksHistory || status->needs.history;
                clock = clock.empty() ? clockOffsetText(status->clockAheadMs) : clock;
                if (!surveyed.lag.problem.empty()) {
                    m_result.notices.push_back(fmt::format("group {}: {}", group, surveyed.lag.problem));
                }
            }
        }
        m_throttle.update();
        if (m_throttle.hasOccurred()) {
            m_result.notices.push_back(m_throttle.text() + ": no more records were read, to spare applications that "
                                                           "share its quota. bscope findings reads them all the same");
        } else if (!m_historyProblem.empty()) {
            m_result.notices.push_back("The verdicts come from polling alone, without __consumer_offsets: " +
                                       m_historyProblem);
        } else if (lacksHistory) {
            m_result.notices.emplace_back(
                "The history of some groups was not read, to save traffic: bscope findings reads all");
        }
        if (open > 0) {
            m_result.notices.push_back(
                fmt::format("The verdict on {} is still open: observe for longer with --for", counted(open, "group")));
        }
        if (!clock.empty()) {
            m_result.notices.push_back(clock);
        }
        return std::move(m_result);
    }

private:
    bool wantsHistory(const LagStatus& status) const {
        const auto lacksRate = [](const PartitionVerdict& one) { return one.writtenPerHour > 0 && !one.owner.empty(); };
        return status.needs.readings || status.needs.history ||
               (m_options.isDetailed && std::ranges::any_of(status.partitions, lacksRate));
    }

    void takeVerdicts(const InvestigationSnapshot& latest) {
        for (const SharedTimeline& timeline : latest.news.changed) {
            SharedTimeline& surveyed = m_result.groups[timeline->group].timeline;
            surveyed = surveyed != nullptr ? surveyed : timeline;
        }
        GroupWatchOptions watched;
        const bool observesAll = m_options.observation > std::chrono::seconds(0);
        bool needsWatch = false;
        for (const GroupLag& lag : latest.newLags) {
            m_result.groups[lag.group].lag = lag;
            const bool isOpen = lag.status != nullptr && (observesAll || wantsHistory(*lag.status));
            needsWatch = needsWatch || isOpen;
            // Every group that may be read again needs the records of its partition.
            if (isOpen || (lag.status != nullptr && lag.status->worst > LagState::Ok)) {
                watched.poll.groups.insert(lag.group);
            }
        }
        if (!m_watch && needsWatch) {
            watched.choice = m_workbench.settings().schemas;
            watched.poll.calmMs = std::max<std::int64_t>(std::chrono::milliseconds(LagPoller::kInterval).count(),
                                                         kDescribeMsPerGroup * std::ssize(watched.poll.groups));
            watched.defersRecords = true;
            m_watched = watched.poll.groups;
            GroupWatch& watch = m_watch.emplace(m_workbench, m_registry, watched, m_workbench.settings().limits);
            m_history.emplace(m_workbench, watch, currentTime().wallMs - kSurveyedHistoryMs);
            m_progressed = ByteBudget::Clock::now();
        }
    }

    void readHistory(const GroupWatch& watch, HistoryReader& history, const InvestigationSnapshot& latest,
                     ClusterNews& news) {
        const auto now = ByteBudget::Clock::now();
        const GroupWatchStatus status = watch.status();
        m_budget.update(status.pollBytes + status.recordBytes + history.bytes() + m_lag.bytes() + m_shareState.bytes(),
                        now);
        history.step(latest,
                     {.selected = m_options.isDetailed ? m_watched : std::set<std::string>(),
                      .wantsOthers = !m_options.isDetailed,
                      .budgetBytes = m_budget.left() * 2 / 3,
                      .isThrottled = m_throttle.hasOccurred()},
                     news);
        PastRecordsStatus& progress = news.status.history;
        progress = history.status();
        m_historyProblem = status.recordsProblem.empty() ? history.problem() : status.recordsProblem;
        if (!progress.isLoading || progress.readBytes != latest.cluster.history.readBytes) {
            m_progressed = now;
        } else if (now - m_progressed >= kMaxHistorySilence) {
            progress.isLoading = false;
            m_historyProblem = fmt::format("no records arrived for {} s", kMaxHistorySilence.count());
        }
    }

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    LagSurveyOptions m_options;
    std::vector<GroupEvent> m_surveyed;
    ByteBudget m_budget{ByteBudget::kCommandBytes};
    FirstThrottle m_throttle{m_workbench.exchanges()};
    LagPoller m_lag;
    SettingsReader m_settings{m_workbench};
    ShareStateReader m_shareState{m_workbench, currentTime().wallMs - kSurveyedHistoryMs, false};
    std::set<std::string> m_watched;
    std::optional<GroupWatch> m_watch;
    std::optional<HistoryReader> m_history;
    ByteBudget::Clock::time_point m_progressed;
    std::string m_historyProblem;
    LagSurvey m_result;
};

}  // namespace

Result<LagSurvey> surveyLag(Workbench& workbench, const SchemaRegistry& registry, const GroupSurveyResult& survey,
                            const LagSurveyOptions& options) {
    const auto cluster = std::make_shared<SurveyedCluster>(workbench, registry, survey, options);
    Investigation investigation(registry, {.cluster = cluster}, {.goal = InvestigationGoal::Events});
    while (!investigation.snapshot()->cluster.hasAllLag) {
        investigation.step(kSurveyStep);
    }
    return cluster->takeResult(*investigation.snapshot());
}

}  // namespace brokerscope

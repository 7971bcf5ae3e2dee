#include "core/investigation/investigation.h"
#include "core/base/strings/shell_word.h"
#include "core/investigation/delivery/delivery_analysis.h"
#include <tuple>

#include "core/base/strings/utc_time.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/local_clock.h"
#include "core/investigation/finding_selection.h"
#include "core/investigation/frame_numbers.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

using Goal = InvestigationGoal;

constexpr std::chrono::milliseconds kStepTimeout{100};
constexpr std::chrono::seconds kRoutineInterval{1};
constexpr std::size_t kMaxExchangesPerStep = 2'000;
constexpr std::size_t kMaxHeldHistory = 500'000;     // events
constexpr std::size_t kMaxUnnamedGroups = 1'000;     // that are analysed beside named ones
constexpr std::size_t kMaxDeletedGroupsListed = 20;  // of a cluster
// The rules look at whole timelines, so a live analysis gets a share of the time.
constexpr std::chrono::milliseconds kMinAnalysisPause{200};
constexpr int kAnalysisPauseFactor = 10;
constexpr std::chrono::seconds kRoutineAnalysisDelay{5};

std::optional<SavedConclusions> savedConclusions(const InvestigationSources& sources, const InvestigationSetup& setup) {
    const std::shared_ptr<const SavedView>& saved = sources.files.firstSaved;
    if (saved == nullptr || !saved->hasConclusions() || sources.isLive() || !setup.ignoredSources.empty()) {
        return std::nullopt;
    }
    return SavedConclusions(saved);
}

bool hasClientExchanges(const InvestigationSources& sources) {
    return sources.store != nullptr &&
           std::ranges::any_of(sources.store->since(sources.storeAfter),
                               [](const auto& one) { return one->client != nullptr && !one->internal; });
}

void fillInBootstrap(std::string& text, const std::string& bootstrap) {
    constexpr std::string_view kPlaceholder = "-b BROKER";
    const std::size_t at = text.find(kPlaceholder);
    if (at != std::string::npos && !suggestedArgument(bootstrap).empty()) {
        text.replace(at, kPlaceholder.size(), "-b " + suggestedArgument(bootstrap));
    }
}

bool isRoutineEvent(const GroupEvent& event) {
    return std::holds_alternative<Unchanged>(event.said) || std::holds_alternative<OffsetsCommitted>(event.said);
}

// Whether only counters differ.
bool isRoutineChange(const ClusterStatus& before, const ClusterStatus& after) {
    const auto essentials = [](const ClusterStatus& status) {
        return std::tie(status.isListed, status.isWatching, status.isCurrent, status.failure, status.notices,
                        status.history);
    };
    return after.isCurrent && essentials(before) == essentials(after);
}

}  // namespace

Investigation::Investigation(const SchemaRegistry& registry, InvestigationSources sources, InvestigationSetup setup)
    : m_registry(registry)
    , m_sources(std::move(sources))
    , m_setup(std::move(setup))
    , m_saved(savedConclusions(m_sources, m_setup))
    , m_reader(std::make_shared<KeptGroups>(registry, m_setup.options.limits, readerOptions()))
    , m_storeEvents(registry, {m_setup.options.groups, 0, true, m_setup.options.choice, m_setup.options.limits})
    , m_lastStored(m_sources.storeAfter)
    , m_analysis(registry, m_setup.options.choice, m_setup.options.limits)
    , m_rows(m_sources.cluster ? kMaxDeletedGroupsListed : SIZE_MAX) {
    m_analysis.setPeriod(m_setup.options.period);
    if (m_sources.cluster && (!m_sources.files.isEmpty() || hasClientExchanges(m_sources))) {
        m_history.emplace();
    }
}

KeptGroupsOptions Investigation::readerOptions() {
    KeptGroupsOptions options;
    options.files.capture.schemas = m_setup.options.choice;
    options.files.keyLog = m_setup.options.keyLog;
    // Only the other groups show that a broker was at fault.
    if (m_setup.goal != Goal::Findings && m_setup.goal != Goal::Report) {
        options.groups = m_setup.options.groups;
    }
    options.keepsExchanges = m_setup.goal == Goal::Views;
    options.frames = options.keepsExchanges ? std::make_shared<FrameNumbers>() : nullptr;
    options.problems = m_setup.problems;
    options.logs = m_setup.options.logs;
    options.observer = [this](const Exchange& exchange, std::uint32_t feed) { observe(exchange, feed); };
    return options;
}

void Investigation::run(const CancelToken& cancel) {
    if (!m_sources.isLive()) {
        readFiles(std::nullopt, cancel);
        return;
    }
    Clock::time_point routineDue;
    for (bool hasBacklog = true; !cancel.isCancelled();) {
        hasBacklog = takeLiveNews(hasBacklog ? std::chrono::milliseconds(0) : kStepTimeout, cancel);
        if (!hasOnlyRoutineNews() || Clock::now() >= routineDue) {
            publish();
            routineDue = Clock::now() + kRoutineInterval;
        }
    }
}

bool Investigation::hasOnlyRoutineNews() const {
    // The cluster reacts to the rebuilt groups of the latest snapshot, and must do so only once.
    return m_setup.goal == Goal::Views && !m_hasUrgentNews && m_published->rebuiltGroups.empty() &&
           isRoutineChange(m_published->cluster, m_next.cluster);
}

bool Investigation::step(std::chrono::milliseconds timeout, const CancelToken& cancel) {
    const bool hasBacklog = takeLiveNews(timeout, cancel);
    publish();
    return hasBacklog;
}

bool Investigation::takeLiveNews(std::chrono::milliseconds timeout, const CancelToken& cancel) {
    std::vector<GroupEvent> events;
    if (m_sources.cluster) {
        takeClusterNews(m_sources.cluster->next(*m_published, timeout), cancel);
    } else {
        std::this_thread::sleep_for(timeout);
    }
    const bool hasBacklog = m_sources.store != nullptr && takeStored(events);
    fold(std::move(events));
    return hasBacklog;
}

bool Investigation::takeStored(std::vector<GroupEvent>& events) {
    const auto exchanges = m_sources.store->since(m_lastStored, kMaxExchangesPerStep);
    const EvictedExchanges evicted = m_sources.store->evicted();
    for (const auto& exchange : exchanges) {
        const ExchangeId previous = std::exchange(m_lastStored, exchange->id);
        if (previous < evicted.others) {
            m_next.missedExchanges +=
                static_cast<std::uint64_t>(exchange->id) - static_cast<std::uint64_t>(previous) - 1;
        }
        observe(*exchange, 0);
        if (m_sources.cluster == nullptr) {
            m_storeEvents.exchange(*exchange, events);
        }
    }
    return exchanges.size() == kMaxExchangesPerStep;
}

// A timeline takes events only in order, so a history that is not deferred waits until it is complete, and is then
// merged with the files and with what the proxy has seen.
void Investigation::takeClusterNews(ClusterNews news, const CancelToken& cancel) {
    m_next.cluster = std::move(news.status);
    m_hasUrgentNews = m_hasUrgentNews || !news.offsets.empty() || !news.history.empty() ||
                      !std::ranges::all_of(news.events, isRoutineEvent);
    if (m_next.cluster.history.isDeferred) {
        m_liveEvents.add(news.events);
    }
    if (!m_history) {
        fold(std::move(news.events));
    } else {
        std::ranges::move(news.events, std::back_inserter(*m_history));
        if (!m_next.cluster.isCatchingUp || m_history->size() >= kMaxHeldHistory) {
            readFiles(std::exchange(m_history, std::nullopt), cancel);
        }
    }
    for (const auto& exchange : news.ownReads) {
        observeOwnRead(*exchange, 0);
    }
    addHistory(std::move(news.history));
    m_readings.addOffsets(news.offsets);
    m_readings.addGaps(news.gaps);
    if (m_next.cluster.isWatching) {
        m_timelines.advance(localTimeMs());
    }
}

void Investigation::addHistory(std::vector<GroupEvent> history) {
    if (history.empty()) {
        return;
    }
    for (const GroupEvent& event : history) {
        if (m_next.rebuiltGroups.insert(event.group).second) {
            m_lag.dropCommits(event.group);
        }
    }
    m_lag.addEvents(history, localTimeMs());
    m_analysis.observeEvents(history);
    const std::vector<GroupEvent> events = m_liveEvents.mergedWith(std::move(history));
    m_timelines.rebuild(events);
    m_areRowsStale = m_rows.take(events) || m_areRowsStale;
    m_areFindingsStale = true;
}

void Investigation::noteCompaction() {
    if (const std::int64_t sinceMs = m_lag.completeSinceMs(); sinceMs > m_completeSinceMs) {
        m_completeSinceMs = sinceMs;
        m_analysis.count("NOT_OBSERVED/compacted", {}, {.timeMs = sinceMs, .evidence = {}, .detail = utcTime(sinceMs)});
    }
}

void Investigation::readFiles(std::optional<std::vector<GroupEvent>> history, const CancelToken& cancel) {
    m_reader->read(
        m_sources.files, std::move(history), [this](KeptGroupsPiece chunk) { takeFileChunk(std::move(chunk)); },
        cancel);
    m_next.files.isReading = false;
    m_next.files.isFollowing = false;
    if (const FileProgress& progress = m_next.files.progress; cancel.isCancelled() && progress.read < progress.size) {
        m_next.files.notices.push_back(
            fmt::format("only {} % of the files was read, so events are missing", progress.percent()));
    }
}

void Investigation::takeFileChunk(KeptGroupsPiece chunk) {
    m_next.files = {
        chunk.progress, chunk.exchanges, chunk.records, std::move(chunk.captures), std::move(chunk.logs), {}, true};
    m_next.files.isFollowing = m_sources.files.mayGrow && chunk.progress.read >= chunk.progress.size;
    m_next.files.isReading = !m_next.files.isFollowing;
    if (!chunk.damage.empty()) {
        m_next.files.notices.push_back(std::move(chunk.damage));
    }
    if (m_saved) {
        m_saved->noteOtherSources(chunk.events);
        chunk.offsets.clear();
    }
    // A workspace saves timelines, but not the conclusions that are reported one by one.
    if (!readsOnlyEvidence() || printsConclusions()) {
        for (const LoggedProblem& problem : chunk.loggedProblems) {
            countLogged(problem);
        }
        m_readings.replay(std::move(chunk.events), chunk.offsets, m_timelines,
                          std::bind_front(&Investigation::fold, this));
    }
    publish();
}

void Investigation::countLogged(const LoggedProblem& problem) {
    Occurrence occurrence = problem.latest;
    if (problem.lines.empty()) {
        m_analysis.count(problem.finding, problem.subject, occurrence);
    }
    for (const auto& line : problem.lines) {
        noteTime(line.first);
        occurrence.timeMs = line.first;
        occurrence.events = {line.second};
        m_analysis.count(problem.finding, problem.subject, occurrence);
    }
    m_hasLoggedProblems = m_hasLoggedProblems || !problem.finding.starts_with("NOT_OBSERVED");
    m_areFindingsStale = true;
}

void Investigation::observe(const Exchange& exchange, std::uint32_t feed) {
    if (m_setup.goal != Goal::Events && !readsOnlyEvidence() && (!exchange.internal || isBrokerSideProduce(exchange))) {
        noteTime(exchange.times.wallMs);
        m_analysis.observe(exchange, feed);
        m_hasUrgentNews = true;
        m_areFindingsStale = true;
    } else if (readsOnlyEvidence()) {
        m_analysis.observeDelivery(exchange, feed);
    }
    // A live cluster passes its own.
    if (exchange.internal && (m_sources.cluster == nullptr || feed > 0)) {
        observeOwnRead(exchange, feed);
    }
}

void Investigation::observeOwnRead(const Exchange& exchange, std::uint32_t feed) {
    m_analysis.observeOwnRead(exchange, feed);
    if (exchange.apiKey != api_key::kFetch &&
        (m_next.settings == nullptr || *m_next.settings != m_analysis.settings())) {
        m_next.settings = std::make_shared<const GroupSettings>(m_analysis.settings());
    }
}

void Investigation::noteTime(std::int64_t timeMs) {
    m_isPeriodObserved = m_isPeriodObserved.value_or(false) || m_setup.options.period.overlaps(timeMs, timeMs);
}

bool Investigation::printsConclusions() const {
    return m_setup.goal == Goal::Events || m_setup.goal == Goal::Report;
}

bool Investigation::isWanted(const std::string& group) const {
    return m_setup.options.groups.empty() || m_setup.options.groups.contains(group);
}

void Investigation::fold(std::vector<GroupEvent> events) {
    std::erase_if(events, [this, &known = m_timelines.timelines()](const GroupEvent& one) {
        const bool isSurplus = known.size() >= kMaxUnnamedGroups && !isWanted(one.group) && !known.contains(one.group);
        return isSurplus || m_setup.ignoredSources.contains(one.evidence.source);
    });
    if (events.empty()) {
        return;
    }
    m_next.lastMs = std::max(m_next.lastMs, std::ranges::max(events, {}, &GroupEvent::timeMs).timeMs);
    std::ranges::for_each(events, [this](const GroupEvent& event) { noteTime(event.timeMs); });
    m_timelines.append(events);
    if (m_setup.goal != Goal::Events) {
        m_analysis.observeEvents(events);
    }
    if (m_sources.cluster != nullptr || !m_sources.files.recordings.empty()) {
        m_lag.addEvents(events, m_sources.cluster != nullptr ? std::optional(localTimeMs()) : std::nullopt);
    }
    m_next.omittedEvents = m_timelines.leftOut();
    m_areFindingsStale = true;
    if (m_setup.goal == Goal::Findings) {
        m_timelines.takeEvents();
    } else if (printsConclusions()) {
        noteRefusals(events);
    } else if (m_rows.take(events)) {
        m_areRowsStale = true;
    }
}

// A member that is never let in makes no conclusion.
void Investigation::noteRefusals(const std::vector<GroupEvent>& events) {
    for (const GroupEvent& event : events) {
        const auto* refused = std::get_if<MemberRefused>(&event.said);
        if (refused != nullptr && !event.evidence.line && !isCoordinatorTrouble(refused->errorCode) &&
            isWanted(event.group) && m_timelines.timelines().contains(event.group) &&
            m_refusals.emplace(event.group, refused->errorCode).second) {
            m_next.refusals.push_back(event);
        }
    }
}

const SharedSnapshot& Investigation::finish() {
    while (m_sources.store != nullptr && m_sources.cluster == nullptr && step(std::chrono::milliseconds(0))) {
    }
    m_timelines.finish();
    countUnobserved();
    if (m_saved && printsConclusions()) {
        publish();  // those conclusions refer to the rebuilt timelines, which the saved ones replace next
    }
    m_next.isFinished = true;
    m_areFindingsStale = true;
    publish();
    return m_published;
}

void Investigation::countUnobserved() {
    const bool isEmpty = m_timelines.timelines().empty() && m_next.files.exchanges == 0 && !m_hasLoggedProblems &&
                         std::ranges::none_of(m_next.files.logs, &TextLogReport::hasStandaloneConsumer);
    const bool hasFailed = m_next.files.progress.failure || !m_next.cluster.failure.empty();
    std::string missing;
    if (!m_next.cluster.missingPast.empty()) {
        missing = "The groups' history could not be read from __consumer_offsets: " + m_next.cluster.missingPast;
    } else if (!m_next.cluster.listProblem.empty()) {
        missing = "Groups may be missing, because they cannot be listed: " + m_next.cluster.listProblem;
    } else if (isEmpty && m_sources.cluster != nullptr) {
        missing = "The cluster lists no groups. It has none, or this user lacks DESCRIBE on them";
    } else if (isEmpty && !m_sources.isLive() && !m_saved) {
        missing = m_next.files.logs.empty()
                      ? "The input has no readable Kafka request, group record or known log line"
                      : "The logs have no known error, and no group events to show that a client works";
    } else if (m_sources.cluster != nullptr) {
        missing = m_next.undescribedGroups();  // the last snapshots, because finishing a timeline closes its gaps
    } else if (m_isPeriodObserved == false) {
        missing = "The input has no request, group event or known log line in that period";
    }
    if (!missing.empty() && !hasFailed) {
        m_analysis.count(m_next.cluster.missingPast.empty() ? "NOT_OBSERVED" : "NOT_OBSERVED/history", {},
                         {.timeMs = std::min(std::max(m_next.lastMs, m_setup.options.period.sinceMs),
                                             m_setup.options.period.untilMs),
                          .evidence = {},
                          .detail = missing});
    }
}

void Investigation::restore(const SavedConclusions& saved) {
    takeTimelines({saved.timelinesWith(m_next.timelinesByName()), {}});
    m_readings.addLags(saved.view().lags);
    m_next.brokersKnown = saved.view().brokersKnown;
    if (m_setup.goal != Goal::Events) {
        std::vector<Finding> findings = saved.findingsWith(*m_next.findings);
        std::erase_if(findings, [&period = m_setup.options.period](const Finding& one) {
            return !period.overlaps(one.firstMs, one.episodes.empty() ? one.timeMs : one.episodes.back().toMs);
        });
        setFindings(std::move(findings));
    }
    m_next.groups = std::make_shared<const std::vector<GroupListing>>(saved.groupsWith(*m_next.groups));
    m_next.lastMs = std::max(m_next.lastMs, saved.view().nowMs);
    if (std::string notice = saved.notice(); !notice.empty()) {
        m_setup.problems.diagnostic({}, {Severity::Note, MessageId::Other, {notice}, {}, {}});
        m_next.files.notices.push_back(std::move(notice));
    }
}

void Investigation::takeTimelines(TimelineNews news) {
    for (SharedTimeline& timeline : news.changed) {
        timeline = m_lag.corrected(timeline);
        setTimeline(timeline);
    }
    std::erase_if(news.changed, [this](const SharedTimeline& timeline) { return !isWanted(timeline->group); });
    std::erase_if(news.concluded, [this](const TimelineEvent& event) { return !isWanted(event.group); });
    m_next.news = std::move(news);
}

void Investigation::setTimeline(const SharedTimeline& timeline) {
    m_analysis.setTimeline(timeline);
    if (isDeletedGroup(*timeline)) {
        GroupLag none;
        none.group = timeline->group;
        m_analysis.setLag(none);
    }
    if (!isWanted(timeline->group)) {
        return;
    }
    const auto [position, isNew] = m_positions.try_emplace(timeline->group, m_next.timelines.size());
    if (isNew) {
        m_next.timelines.push_back(timeline);
    } else {
        m_next.timelines.change(position->second) = timeline;
    }
}

void Investigation::judgeReadings() {
    for (const SharedTimeline& timeline : m_readings.judge(m_positions)) {
        if (const SharedTimeline corrected = m_lag.corrected(timeline); corrected != timeline) {
            setTimeline(corrected);
            std::vector<SharedTimeline>& changed = m_next.news.changed;
            std::erase(changed, timeline);
            changed.insert(std::ranges::lower_bound(changed, corrected->group, {}, &TimelineSnapshot::group),
                           corrected);
        }
        m_areFindingsStale = true;
    }
}

void Investigation::listGroups() {
    std::vector<GroupListing> listings;
    listings.reserve(m_rows.rows().size());
    for (const auto& [group, row] : m_rows.rows()) {
        listings.push_back({group, row});
    }
    m_next.groups = std::make_shared<const std::vector<GroupListing>>(std::move(listings));
    m_areRowsStale = false;
}

void Investigation::analyse() {
    noteCompaction();
    std::vector<Finding> findings = m_analysis.findings();
    for (Finding& finding : findings) {
        fillInBootstrap(finding.next, m_next.cluster.bootstrap);
        fillInBootstrap(finding.advice, m_next.cluster.bootstrap);
    }
    m_next.hasOmittedFindings = findings.size() >= FindingTallies::kMaxTallies;
    setFindings(std::move(findings));
    if (DeliveryReport delivery = m_analysis.delivery(); m_next.delivery == nullptr || *m_next.delivery != delivery) {
        m_next.delivery = std::make_shared<const DeliveryReport>(std::move(delivery));
    }
    m_areFindingsStale = false;
    m_isAnalysisUrgent = false;
}

void Investigation::setFindings(std::vector<Finding> findings) {
    if (!m_setup.options.groups.empty()) {
        keepFindingsOfGroups(findings, m_setup.options.groups);
    }
    // A live view goes on reading, so a verdict that is still open is no finding there.
    if (m_sources.cluster != nullptr && m_setup.goal == Goal::Views) {
        std::erase_if(findings, [this](const Finding& one) {
            const LagHistory lags =
                one.code == "NOT_OBSERVED" ? m_next.lagOf(one.subject.group.value_or("")) : LagHistory();
            const LagStatus* status = lags.empty() ? nullptr : lags.back().status.get();
            const auto isSilent = [](const PartitionVerdict& partition) {
                return partition.stalledMs >= kMinSilentOwnerMs;
            };
            return status != nullptr && status->needs.readings && std::ranges::none_of(status->partitions, isSilent);
        });
    }
    if (m_sources.cluster != nullptr && m_sources.store == nullptr) {
        std::ranges::for_each(findings, dropClusterExchanges);
    }
    if (m_next.findings == nullptr || *m_next.findings != findings) {
        m_next.findings = std::make_shared<const std::vector<Finding>>(std::move(findings));
    }
}

void Investigation::publish() {
    const Goal goal = m_setup.goal;
    // Half of the evidence gives wrong findings.
    const bool isPartial = m_next.files.isReading || m_next.cluster.isCatchingUp;
    m_isAnalysisUrgent = m_isAnalysisUrgent || !hasOnlyRoutineNews();
    const Clock::time_point due = m_isAnalysisUrgent ? m_nextAnalysis : m_nextAnalysis + kRoutineAnalysisDelay;
    const bool isDue = m_next.isFinished || (!isPartial && goal != Goal::Report && Clock::now() >= due);
    const bool analyses = goal != Goal::Events && m_areFindingsStale && isDue;
    // Logs state their causes. What other files seem to show, a later event may correct.
    const bool areEventsFinal = !m_next.files.isReading || m_next.files.exchanges + m_next.files.batches == 0;
    if (analyses || goal == Goal::Views || (printsConclusions() ? areEventsFinal : m_next.cluster.isWatching)) {
        takeTimelines(m_timelines.takeNews());
    }
    if (!m_next.files.isReading) {
        judgeReadings();
    }
    const Clock::time_point began = Clock::now();
    if (analyses) {
        analyse();
    }
    if (m_areRowsStale || (m_next.groups == nullptr && (m_next.cluster.isListed || m_next.isFinished))) {
        listGroups();
    }
    if (m_saved && m_next.isFinished) {
        restore(*m_saved);
    }
    if (analyses && (goal == Goal::Views || m_next.isFinished)) {
        m_events.concludeAll(m_next);
    }
    if (analyses) {
        const Clock::time_point ended = Clock::now();
        m_nextAnalysis = ended + std::max<Clock::duration>(kMinAnalysisPause, kAnalysisPauseFactor * (ended - began));
    } else if (goal == Goal::Views) {
        m_events.concludeNews(m_next);
    }
    auto news = std::exchange(m_next.news, {});
    auto snapshot = std::make_shared<InvestigationSnapshot>(m_next);
    snapshot->news = std::move(news);
    m_next.newLags.clear();
    m_next.refusals.clear();
    m_next.rebuiltGroups.clear();
    m_hasUrgentNews = false;
    m_published = std::move(snapshot);
    m_setup.publish(m_published);
}

}  // namespace brokerscope

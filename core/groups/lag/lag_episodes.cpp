#include "core/groups/lag/lag_episodes.h"

#include "core/base/saturated.h"
#include "core/base/strings/rounded_duration.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace brokerscope {
namespace {

using EpisodePartition = std::pair<std::string, std::int32_t>;

// A lag that grows again within this time has not stopped growing.
constexpr std::int64_t kMaxGrowthPauseMs = 60'000;
// Between two readings of a watch that is running.
constexpr std::int64_t kMaxUsualReadingGapMs = 45'000;
// A growth that is seen before and after a gap of up to this length is taken to have gone on.
constexpr std::int64_t kMaxBridgedGapMs = 600'000;
constexpr std::int64_t kMaxCommitSpreadMs = 10'000;  // of members that start together
// A new partition has no owner until the group learns of it, and a topic that is created again has old commits.
constexpr std::int64_t kMinLastingMs = 15'000;
constexpr std::int64_t kMinEpisodeMs = 1'000;  // a shorter episode had only one reading

bool hasEpisodes(LagState state) {
    return isLagProblem(state) && state != LagState::Dropping;  // drops are counted from records
}

// Its commit stands still, so a later reading of the same offset shows what happened in between.
bool isStallState(LagState state) {
    return state == LagState::Stuck || state == LagState::Stopped || state == LagState::Blocked;
}

bool wasTransient(const LagEpisode& episode) {
    return (episode.state == LagState::Unassigned || episode.state == LagState::Expired) && !episode.isOpen() &&
           episode.toMs() - episode.fromMs() < kMinLastingMs && !episode.longestPart().isLowerBound;
}

bool isUndecided(const PartitionVerdict& verdict, LagState state) {
    if (state == LagState::Stopped && !verdict.owner.empty()) {
        return false;
    }
    return verdict.state == LagState::Unknown || verdict.state == LagState::Restoring ||
           verdict.state == LagState::Inactive;
}

class EpisodeUpdate {
public:
    EpisodeUpdate(LagEpisodes episodes, const GroupLag& lag, const CommitEndLookup& commitEnd)
        : m_episodes(std::move(episodes)), m_lag(lag), m_commitEnd(commitEnd) {
        for (std::size_t at = 0; lag.status != nullptr && at < lag.partitions->size(); ++at) {
            m_rows.emplace(EpisodePartition(row(at).topic, row(at).partition), at);
        }
    }

    LagEpisodes run() {
        SharedList<LagEpisode>& list = m_episodes.list;
        for (std::size_t at = 0; at < list.size(); ++at) {
            if (list[at].isOpen()) {
                LagEpisode& episode = list.change(at);
                for (LagEpisode::Part& part : episode.parts) {
                    follow(episode.state, part);
                }
            }
        }
        for (const auto& [key, at] : m_rows) {
            if (hasEpisodes(verdict(at).state) && !m_continued.contains(at)) {
                open(at);
            }
            addPastStall(at);
        }
        for (std::size_t at = 0; at < list.size(); ++at) {
            if (list[at].isOngoing()) {
                sumUp(list.change(at));
            }
        }
        dropTransientAndOldest();
        return std::move(m_episodes);
    }

private:
    const PartitionLag& row(std::size_t at) const { return (*m_lag.partitions)[at]; }
    const PartitionVerdict& verdict(std::size_t at) const { return m_lag.status->partitions[at]; }

    std::int64_t onsetMs(std::size_t at) const {
        if (verdict(at).state == LagState::Growing) {
            return saturatedDifference(m_lag.timeMs, std::max<std::int64_t>(verdict(at).growingMs, 0));
        }
        return saturatedDifference(m_lag.timeMs,
                                   std::max<std::int64_t>({verdict(at).stalledMs, verdict(at).pendingMs, 0}));
    }

    void confirm(LagEpisode::Part& part, std::size_t at) const {
        part.fromMs = std::min(part.fromMs, onsetMs(at));
        part.toMs = std::max(part.toMs, m_lag.timeMs);
        part.maxLag = std::max(part.maxLag, row(at).lag.value_or(-1));
        part.unreadOffset = verdict(at).unreadOffset;
        part.isLowerBound =
            verdict(at).isStallOlder && (isStallState(verdict(at).state) || verdict(at).state == LagState::Growing);
        part.isOpen = true;
        part.isConfirmed = true;
    }

    void follow(LagState state, LagEpisode::Part& part) {
        if (!part.isOpen) {
            return;
        }
        part.isConfirmed = false;
        const auto found = m_rows.find({part.topic, part.partition});
        if (found == m_rows.end()) {
            part.isOpen = m_lag.status == nullptr;
            return;
        }
        const std::size_t at = found->second;
        const bool hasMoved = isStallState(state) && row(at).done >= 0 && row(at).done != part.committed;
        const bool isTooLongAgo = !isStallState(state) && onsetMs(at) - part.toMs > kMaxBridgedGapMs;
        if (!hasMoved && !isTooLongAgo && verdict(at).state == state) {
            confirm(part, at);
            m_continued.insert(at);
        } else if (hasMoved || !isUndecided(verdict(at), state)) {
            close(part, hasMoved && state != LagState::Blocked);
        }
    }

    void close(LagEpisode::Part& part, bool endsWithCommit) const {
        const std::int64_t commitMs = endsWithCommit && m_commitEnd ? m_commitEnd(part) : -1;
        part.toMs = std::max(part.toMs, std::min(commitMs, m_lag.timeMs));
        part.isLowerBound = part.isLowerBound || (commitMs < 0 && m_lag.timeMs - part.toMs > kMaxUsualReadingGapMs);
        part.isOpen = false;
    }

    // The one that a part with those times belongs to; a new one has no parts yet.
    LagEpisode& episodeFor(LagState state, std::int64_t fromMs, std::int64_t toMs) {
        SharedList<LagEpisode>& list = m_episodes.list;
        const std::int64_t pauseMs = state == LagState::Growing ? kMaxGrowthPauseMs : 0;
        for (std::size_t at = list.size(); at-- > 0;) {
            const LagEpisode& episode = list[at];
            if (episode.state == state && episode.toMs() + pauseMs >= fromMs && episode.fromMs() <= toMs &&
                (isStallState(state) || state == LagState::Growing || episode.isOpen() ||
                 !episode.parts.back().isLowerBound)) {
                return list.change(at);
            }
        }
        list.push_back({.state = state});
        return list.changeBack();
    }

    LagEpisode::Part newPart(std::size_t at, std::int64_t fromMs) const {
        return {.topic = row(at).topic, .partition = row(at).partition, .committed = row(at).done, .fromMs = fromMs};
    }

    void open(std::size_t at) {
        LagEpisode& episode = episodeFor(verdict(at).state, onsetMs(at), m_lag.timeMs);
        const auto earlier = std::ranges::find_if(episode.parts, [&](const LagEpisode::Part& part) {
            const bool continues = isStallState(episode.state) ? part.committed == row(at).done
                                                               : onsetMs(at) - part.toMs <= kMaxGrowthPauseMs;
            return part.partition == row(at).partition && part.topic == row(at).topic && continues;
        });
        confirm(earlier != episode.parts.end() ? *earlier : episode.parts.emplace_back(newPart(at, onsetMs(at))), at);
    }

    // One that the commits show, although no reading saw it.
    void addPastStall(std::size_t at) {
        const std::optional<CommitPause>& pause = verdict(at).pause;
        if (!pause || !verdict(at).movedTask.empty() || verdict(at).deletedInPause > 0) {
            return;
        }
        const auto isKnown = [&](const LagEpisode::Part& part) {
            return part.partition == row(at).partition && part.committed == pause->offset &&
                   part.topic == row(at).topic && part.toMs >= pause->fromMs;
        };
        if (std::ranges::any_of(m_episodes.list, [&isKnown](const LagEpisode& episode) {
                return isStallState(episode.state) && std::ranges::any_of(episode.parts, isKnown);
            })) {
            return;
        }
        LagEpisode::Part part = newPart(at, pause->fromMs);
        part.committed = pause->offset;
        part.unreadOffset = pause->offset;
        part.toMs = pause->toMs;
        part.maxLag = saturatedDifference(pause->nextOffset, pause->offset);  // just before the next commit
        const LagState state = verdict(at).wasStopped ? LagState::Stopped : LagState::Stuck;
        LagEpisode& episode = episodeFor(state, part.fromMs, part.toMs);
        episode.parts.push_back(std::move(part));
        std::int64_t lag = 0;
        for (const LagEpisode::Part& other : episode.parts) {
            const bool endsTogether = std::abs(other.toMs - pause->toMs) <= kMaxCommitSpreadMs;
            lag = saturatedSum(lag, endsTogether ? std::max<std::int64_t>(other.maxLag, 0) : 0);
        }
        episode.maxLag = std::max(episode.maxLag, lag);
    }

    void sumUp(LagEpisode& episode) const {
        std::int64_t lag = 0;
        std::size_t ended = 0;
        for (const LagEpisode::Part& part : episode.parts) {
            ended += part.isOpen ? 0 : 1;
            if (part.isConfirmed) {
                lag = saturatedSum(lag, row(m_rows.at({part.topic, part.partition})).lag.value_or(0));
            }
        }
        episode.maxLag = std::max(episode.maxLag, lag);
        std::erase_if(episode.parts, [&ended](const LagEpisode::Part& part) {
            return !part.isOpen && ended-- > LagEpisodes::kMaxEndedParts;
        });
    }

    void dropTransientAndOldest() {
        const SharedList<LagEpisode>& list = m_episodes.list;
        const auto transient = static_cast<std::size_t>(std::ranges::count_if(list, wasTransient));
        std::size_t excess = std::max(list.size() - transient, LagEpisodes::kMaxEpisodes) - LagEpisodes::kMaxEpisodes;
        if (transient == 0 && excess == 0) {
            return;
        }
        SharedList<LagEpisode> rest;
        for (const LagEpisode& episode : list) {
            if (wasTransient(episode)) {
                continue;
            }
            if (excess > 0 && !episode.isOpen()) {
                --excess;
                ++m_episodes.omitted;
            } else {
                rest.push_back(episode);
            }
        }
        m_episodes.list = std::move(rest);
    }

    LagEpisodes m_episodes;
    const GroupLag& m_lag;
    const CommitEndLookup& m_commitEnd;
    std::map<EpisodePartition, std::size_t> m_rows;
    std::set<std::size_t> m_continued;  // rows
};

}  // namespace

std::string LagEpisode::Part::name() const {
    return fmt::format("{}-{}", topic, partition);
}

std::int64_t LagEpisode::fromMs() const {
    return std::ranges::min_element(parts, {}, &Part::fromMs)->fromMs;
}

std::int64_t LagEpisode::toMs() const {
    return std::ranges::max_element(parts, {}, &Part::toMs)->toMs;
}

bool LagEpisode::isOpen() const {
    return std::ranges::any_of(parts, &Part::isOpen);
}

bool LagEpisode::isOngoing() const {
    return std::ranges::any_of(parts, &Part::isConfirmed);
}

std::size_t LagEpisode::partitionCount() const {
    std::set<std::pair<std::string_view, std::int32_t>> partitions;
    for (const Part& part : parts) {
        partitions.emplace(part.topic, part.partition);
    }
    return partitions.size();
}

const LagEpisode::Part& LagEpisode::longestPart() const {
    return *std::ranges::max_element(parts, {},
                                     [](const Part& part) { return std::pair(part.isConfirmed, part.lengthMs()); });
}

std::string LagEpisode::lengthText() const {
    const bool isLowerBound = longestPart().isLowerBound || (isOpen() && !isOngoing());
    if (toMs() - fromMs() < kMinEpisodeMs) {
        return "one reading";
    }
    return (isLowerBound ? "at least " : "") + roundedDuration(toMs() - fromMs());
}

std::string LagEpisode::pastText() const {
    const Part& part = longestPart();
    const std::size_t count = partitionCount();
    const auto isMuchShorter = [wholeMs = toMs() - fromMs()](const Part& one) { return 2 * one.lengthMs() < wholeMs; };
    if (state == LagState::Stuck && count > 1 && std::ranges::any_of(parts, isMuchShorter)) {
        return fmt::format("{} was stuck at offset {} for {}{}, the longest stall of {} partitions", part.name(),
                           part.unreadOffset, part.isLowerBound ? "at least " : "", roundedDuration(part.lengthMs()),
                           count);
    }
    const std::string where = count == 1 ? part.name() : fmt::format("{} partitions", count);
    const std::string_view were = count == 1 ? "was" : "were";
    std::string text;
    switch (state) {
        case LagState::Stuck:
            text = count == 1 ? fmt::format("{} was stuck at offset {}", where, part.unreadOffset)
                              : fmt::format("{} were stuck", where);
            break;
        case LagState::Stopped:
            text = fmt::format("Records waited in {} while the group was stopped", where);
            break;
        case LagState::Blocked:
            text = fmt::format("{} {} blocked by an open transaction", where, were);
            break;
        case LagState::Unassigned:
            text = fmt::format("{} {} unassigned", where, were);
            break;
        case LagState::Expired:
            text = fmt::format("{} {} committed below the log start", where, were);
            break;
        default:
            text = fmt::format("The lag of {} grew", where);
    }
    return fmt::format("{} for {}{}", text, lengthText(),
                       maxLag > 0 ? fmt::format("; the lag reached {}{}", part.isLowerBound ? "at least " : "", maxLag)
                                  : "");
}

std::shared_ptr<const LagEpisodes> withReading(const std::shared_ptr<const LagEpisodes>& earlier, const GroupLag& lag,
                                               const CommitEndLookup& commitEnd) {
    const auto isNews = [](const PartitionVerdict& verdict) { return hasEpisodes(verdict.state) || verdict.pause; };
    const bool hasNews = lag.status != nullptr && std::ranges::any_of(lag.status->partitions, isNews);
    if (!hasNews && (earlier == nullptr || std::ranges::none_of(earlier->list, &LagEpisode::isOpen))) {
        return earlier;
    }
    return std::make_shared<const LagEpisodes>(EpisodeUpdate(earlier ? *earlier : LagEpisodes(), lag, commitEnd).run());
}

std::shared_ptr<const LagEpisodes> withPastGrowth(const std::shared_ptr<const LagEpisodes>& earlier,
                                                  const LagEpisode& growth) {
    auto episodes = std::make_shared<LagEpisodes>(earlier ? *earlier : LagEpisodes());
    SharedList<LagEpisode>& list = episodes->list;
    const auto known = std::ranges::find_if(list, [&growth](const LagEpisode& episode) {
        return episode.state == LagState::Growing && episode.fromMs() <= growth.toMs() + kMaxGrowthPauseMs &&
               growth.fromMs() <= episode.toMs() + kMaxGrowthPauseMs;
    });
    if (known == list.end()) {
        if (list.size() < LagEpisodes::kMaxEpisodes) {
            list.push_back(growth);
        }
        return episodes;
    }
    LagEpisode& episode = list.change(static_cast<std::size_t>(known - list.begin()));
    episode.maxLag = std::max(episode.maxLag, growth.maxLag);
    for (LagEpisode::Part& part : episode.parts) {
        const auto same = std::ranges::find(growth.parts, part.name(), &LagEpisode::Part::name);
        if (same != growth.parts.end()) {
            if (same->fromMs < part.fromMs) {
                part.fromMs = same->fromMs;
                part.isLowerBound = same->isLowerBound;
            }
            part.toMs = std::max(part.toMs, same->toMs);
        }
    }
    return episodes;
}

const SharedList<LagEpisode>& episodesOf(const GroupLag& lag) {
    static const SharedList<LagEpisode> kNone;
    return lag.episodes != nullptr ? lag.episodes->list : kNone;
}

}  // namespace brokerscope

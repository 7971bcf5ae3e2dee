#include "core/investigation/findings/episode.h"

#include "core/investigation/findings/evidence_key.h"
#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxEvidence = 10;
constexpr std::size_t kMaxEpisodeDetails = 32;
constexpr std::size_t kMaxBlockingRecords = 1'000;

bool isSamePlace(const Citation& one, const Citation& other) {
    if (one.place.line && other.place.line) {
        return *one.place.line == *other.place.line;
    }
    return citedKey(one) == citedKey(other) && one.place.record == other.place.record;
}

// The longest matters most, and of those that ended together, one that leads to its cause.
std::int64_t weightOfPastState(const Occurrence& state) {
    return state.lastedMs + (state.next.empty() ? 0 : kEpisodePartMs);
}

}  // namespace

void EpisodePart::cite(Citation citation) {
    const EvidenceKind other = citation.place.line ? Lines : Records;
    std::vector<Citation>& all = citations.at(citation.place.exchange != ExchangeId::None ? Exchanges : other);
    const auto known =
        std::ranges::find_if(all, [&citation](const Citation& one) { return isSamePlace(one, citation); });
    if (known != all.end()) {
        *known = std::move(citation);
        return;
    }
    if (all.size() == kMaxEvidence) {
        all.erase(all.begin() + kMaxEvidence / 2);
    }
    all.push_back(std::move(citation));
}

void EpisodePart::append(EpisodePart later) {
    span = {std::min(span.fromMs, later.span.fromMs), std::max(span.toMs, later.span.toMs),
            span.count + later.span.count};
    onsetMs = std::min(onsetMs, later.onsetMs);
    serial = later.serial;
    const bool areOver = kind->isState && latest.values.isOngoing == false && later.latest.values.isOngoing == false;
    if (areOver && weightOfPastState(latest) > weightOfPastState(later.latest)) {
        later.latest.detail = std::move(latest.detail);
        later.latest.next = std::move(latest.next);
        later.latest.lastedMs = latest.lastedMs;
    } else if (!areOver && later.latest.next.empty()) {
        later.latest.next = std::move(latest.next);
    }
    latest = std::move(later.latest);
    sum += later.sum;
    altered += later.altered;
    later.details.resize(std::min(later.details.size(), kMaxEpisodeDetails - details.size()));
    std::ranges::move(later.details, std::back_inserter(details));
    for (std::size_t list = 0; list < citations.size(); ++list) {
        std::ranges::for_each(citations.at(list), [](Citation& earlier) { earlier.isLatest = false; });
        std::ranges::for_each(later.citations.at(list), [this](Citation& one) { cite(std::move(one)); });
    }
    for (TopicRecordPlace& record : later.blockingRecords) {
        if (blockingRecords.size() < kMaxBlockingRecords && std::ranges::count(blockingRecords, record) == 0) {
            blockingRecords.push_back(std::move(record));
        }
    }
    effects.merge(later.effects);
    affectedGroups.merge(later.affectedGroups);
}

FindingKey findingKey(const EpisodePart& part) {
    return {part.name, part.subject, part.latest.cause, part.effectOf, part.severity};
}

std::vector<Episode> joinEpisodes(std::vector<EpisodePart>& parts) {
    std::map<FindingKey, std::vector<EpisodePart*>> byFinding;
    for (EpisodePart& part : parts) {
        byFinding[findingKey(part)].push_back(&part);
    }
    std::vector<Episode> episodes;
    for (auto& [key, ofFinding] : byFinding) {
        std::ranges::stable_sort(ofFinding, {}, [](const EpisodePart* part) { return part->span.fromMs; });
        for (EpisodePart* part : ofFinding) {
            const bool isOutage = part->latest.values.reach != nullptr;
            if (part == ofFinding.front() || isOutage ||
                part->span.fromMs - episodes.back().span.toMs > kEpisodeGapMs) {
                episodes.push_back({{part->span.fromMs, part->span.toMs, 0}, {}});
            }
            Episode& episode = episodes.back();
            episode.span.toMs = std::max(episode.span.toMs, part->span.toMs);
            episode.span.count += part->span.count;
            episode.parts.push_back(part);
        }
    }
    return episodes;
}

}  // namespace brokerscope

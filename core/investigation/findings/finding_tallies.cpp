#include "core/investigation/findings/finding_tallies.h"
#include "core/base/saturated.h"
#include "core/base/strings/text_scan.h"
#include "core/investigation/findings/episode_findings.h"
#include <utility>

#include "core/groups/events/undated_time.h"
#include "core/investigation/findings/evidence_key.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxDetailBytes = 400;
constexpr std::size_t kMaxLoggedDetailBytes = 2'000;
constexpr std::size_t kMaxEpisodeParts = 40'000;  // shared by all tallies
constexpr std::size_t kMinPartsPerTally = 4;
constexpr std::size_t kMaxPartsPerTally = 1'000;

void addEpisodePart(std::vector<EpisodePart>& parts, EpisodePart part, std::int64_t maxMs) {
    const FindingEpisode last = parts.empty() ? part.span : parts.back().span;
    if (!parts.empty() && std::max(last.toMs, part.span.toMs) - std::min(last.fromMs, part.span.fromMs) <= maxMs) {
        parts.back().append(std::move(part));
    } else {
        parts.push_back(std::move(part));
    }
}

}  // namespace

FindingTallies::Tally* FindingTallies::tallyOf(Key key) {
    if (const auto found = m_tallies.find(key); found != m_tallies.end()) {
        return &found->second;
    }
    if (m_tallies.size() >= kMaxTallies) {
        if (m_unreached.empty()) {
            return nullptr;
        }
        m_tallies.erase(m_unreached.extract(m_unreached.begin()).value());
    }
    m_unreached.insert(key);
    return &m_tallies[std::move(key)];
}

void FindingTallies::miss(std::string_view code, const FindingSubject& subject) {
    if (Tally* tally = tallyOf({findingKinds().find(code)->first, subject})) {
        ++tally->total;
    }
}

void FindingTallies::retract(std::string_view code, const FindingSubject& subject) {
    const auto found = m_tallies.find({code, subject});
    if (found == m_tallies.end() || found->second.count == 0) {
        return;
    }
    const FindingKind& kind = findingKinds().find(code)->second;
    Tally& tally = found->second;
    if (--tally.parts.back().span.count == 0) {
        tally.parts.pop_back();
    }
    if (--tally.count < kind.minCount ||
        static_cast<double>(tally.count) < kind.minShare * static_cast<double>(tally.total)) {
        tally.isReached = false;
        tally.recentMs.resize(std::min<std::size_t>(tally.recentMs.size(), tally.count));
        m_unreached.insert(found->first);
    }
}

void FindingTallies::withdraw(std::string_view code, const FindingSubject& subject, std::int64_t maxMs) {
    const auto found = m_tallies.find({code, subject});
    if (found != m_tallies.end() && found->second.count > 0 &&
        found->second.parts.back().span.toMs - found->second.parts.front().span.fromMs <= maxMs) {
        m_unreached.erase(found->first);
        m_tallies.erase(found);
    }
}

void FindingTallies::markAltered(std::uint64_t number) {
    m_altered.insert(number);
    if (m_altered.size() > kMaxTallies) {
        m_altered.erase(m_altered.begin());
    }
}

void FindingTallies::markExperiment(std::uint64_t number) {
    m_experiments.insert(number);
    if (m_experiments.size() > kMaxTallies) {
        m_experiments.erase(m_experiments.begin());
    }
}

void FindingTallies::markUnanswered(const std::string& memberId, std::uint64_t number) {
    if (m_unanswered.size() >= kMaxTallies) {
        m_unanswered.erase(m_unanswered.begin());
    }
    m_unanswered.emplace(memberId, number);
}

void FindingTallies::markField(std::uint64_t number, std::string field) {
    boundedEntry(m_fields, number, kMaxTallies) = std::move(field);
}

std::vector<Citation> FindingTallies::citationsOf(const FindingKind& kind, const Occurrence& occurrence) const {
    const std::string memberField = occurrence.memberId.empty() ? "" : "request.memberId";
    std::vector<Citation> cited;
    for (std::size_t i = 0; i < occurrence.evidence.size(); ++i) {
        if (occurrence.evidence[i] != 0) {
            cited.push_back({evidenceOfKey(occurrence.evidence[i]),
                             i < occurrence.fields.size() ? occurrence.fields[i] : kind.field});
        }
    }
    for (const EventEvidence& place : occurrence.events) {
        if (place.exchange != ExchangeId::None) {
            const auto marked = m_fields.find(evidenceKey(place.feed, place.exchange));
            const std::string usual = place.source == EventSource::Exchange ? memberField : std::string();
            cited.push_back({evidenceOfKey(evidenceKey(place.feed, place.exchange)),
                             marked != m_fields.end() ? marked->second : usual});
        }
    }
    if (cited.size() > 1 && !occurrence.memberId.empty()) {
        const auto lost = m_unanswered.upper_bound({occurrence.memberId, citedKey(cited.front())});
        if (lost != m_unanswered.end() && *lost < std::pair(occurrence.memberId, citedKey(cited.back()))) {
            cited.push_back({evidenceOfKey(lost->second), memberField});
        }
    }
    for (const EventEvidence& place : occurrence.events) {
        if (place.line || (place.source == EventSource::Offsets && place.record.offset >= 0)) {
            cited.push_back({{place.source, place.feed, ExchangeId::None, place.record, 0, place.line}});
        }
    }
    for (const RecordPlace& record : occurrence.records) {
        cited.push_back({{EventSource::Offsets, 0, ExchangeId::None, record}});
    }
    for (const LogPlace& line : occurrence.lines) {
        cited.push_back({{EventSource::ClientLog, 0, ExchangeId::None, {}, 0, std::make_shared<const LogPlace>(line)}});
    }
    return cited;
}

EpisodePart FindingTallies::partOf(const FindingKind& kind, const Occurrence& occurrence) {
    const OccurrenceValues& values = occurrence.values;
    const std::int64_t fromMs = occurrence.timeMs - occurrence.lastedMs;
    EpisodePart part{.kind = &kind,
                     .severity = occurrence.isMinor ? Severity::Note : kind.severity,
                     .span = {fromMs, std::max(occurrence.timeMs, values.untilMs), 1},
                     .onsetMs = values.onsetMs >= 0 ? std::min(values.onsetMs, fromMs) : fromMs,
                     .serial = ++m_serial,
                     .latest = occurrence,
                     .sum = occurrence.value};
    if (const std::size_t maxBytes = kind.isLoggedError ? kMaxLoggedDetailBytes : kMaxDetailBytes;
        occurrence.detail.size() > maxBytes) {
        part.latest.detail = std::string(leadingCharacters(occurrence.detail, maxBytes)) + "…";
    }
    if (!kind.isLoggedError && !occurrence.detail.empty()) {
        part.details = {part.latest.detail};
    }
    if (values.reach != nullptr) {
        part.affectedGroups = values.reach->stoppedGroups.value_or(values.reach->groups);
    }
    if (occurrence.blockingRecord) {
        part.blockingRecords = {*occurrence.blockingRecord};
    }
    for (Citation& citation : citationsOf(kind, occurrence)) {
        if (citation.place.exchange != ExchangeId::None && m_altered.contains(citedKey(citation))) {
            part.altered = 1;
        }
        citation.isLatest = true;
        part.cite(std::move(citation));
    }
    return part;
}

void FindingTallies::hit(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence) {
    // A describe response shows real members, whoever asked for it.
    const auto isOfExperiment = [this](const EventEvidence& place) {
        return place.source == EventSource::Exchange && m_experiments.contains(evidenceKey(place.feed, place.exchange));
    };
    if (!occurrence.events.empty() && std::ranges::all_of(occurrence.events, isOfExperiment)) {
        return;
    }
    const auto& [name, kind] = *findingKinds().find(code);
    const OccurrenceValues& values = occurrence.values;
    // An outage just before the period may explain what is in it.
    if (values.reach == nullptr &&
        !m_period.overlaps(occurrence.timeMs - occurrence.lastedMs, std::max(occurrence.timeMs, values.untilMs))) {
        return;
    }
    const Key key{name, subject, occurrence.cause, values.process, values.broker, occurrence.isMinor};
    Tally* tally = tallyOf(key);
    if (tally == nullptr) {
        return;
    }
    ++tally->total;
    if (occurrence.value < kind.minValue || occurrence.value > kind.maxValue) {
        return;
    }
    ++tally->count;
    addEpisodePart(tally->parts, partOf(kind, occurrence), tally->partMs);
    while (tally->parts.size() >
           std::clamp(kMaxEpisodeParts / m_tallies.size(), kMinPartsPerTally, kMaxPartsPerTally)) {
        tally->partMs = saturatedSum(tally->partMs, tally->partMs);
        for (EpisodePart& part : std::exchange(tally->parts, {})) {
            addEpisodePart(tally->parts, std::move(part), tally->partMs);
        }
    }
    if (tally->isReached) {
        return;
    }
    tally->recentMs.push_back(occurrence.timeMs);
    if (tally->recentMs.size() > kind.minCount) {
        tally->recentMs.pop_front();
    }
    if (tally->recentMs.size() == kind.minCount &&
        (kind.withinMs == 0 || occurrence.timeMs - tally->recentMs.front() <= kind.withinMs) &&
        static_cast<double>(tally->count) >= kind.minShare * static_cast<double>(tally->total)) {
        tally->isReached = true;
        m_unreached.erase(key);
    }
}

std::vector<EpisodePart> FindingTallies::episodeParts() const {
    std::vector<EpisodePart> parts;
    for (const auto& [key, tally] : m_tallies) {
        for (std::size_t at = 0; tally.isReached && at < tally.parts.size(); ++at) {
            EpisodePart& part = parts.emplace_back(tally.parts[at]);
            part.name = key.name;
            part.subject = key.subject;
            part.total = tally.total;
        }
    }
    std::ranges::stable_sort(parts, {}, &EpisodePart::serial);
    return parts;
}

std::vector<Finding> FindingTallies::findings() const {
    return findingsOfEpisodes(episodeParts());
}

}  // namespace brokerscope

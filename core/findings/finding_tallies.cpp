#include "core/findings/finding_tallies.h"

#include "core/base/detail/rounded_duration.h"
#include "core/findings/detail/evidence_key.h"
#include "core/groups/undated_time.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxEvidence = 10;
constexpr std::size_t kMaxDetailBytes = 400;
constexpr std::size_t kMaxLoggedDetailBytes = 2'000;
constexpr std::size_t kMaxListBytes = 1'000;
constexpr std::size_t kMaxBlockingRecords = 1'000;

std::uint64_t citedKey(const Citation& citation) {
    return evidenceKey(citation.place.feed, citation.place.exchange);
}

bool isSamePlace(const Citation& one, const Citation& other) {
    if (one.place.line && other.place.line) {
        return *one.place.line == *other.place.line;
    }
    return citedKey(one) == citedKey(other) && one.place.record == other.place.record;
}

// Keeps the first and the latest few.
void addCitation(std::vector<Citation>& all, Citation citation) {
    citation.isLatest = true;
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

}  // namespace

FindingTallies::Tally* FindingTallies::tallyOf(std::string_view code, const FindingSubject& subject,
                                               const std::string& cause) {
    Key key{findingKinds().find(code)->first, subject, cause};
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
    if (Tally* tally = tallyOf(code, subject)) {
        ++tally->total;
    }
}

void FindingTallies::retract(std::string_view code, const FindingSubject& subject) {
    const auto found = m_tallies.find({code, subject, {}});
    if (found == m_tallies.end() || found->second.count == 0) {
        return;
    }
    const FindingKind& kind = findingKinds().find(code)->second;
    Tally& tally = found->second;
    if (--tally.count < kind.minCount ||
        static_cast<double>(tally.count) < kind.minShare * static_cast<double>(tally.total)) {
        tally.isReached = false;
        tally.recentMs.resize(std::min<std::size_t>(tally.recentMs.size(), tally.count));
        m_unreached.insert(found->first);
    }
}

void FindingTallies::withdraw(std::string_view code, const FindingSubject& subject, std::int64_t maxMs) {
    const auto found = m_tallies.find({code, subject, {}});
    if (found != m_tallies.end() && found->second.count > 0 && found->second.lastMs - found->second.firstMs <= maxMs) {
        m_unreached.erase(found->first);
        m_tallies.erase(found);
    }
}

void FindingTallies::replaceRecounted(const FindingTallies& other) {
    std::erase_if(m_tallies, [](const auto& entry) { return entry.second.isRecounted; });
    for (const auto& [key, tally] : other.m_tallies) {
        if (tally.isReached) {
            (m_tallies[key] = tally).isRecounted = true;
        }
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

void FindingTallies::hit(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence) {
    // A describe response shows real members, whoever asked for it.
    const auto isOfExperiment = [this](const EventEvidence& place) {
        return place.source == EventSource::Exchange && m_experiments.contains(evidenceKey(place.feed, place.exchange));
    };
    if (!occurrence.events.empty() && std::ranges::all_of(occurrence.events, isOfExperiment)) {
        return;
    }
    const FindingKind& kind = findingKinds().find(code)->second;
    Tally* tally = tallyOf(code, subject, occurrence.cause);
    if (tally == nullptr) {
        return;
    }
    ++tally->total;
    if (occurrence.value < kind.minValue || occurrence.value > kind.maxValue) {
        return;
    }
    ++tally->count;
    for (std::vector<Citation>* list : {&tally->exchanges, &tally->records, &tally->lines}) {
        std::ranges::for_each(*list, [](Citation& earlier) { earlier.isLatest = false; });
    }
    bool isAltered = false;
    for (Citation& citation : citationsOf(kind, occurrence)) {
        if (citation.place.exchange != ExchangeId::None) {
            isAltered = isAltered || m_altered.contains(citedKey(citation));
            addCitation(tally->exchanges, std::move(citation));
        } else {
            std::vector<Citation>& list = citation.place.line ? tally->lines : tally->records;
            addCitation(list, std::move(citation));
        }
    }
    tally->altered += isAltered ? 1 : 0;
    tally->sum += occurrence.value;
    tally->firstMs = std::min(tally->firstMs, occurrence.timeMs - occurrence.lastedMs);
    tally->lastMs = std::max(tally->lastMs, occurrence.timeMs);
    tally->latest = occurrence;
    tally->latest.detail = occurrence.detail.substr(0, kind.isLoggedError ? kMaxLoggedDetailBytes : kMaxDetailBytes);
    if (occurrence.blockingRecord && tally->blockingRecords.size() < kMaxBlockingRecords) {
        tally->blockingRecords.push_back(*occurrence.blockingRecord);
    }
    if (tally->details.size() < (kind.adviceForSeveral.empty() ? kMaxDetailBytes / 2 : kMaxListBytes)) {
        tally->details += (tally->details.empty() || occurrence.detail.empty() ? "" : ", ") + tally->latest.detail;
    } else if (!tally->details.ends_with(" and more")) {
        tally->details += " and more";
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
        m_unreached.erase({code, subject, occurrence.cause});
    }
}

Finding FindingTallies::findingOf(const Key& key, const Tally& tally) {
    const auto& [name, subject, cause] = key;
    const FindingKind& kind = findingKinds().find(name)->second;
    const Occurrence& latest = tally.latest;
    const double mean = tally.sum / static_cast<double>(tally.count);
    const std::string duration = roundedDuration(tally.lastMs - tally.firstMs);
    const std::string repeats = tally.count > 1 ? fmt::format("; {} occurrences", tally.count) : "";
    const bool hasSpan = tally.lastMs > tally.firstMs && !isUndated(tally.firstMs);
    std::string message = fmt::format(
        fmt::runtime(kind.message), fmt::arg("count", tally.count), fmt::arg("total", tally.total),
        fmt::arg("duration", duration), fmt::arg("value", fmt::format("{:.0f}", mean)),
        fmt::arg("valueMs", roundedDuration(std::llround(mean))),
        fmt::arg("valueSeconds", roundedDuration(std::llround(mean * 1000))), fmt::arg("detail", latest.detail),
        fmt::arg("details", tally.details), fmt::arg("sum", fmt::format("{:.0f}", tally.sum)),
        fmt::arg("repeats", repeats), fmt::arg("span", hasSpan ? repeats + " in " + duration : repeats));
    if (tally.altered > 0) {
        message += tally.altered == tally.count ? ". Injected by the proxy"
                                                : fmt::format(". {} of them injected by the proxy", tally.altered);
    }
    const std::size_t slash = name.find('/');
    Finding finding{.code = std::string(name.substr(0, slash)),
                    .severity = latest.isMinor ? Severity::Note : kind.severity,
                    .subject = subject,
                    .count = tally.count,
                    .message = std::move(message),
                    .advice = latest.advice.empty() ? kind.advice : latest.advice,
                    .evidence = {},
                    .certainty = kind.isInferred || latest.isInferred ? Certainty::Inferred : Certainty::Observed,
                    .cause = slash == std::string::npos ? cause : std::string(name.substr(slash + 1)),
                    .timeMs = latest.timeMs,
                    .memberId = latest.memberId,
                    .title = kind.title,
                    .citations = tally.exchanges,
                    .firstMs = tally.firstMs,
                    .blockingRecords = tally.blockingRecords,
                    .next = latest.next};
    if (kind.isLoggedError && !cause.empty()) {
        finding.cause += '/' + cause;
    }
    std::ranges::sort(finding.citations, {}, citedKey);
    std::set<std::uint64_t> numbers;
    for (const Citation& citation : tally.exchanges) {
        numbers.insert(exchangeNumber(citation.place.exchange));
    }
    finding.evidence.assign(numbers.begin(), numbers.end());
    for (const Citation& citation : tally.records) {
        finding.records.push_back(finding.citations.emplace_back(citation).place.record);
    }
    for (const Citation& citation : tally.lines) {
        finding.lines.push_back(*finding.citations.emplace_back(citation).place.line);
    }
    return finding;
}

std::vector<Finding> FindingTallies::findings() const {
    std::multimap<std::pair<int, std::int64_t>, Finding> ordered;
    for (const auto& [key, tally] : m_tallies) {
        if (tally.isReached) {
            Finding finding = findingOf(key, tally);
            const int rank = -static_cast<int>(finding.severity);
            ordered.emplace(std::pair(rank, tally.firstMs), std::move(finding));
        }
    }
    std::vector<Finding> findings;
    for (auto& [rank, finding] : ordered) {
        findings.push_back(std::move(finding));
    }
    return findings;
}

}  // namespace brokerscope

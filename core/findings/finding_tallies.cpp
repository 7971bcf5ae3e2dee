#include "core/findings/finding_tallies.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxEvidence = 10;
constexpr std::size_t kMaxDetailBytes = 400;

template <typename Evidence>
void addEvidence(std::vector<Evidence>& all, const std::vector<Evidence>& more) {
    for (const Evidence& one : more) {
        if (one != Evidence() && std::ranges::count(all, one) == 0) {
            if (all.size() == kMaxEvidence) {
                all.erase(all.begin() + kMaxEvidence / 2);
            }
            all.push_back(one);
        }
    }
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

void FindingTallies::markUnanswered(const std::string& memberId, std::uint64_t number) {
    if (m_unanswered.size() >= kMaxTallies) {
        m_unanswered.erase(m_unanswered.begin());
    }
    m_unanswered.emplace(memberId, number);
}

void FindingTallies::hit(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence) {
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
    std::vector<std::uint64_t> evidence = occurrence.evidence;
    if (evidence.size() > 1 && !occurrence.memberId.empty()) {
        const auto lost = m_unanswered.upper_bound({occurrence.memberId, evidence.front()});
        if (lost != m_unanswered.end() && *lost < std::pair(occurrence.memberId, evidence.back())) {
            evidence.push_back(lost->second);
        }
    }
    const auto isAltered = [this](std::uint64_t number) { return m_altered.contains(number); };
    tally->altered += std::ranges::any_of(evidence, isAltered) ? 1 : 0;
    tally->sum += occurrence.value;
    tally->firstMs = std::min(tally->firstMs, occurrence.timeMs);
    tally->lastMs = std::max(tally->lastMs, occurrence.timeMs);
    tally->latest = occurrence;
    tally->latest.detail = occurrence.detail.substr(0, kMaxDetailBytes);
    if (tally->details.size() < kMaxDetailBytes / 2) {
        tally->details += (tally->details.empty() ? "" : ", ") + tally->latest.detail;
    } else if (!tally->details.ends_with(" and more")) {
        tally->details += " and more";
    }
    addEvidence(tally->evidence, evidence);
    addEvidence(tally->records, occurrence.records);
    addEvidence(tally->lines, occurrence.lines);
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

std::vector<Finding> FindingTallies::findings() const {
    std::vector<Finding> findings;
    for (const auto& [key, tally] : m_tallies) {
        if (!tally.isReached) {
            continue;
        }
        const auto& [name, subject, cause] = key;
        const FindingKind& kind = findingKinds().find(name)->second;
        const Occurrence& latest = tally.latest;
        std::string message = fmt::format(
            fmt::runtime(kind.message), fmt::arg("count", tally.count), fmt::arg("total", tally.total),
            fmt::arg("seconds", fmt::format("{:.1f}", static_cast<double>(tally.lastMs - tally.firstMs) / 1000)),
            fmt::arg("value", fmt::format("{:.0f}", tally.sum / static_cast<double>(tally.count))),
            fmt::arg("detail", latest.detail), fmt::arg("details", tally.details),
            fmt::arg("sum", fmt::format("{:.0f}", tally.sum)),
            fmt::arg("repeats", tally.count > 1 ? fmt::format(" ({} in all)", tally.count) : ""));
        if (tally.altered > 0) {
            message += tally.altered == tally.count ? ". Injected by the proxy"
                                                    : fmt::format(". {} of them injected by the proxy", tally.altered);
        }
        const std::size_t slash = name.find('/');
        findings.push_back({std::string(name.substr(0, slash)), kind.severity, subject, tally.count, message,
                            latest.advice.empty() ? kind.advice : latest.advice, tally.evidence, tally.records,
                            kind.isInferred || latest.isInferred ? Certainty::Inferred : Certainty::Observed,
                            slash == std::string::npos ? cause : std::string(name.substr(slash + 1)), latest.timeMs,
                            latest.memberId, tally.lines});
        std::ranges::sort(findings.back().evidence);
    }
    std::ranges::stable_sort(findings, {}, [](const Finding& finding) {
        return std::tuple(-static_cast<int>(finding.severity), finding.evidence.empty() ? 0 : finding.evidence.front(),
                          finding.timeMs);
    });
    return findings;
}

}  // namespace brokerscope

#include "core/findings/finding_tallies.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxEvidence = 10;
constexpr std::size_t kMaxDetailBytes = 300;

}  // namespace

FindingTallies::Tally* FindingTallies::tallyOf(std::string_view code, const FindingSubject& subject) {
    Key key{findingCatalog().find(code)->first, subject};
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

void FindingTallies::markAltered(std::uint64_t number) {
    m_altered.insert(number);
    if (m_altered.size() > kMaxTallies) {
        m_altered.erase(m_altered.begin());
    }
}

void FindingTallies::hit(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence) {
    const FindingKind& kind = findingCatalog().find(code)->second;
    Tally* tally = tallyOf(code, subject);
    if (tally == nullptr) {
        return;
    }
    ++tally->total;
    if (occurrence.value < kind.minValue || occurrence.value > kind.maxValue) {
        return;
    }
    ++tally->count;
    const auto isAltered = [this](std::uint64_t number) { return m_altered.contains(number); };
    tally->altered += std::ranges::any_of(occurrence.evidence, isAltered) ? 1 : 0;
    tally->sum += occurrence.value;
    tally->firstMs = std::min(tally->firstMs, occurrence.timeMs);
    tally->lastMs = std::max(tally->lastMs, occurrence.timeMs);
    tally->detail = occurrence.detail.substr(0, kMaxDetailBytes);
    for (const std::uint64_t number : occurrence.evidence) {
        if (number != 0 && std::ranges::count(tally->evidence, number) == 0) {
            if (tally->evidence.size() == kMaxEvidence) {
                tally->evidence.erase(tally->evidence.begin() + kMaxEvidence / 2);
            }
            tally->evidence.push_back(number);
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
        m_unreached.erase({code, subject});
    }
}

std::vector<Finding> FindingTallies::findings() const {
    std::vector<Finding> findings;
    for (const auto& [key, tally] : m_tallies) {
        if (!tally.isReached) {
            continue;
        }
        const FindingKind& kind = findingCatalog().find(key.first)->second;
        std::string message = fmt::format(
            fmt::runtime(kind.message), fmt::arg("count", tally.count), fmt::arg("total", tally.total),
            fmt::arg("seconds", fmt::format("{:.1f}", static_cast<double>(tally.lastMs - tally.firstMs) / 1000)),
            fmt::arg("value", fmt::format("{:.0f}", tally.sum / static_cast<double>(tally.count))),
            fmt::arg("detail", tally.detail),
            fmt::arg("repeats", tally.count > 1 ? fmt::format(" ({} in all)", tally.count) : ""));
        if (tally.altered > 0) {
            message += tally.altered == tally.count ? ". Injected by the proxy"
                                                    : fmt::format(". {} of them injected by the proxy", tally.altered);
        }
        findings.push_back(
            {std::string(key.first), kind.severity, key.second, tally.count, message, kind.advice, tally.evidence});
        std::ranges::sort(findings.back().evidence);
    }
    std::ranges::stable_sort(findings, {}, [](const Finding& finding) {
        return std::pair(-static_cast<int>(finding.severity), finding.evidence.empty() ? 0 : finding.evidence.front());
    });
    return findings;
}

}  // namespace brokerscope

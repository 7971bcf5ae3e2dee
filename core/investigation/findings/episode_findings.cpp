#include "core/investigation/findings/episode_findings.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/investigation/findings/evidence_key.h"
#include "core/investigation/findings/known_errors.h"
#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxListedEpisodes = 20;
constexpr std::size_t kMaxSampleBytes = 200;
constexpr std::size_t kMaxListBytes = 1'000;
constexpr std::int64_t kMinQuietMs = 60'000;
constexpr std::int64_t kQuietIntervals = 3;

// Also sets `isOngoing` of its parts, and empties those that are not worth reporting.
void settleEpisode(const Episode& episode, const SubjectInfo& subjects) {
    const EpisodePart& last = *episode.parts.back();
    const auto& [fromMs, toMs, count] = episode.span;
    std::optional<bool> isOngoing;
    bool isMinor = count < last.latest.values.minCount;
    if (subjects.lastSeenMs && !last.kind->isState && !last.kind->isLoggedError && !isUndated(toMs)) {
        const auto [workedMs, seenMs] = subjects.lastSeenMs(last);
        const std::int64_t dueMs =
            kQuietIntervals * (toMs - fromMs) / std::max<std::int64_t>(static_cast<std::int64_t>(count) - 1, 1);
        const bool wasRetried = last.kind->isRetried && workedMs > toMs + dueMs;
        if (wasRetried || workedMs > toMs + std::max(dueMs, kMinQuietMs)) {
            isOngoing = false;
        } else if (count > kQuietIntervals && seenMs >= fromMs && seenMs <= toMs + dueMs) {
            isOngoing = true;
        }
        isMinor = wasRetried && toMs - fromMs < kFailoverMs && last.effectOf.empty();
    }
    const bool isRare = last.kind->withinMs > 0 && count < last.kind->minCount && last.effectOf.empty();
    for (EpisodePart* part : episode.parts) {
        if (!part->latest.values.isOngoing) {
            part->latest.values.isOngoing = isOngoing;
        }
        if (isMinor) {
            part->severity = Severity::Note;
        }
        if (isRare) {
            part->span.count = 0;
        }
    }
}

std::string listedDetails(const EpisodePart& sum) {
    std::string text;
    for (const std::string& detail : sum.details) {
        if (text.size() >= (sum.kind->adviceForSeveral.empty() ? kMaxSampleBytes : kMaxListBytes)) {
            return text + " and more";
        }
        text += (text.empty() ? "" : ", ") + detail;
    }
    return text;
}

std::string findingMessage(const EpisodePart& sum) {
    const auto& [fromMs, toMs, count] = sum.span;
    const double mean = sum.sum / static_cast<double>(count);
    const std::string duration = roundedDuration(toMs - fromMs);
    const std::string repeats = count > 1 ? fmt::format("; {} occurrences", count) : "";
    const bool hasSpan = toMs > fromMs && !isUndated(fromMs);
    std::string message = fmt::format(
        fmt::runtime(sum.kind->message), fmt::arg("count", count), fmt::arg("total", sum.total),
        fmt::arg("duration", duration), fmt::arg("value", fmt::format("{:.0f}", mean)),
        fmt::arg("valueMs", roundedDuration(std::llround(mean))),
        fmt::arg("valueSeconds", roundedDuration(std::llround(mean * 1000))), fmt::arg("detail", sum.latest.detail),
        fmt::arg("details", listedDetails(sum)), fmt::arg("sum", fmt::format("{:.0f}", sum.sum)),
        fmt::arg("repeats", repeats), fmt::arg("span", hasSpan ? repeats + " in " + duration : repeats));
    if (sum.altered > 0) {
        message += sum.altered >= count ? ". Injected by the proxy"
                                        : fmt::format(". {} of them injected by the proxy", sum.altered);
    }
    return message;
}

std::string findingAdvice(const EpisodePart& sum, bool isOneOfSeveral, const SubjectInfo& subjects) {
    if (!sum.effectOf.empty()) {
        return fmt::format("Probably an effect of {}: see that first.", sum.effectOf);
    }
    if (isOneOfSeveral && !sum.kind->adviceForSeveral.empty()) {
        return sum.kind->adviceForSeveral;
    }
    const auto clauses = sum.latest.advice.empty() ? sum.kind->adviceClauses : std::vector{sum.latest.advice};
    return subjects.advice ? subjects.advice(sum, clauses) : fmt::format("{}", fmt::join(clauses, ""));
}

Finding findingOfSum(const EpisodePart& sum) {
    const Occurrence& latest = sum.latest;
    const std::size_t slash = sum.name.find('/');
    Finding finding{.code = std::string(sum.code()),
                    .severity = sum.severity,
                    .subject = sum.subject,
                    .count = sum.span.count,
                    .message = findingMessage(sum),
                    .advice = {},
                    .evidence = {},
                    .certainty = sum.kind->isInferred || latest.isInferred ? Certainty::Inferred : Certainty::Observed,
                    .cause = slash == std::string::npos ? latest.cause : std::string(sum.name.substr(slash + 1)),
                    .timeMs = latest.timeMs,
                    .memberId = latest.memberId,
                    .title = sum.kind->title,
                    .effectOf = std::string(sum.effectOf),
                    .citations = sum.citations[EpisodePart::Exchanges],
                    .firstMs = sum.span.fromMs,
                    .affectedGroups = {sum.affectedGroups.begin(), sum.affectedGroups.end()},
                    .blockingRecords = sum.blockingRecords,
                    .next = latest.next,
                    .isOngoing = latest.values.isOngoing};
    if (!sum.effectOf.empty() && !finding.blockingRecords.empty()) {
        finding.blockingRecords.clear();
        finding.next.clear();
    }
    if (sum.kind->isLoggedError && !latest.cause.empty()) {
        finding.cause += '/' + latest.cause;
    }
    for (const auto& [code, firstMs] : sum.effects) {
        finding.effects.emplace_back(code);
    }
    std::ranges::stable_sort(finding.effects, {}, [&sum](const std::string& code) { return sum.effects.at(code); });
    std::ranges::sort(finding.citations, {}, citedKey);
    std::set<std::uint64_t> numbers;
    for (const Citation& citation : finding.citations) {
        numbers.insert(exchangeNumber(citation.place.exchange));
    }
    finding.evidence.assign(numbers.begin(), numbers.end());
    for (const Citation& citation : sum.citations[EpisodePart::Records]) {
        finding.records.push_back(finding.citations.emplace_back(citation).place.record);
    }
    for (const Citation& citation : sum.citations[EpisodePart::Lines]) {
        finding.lines.push_back(*finding.citations.emplace_back(citation).place.line);
    }
    return finding;
}

void addSpans(const Episode& episode, std::vector<FindingSpan>& spans) {
    for (const EpisodePart* part : episode.parts) {
        FindingSpan& span =
            spans.emplace_back(part->onsetMs, part->span.fromMs, part->span.toMs, part->latest.memberId);
        if (part->kind->isSharedCause || part->code() == "SLOW_REJOIN") {
            span.message = findingMessage(*part);
        }
    }
}

}  // namespace

std::vector<Finding> findingsOfEpisodes(std::vector<EpisodePart> parts, const SubjectInfo& subjects) {
    std::map<FindingKey, std::vector<FindingEpisode>> episodes;
    std::map<FindingKey, std::vector<FindingSpan>> spans;
    for (const Episode& episode : joinEpisodes(parts)) {
        settleEpisode(episode, subjects);
    }
    std::erase_if(parts, [](const EpisodePart& part) { return part.span.count == 0; });
    for (const Episode& episode : joinEpisodes(parts)) {
        std::vector<FindingEpisode>& listed = episodes[findingKey(*episode.parts.front())];
        if (listed.size() == kMaxListedEpisodes) {
            listed.erase(listed.begin() + 1);
        }
        listed.push_back(episode.span);
        if (episode.parts.front()->subject.group) {
            addSpans(episode, spans[findingKey(*episode.parts.front())]);
        }
    }
    // One bad record holds up all partitions of its consumer, in every topic, so none of them may be singled out.
    std::map<FindingSubject, std::uint64_t> stalls;
    std::map<FindingKey, EpisodePart> sums;
    for (EpisodePart& part : parts) {
        if (!part.kind->adviceForSeveral.empty() && part.effectOf.empty()) {
            stalls[{part.subject.clientId, part.subject.group}] += part.span.count;
        }
        if (const auto [sum, isNew] = sums.try_emplace(findingKey(part), part); !isNew) {
            sum->second.append(std::move(part));
        }
    }
    std::vector<Finding> findings;
    for (const auto& [key, sum] : sums) {
        Finding& finding = findings.emplace_back(findingOfSum(sum));
        finding.advice = findingAdvice(sum, stalls[{sum.subject.clientId, sum.subject.group}] > 1, subjects);
        finding.episodes = std::move(episodes[key]);
        finding.spans.list = std::move(spans[key]);
    }
    std::ranges::stable_sort(findings, {}, &Finding::firstMs);
    sortFindings(findings);
    return findings;
}

}  // namespace brokerscope

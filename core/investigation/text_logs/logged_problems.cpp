#include "core/investigation/text_logs/logged_problems.h"
#include "core/investigation/text_logs/error_wording.h"
#include "core/investigation/text_logs/logged_bootstraps.h"
#include "core/investigation/text_logs/logged_successes.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <tuple>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxRecoveryMs = 60'000;  // a broker's restart; producers retry for twice as long
constexpr std::size_t kMaxReportedShapes = 8;
constexpr std::size_t kMinFailuresAtOffset = 3;

using Repeats = std::vector<const LogEntry*>;

// Nothing: no line names it, or they differ.
std::optional<std::string> commonValue(const Repeats& repeats, LogField field) {
    std::optional<std::string> common;
    for (const LogEntry* error : repeats) {
        if (const std::string value = valueOfError(*error, field); !value.empty()) {
            if (common && common != value) {
                return std::nullopt;
            }
            common = value;
        }
    }
    return common;
}

// A name in one process's log says nothing about the errors of another.
std::optional<std::string> subjectValue(const Repeats& repeats, LogField field) {
    std::set<std::uint32_t> writers;
    std::set<std::uint32_t> naming;
    for (const LogEntry* error : repeats) {
        writers.insert(error->clock);
        if (!valueOfError(*error, field).empty()) {
            naming.insert(error->clock);
        }
    }
    return naming == writers ? commonValue(repeats, field) : std::nullopt;
}

// An application's own line about a record names no group. It is the one, if its process reads that topic with one.
void addGroupsOfRecords(std::vector<LogEntry>& errors, const std::vector<LogEntry>& others) {
    if (std::ranges::none_of(errors, [](const LogEntry& error) { return recordOfError(error).has_value(); })) {
        return;
    }
    std::map<std::pair<std::uint32_t, std::string>, std::set<std::string>> groups;  // by clock and topic
    for (const LogEntry& entry : others) {
        if (entry.isOneOf({LogFact::Assigned, LogFact::Added, LogFact::Synced})) {
            for (const AssignedTopic& topic : loggedPartitions(entry.text(LogField::Partitions))) {
                groups[{entry.clock, topic.name}].insert(entry.group);
            }
        }
    }
    for (LogEntry& error : errors) {
        const auto readers = groups.find({error.clock, error.text(LogField::Topic)});
        if (readers != groups.end() && readers->second.size() == 1 && recordOfError(error)) {
            error.fill(LogField::Group, *readers->second.begin());
        }
    }
}

// As in traffic. Without times, the count has to do.
bool outlastsFailover(const Repeats& repeats) {
    std::size_t first = 0;
    for (std::size_t at = 1; at < repeats.size(); ++at) {
        if (repeats[at]->timeMs - repeats[at - 1]->timeMs > kMaxRetryMs) {
            first = at;
        }
        if (at - first + 1 >= kMinFailures &&
            (repeats[at]->timeMs - repeats[first]->timeMs >= kFailoverMs || !repeats[at]->timeForm)) {
            return true;
        }
    }
    return false;
}

class ProblemWriter {
public:
    ProblemWriter(const std::vector<LogEntry>& entries, std::span<const LoggingProcess> processes)
        : m_processes(processes), m_successes(entries), m_bootstraps(entries) {
        for (const LogEntry& entry : entries) {
            if (entry.fact == LogFact::Error && !entry.statement->known->isRoutine &&
                entry.statement != &unrecognizedStatement()) {
                m_troubled.insert(entry.process);
            }
            m_lastMs[entry.clock] = entry.timeMs;
        }
    }

    // All lines of one error.
    void add(const KnownError& known, Repeats all) {
        if (&known == unrecognizedStatement().known) {
            addShapes(known, all);
            return;
        }
        if (!known.repeatsAs.empty()) {
            all = addStuckRecords(knownErrorNamed(known.repeatsAs), all);
        }
        if (!known.persistsAs.empty()) {
            addByApi(knownErrorNamed(known.persistsAs), all);
        }
        // All clients of a process fail alike at one address. A line that lacks a name joins the only one there is.
        const std::array fields{known.isOfAddress ? LogField::Address : LogField::Group, LogField::Topic};
        const std::array common{commonValue(all, fields[0]), commonValue(all, fields[1])};
        std::map<std::pair<std::string, std::string>, Repeats> bySubject;
        for (const LogEntry* error : all) {
            bySubject[{common[0].value_or(valueOfError(*error, fields[0])),
                       common[1].value_or(valueOfError(*error, fields[1]))}]
                .push_back(error);
        }
        for (const auto& [names, repeats] : bySubject) {
            addProblem(known, repeats, known.isOfAddress ? names.first : std::string());
        }
    }

    std::vector<LoggedProblem> take() {
        std::ranges::stable_sort(m_problems, {}, [](const LoggedProblem& one) { return one.lines.back().first; });
        return std::move(m_problems);
    }

private:
    // Returns the other lines. Those that name no record accompany the stuck ones.
    Repeats addStuckRecords(const KnownError& stuck, const Repeats& all) {
        const auto keyOf = [](const LogEntry* error) {
            return std::pair(error->group,
                             valueOfError(*error, LogField::TopicPartition) + '@' + error->text(LogField::Offset));
        };
        std::map<std::pair<std::string, std::string>, Repeats> byRecord;
        std::map<std::pair<std::string, std::string>, std::string> latestOffsets;  // by group and partition
        for (const LogEntry* error : all) {
            if (recordOfError(*error)) {
                byRecord[keyOf(error)].push_back(error);
                latestOffsets[{error->group, valueOfError(*error, LogField::TopicPartition)}] =
                    error->text(LogField::Offset);
            }
        }
        // A consumer that failed at another offset later has got past this one.
        std::erase_if(byRecord, [&latestOffsets](const auto& entry) {
            const LogEntry& error = *entry.second.back();
            return entry.second.size() < kMinFailuresAtOffset ||
                   latestOffsets[{error.group, valueOfError(error, LogField::TopicPartition)}] !=
                       error.text(LogField::Offset);
        });
        for (const auto& [record, repeats] : byRecord) {
            addProblem(stuck, repeats, record.second);
        }
        Repeats others = all;
        std::erase_if(others, [&](const LogEntry* error) {
            return byRecord.contains(keyOf(error)) || (!byRecord.empty() && !recordOfError(*error));
        });
        return others;
    }

    void addByApi(const KnownError& known, const Repeats& all) {
        std::map<std::array<std::string, 3>, Repeats> byRequest;
        for (const LogEntry* error : all) {
            if (!error->text(LogField::Api).empty()) {
                byRequest[{error->text(LogField::Api), error->text(LogField::Broker), error->text(LogField::Client)}]
                    .push_back(error);
            }
        }
        for (const auto& [request, repeats] : byRequest) {
            if (outlastsFailover(repeats)) {
                addProblem(known, repeats, request.front());
            }
        }
    }

    // Kafka's lines come first, and of those the most frequent. The rest share one problem.
    void addShapes(const KnownError& known, const Repeats& all) {
        std::map<std::string, Repeats> byShape;
        for (const LogEntry* line : all) {
            byShape[line->text(LogField::Shape)].push_back(line);
        }
        const auto rank = [](const auto& shape) {
            return std::pair(!shape.second.back()->isInferred, shape.second.size());
        };
        for (std::size_t count = 0; count < kMaxReportedShapes && !byShape.empty(); ++count) {
            const auto shape = byShape.extract(std::ranges::max_element(byShape, {}, rank));
            addProblem(known, shape.mapped(), shape.key());
        }
        Repeats rest = all;
        std::erase_if(rest,
                      [&byShape](const LogEntry* line) { return !byShape.contains(line->text(LogField::Shape)); });
        addProblem(knownErrorNamed("NOT_OBSERVED/otherLines"), rest, {});
    }

    // An episode belongs to one writer, and ends at a long pause or a successful connection.
    void addProblem(const KnownError& known, const Repeats& repeats, const std::string& cause) {
        const LoggedProblem problem{.finding = {},
                                    .subject = {subjectValue(repeats, LogField::Client),
                                                subjectValue(repeats, LogField::Group),
                                                subjectValue(repeats, LogField::Topic)}};
        std::map<std::uint32_t, Repeats> open;  // by clock
        for (const LogEntry* error : repeats) {
            Repeats& episode = open[error->clock];
            if (!episode.empty() && error->timeMs > episodeEndMs(known, *episode.back())) {
                addEpisode(known, std::exchange(episode, {}), problem, cause);
            }
            episode.push_back(error);
        }
        for (const auto& [clock, episode] : open) {
            addEpisode(known, episode, problem, cause);
        }
    }

    // What clients retry begins anew once they have worked for a while.
    std::int64_t episodeEndMs(const KnownError& known, const LogEntry& last) const {
        const std::int64_t endMs = std::min(last.timeMs + kEpisodeGapMs, reconnectedMs(last));
        const std::int64_t workedMs = known.mustPersist ? m_successes.workedMs(last) : endMs;
        return workedMs < endMs - kFailoverMs ? workedMs + kFailoverMs : endMs;
    }

    // An open socket does not show that TLS or a login works.
    std::int64_t reconnectedMs(const LogEntry& error) const {
        return error.statement->known->endsOnConnect ? m_successes.reconnectedMs(error) : INT64_MAX;
    }

    void addEpisode(const KnownError& stated, const Repeats& repeats, LoggedProblem problem, const std::string& cause) {
        const bool hadWorked = !stated.afterSuccess.empty() && m_successes.hadWorked(*repeats.front());
        const KnownError& known = hadWorked ? knownErrorNamed(stated.afterSuccess) : stated;
        const std::uint32_t process = repeats.back()->process;
        const ErrorInterest interest = m_processes[process].interest;
        const bool isHarmless = known.isRoutine || (known.mustPersist && !outlastsFailover(repeats));
        if ((isHarmless && interest == ErrorInterest::Lasting) ||
            (known.isRoutine && (interest != ErrorInterest::Any || m_troubled.contains(process)))) {
            return;
        }
        const LogEntry* fullest = repeats.front();
        for (const LogEntry* error : repeats) {
            problem.lines.emplace_back(error->timeMs, error->evidence());
            if (error->fields.size() >= fullest->fields.size()) {
                fullest = error;
            }
        }
        const std::string bootstrap = m_bootstraps.of(*fullest);
        problem.finding = known.finding;
        Occurrence& texts = problem.latest = textsOfError(known, *fullest, bootstrap);
        if (const KnownError& own = *fullest->statement->known; own.repeatsAs == known.finding) {
            texts.advice.insert(0, textsOfError(own, *fullest, bootstrap).detail + ". ");
        }
        texts.cause = known.isProtocolError ? known.error : cause;
        if (hadWorked && texts.values.broker >= 0) {
            problem.subject.broker = texts.values.broker;
            texts.cause.clear();
        }
        texts.isMinor = isHarmless;
        texts.values.minCount = interest == ErrorInterest::Any ? 1 : known.minCount;
        addOutcome(known, repeats, texts);
        m_problems.push_back(std::move(problem));
    }

    void addOutcome(const KnownError& known, const Repeats& repeats, Occurrence& texts) const {
        const LogEntry& first = *repeats.front();
        const LogEntry& last = *repeats.back();
        const std::int64_t startedMs = m_successes.startedMs(last);
        const std::int64_t endMs = std::min({reconnectedMs(last), m_successes.workedMs(last), startedMs});
        const bool isRetried = known.mustPersist || known.endsOnConnect || (known.isOfConnection && known.minCount > 1);
        if (isRetried && endMs <= last.timeMs + kMaxRetryMs) {
            texts.values.isOngoing = false;
            texts.detail +=
                endMs == startedMs ? ". The broker started afterwards" : ". The client worked again afterwards";
            if (endMs - first.timeMs <= (endMs == startedMs ? kEpisodeGapMs : kMaxRecoveryMs)) {
                texts.isMinor = true;
                texts.advice = "This is expected while brokers start or restart, and of a host name with several "
                               "addresses. Otherwise check the broker and the network at that time.";
            }
        } else if (repeats.size() >= kMinFailures && first.process == last.process &&
                   last.line->number > first.line->number) {
            const std::uint64_t usualDistance = (last.line->number - first.line->number) / (repeats.size() - 1);
            if (last.line->number + 2 * usualDistance >= m_processes[last.process].lines &&
                m_lastMs.at(last.clock) - last.timeMs <= kMaxRecoveryMs) {
                texts.values.isOngoing = true;
            }
        }
    }

    std::span<const LoggingProcess> m_processes;
    LoggedSuccesses m_successes;
    LoggedBootstraps m_bootstraps;
    std::set<std::uint32_t> m_troubled;              // processes with more than routine lines
    std::map<std::uint32_t, std::int64_t> m_lastMs;  // by clock
    std::vector<LoggedProblem> m_problems;
};

}  // namespace

std::vector<LoggedProblem> takeLoggedProblems(std::vector<LogEntry>& entries,
                                              std::span<const LoggingProcess> processes) {
    ProblemWriter writer(entries, processes);
    std::vector<LogEntry> errors;
    for (LogEntry& entry : entries) {
        if (entry.fact == LogFact::Error) {
            errors.push_back(std::exchange(entry, {}));
        }
    }
    std::erase_if(entries, [](const LogEntry& entry) { return entry.statement == nullptr; });
    addGroupsOfRecords(errors, entries);
    std::erase_if(errors, [processes](const LogEntry& error) { return processes[error.process].isUnrelated; });
    std::map<const KnownError*, Repeats> byError;
    for (const LogEntry& error : errors) {
        byError[error.statement->known].push_back(&error);
    }
    for (auto& [known, repeats] : byError) {
        writer.add(*known, std::move(repeats));
    }
    return writer.take();
}

}  // namespace brokerscope

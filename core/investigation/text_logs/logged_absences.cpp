#include "core/investigation/text_logs/logged_absences.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/investigation/detectors/broker_outages.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// A new controller gives every registered broker a whole session, 9 s by default, however long it has been away.
constexpr std::int64_t kMaxFirstSessionMs = 30'000;
constexpr std::int64_t kRoundUpMs = 999;  // of an upper bound, which is shown in whole seconds

class AbsenceCollector {
public:
    void add(const LogEntry& entry) {
        const std::int32_t broker = entry.number(LogField::Broker);
        if (entry.isOneOf({LogFact::ControllerStarted, LogFact::ControllerElected})) {
            m_controllersSinceMs[entry.clock] = entry.timeMs;
        }
        if (entry.fact == LogFact::ControllerStarted) {
            m_starts.try_emplace(broker, &entry);  // of several attempts, the first follows its last good run
        } else if (entry.fact == LogFact::Serving) {
            m_starts.erase(broker);
            if (const auto open = m_open.extract(broker)) {
                m_absences[open.mapped()].backMs = entry.timeMs;
            }
        } else if (entry.fact == LogFact::Finding && broker >= 0) {
            begin(broker, entry);
        }
    }

    std::vector<LoggedProblem> problems() const {
        std::vector<LoggedProblem> all;
        for (const Absence& absence : m_absences) {
            const LogEntry& line = *absence.line;
            LoggedProblem& problem = all.emplace_back(LoggedProblem{
                line.statement->finding, {.broker = line.number(LogField::Broker)}, {{line.timeMs, line.evidence()}}});
            if (absence.backMs >= 0) {
                problem.latest.values = {.untilMs = absence.backMs, .isOngoing = false};
            }
            if (absence.start != nullptr) {
                describeRestart(absence, problem);
            } else {
                problem.latest.detail = absenceText(absence);
            }
        }
        return all;
    }

private:
    struct Absence {
        const LogEntry* line = nullptr;
        const LogEntry* start = nullptr;  // of the broker's own process, which then fenced its previous registration
        bool isByNewController = false;
        std::int64_t backMs = -1;
    };

    // A controller also fences a broker that has shut down in order, and several nodes log one shutdown.
    void begin(std::int32_t broker, const LogEntry& line) {
        Absence absence{.line = &line};
        if (line.statement->finding != kShutdownCode) {
            const auto since = m_controllersSinceMs.find(line.clock);
            absence.isByNewController =
                since != m_controllersSinceMs.end() && line.timeMs - since->second <= kMaxFirstSessionMs;
            if (const auto start = m_starts.find(broker);
                start != m_starts.end() && start->second->clock == line.clock) {
                absence.start = start->second;
            }
        }
        if (const auto open = m_open.find(broker); open != m_open.end()) {
            const LogEntry& first = *m_absences[open->second].line;
            const bool isShuttingDown =
                first.statement->finding == kShutdownCode && line.timeMs - first.timeMs < kEpisodeGapMs;
            if (isShuttingDown || absence.start != nullptr || absence.isByNewController) {
                return;
            }
        }
        m_open[broker] = m_absences.size();
        m_absences.push_back(absence);
    }

    static std::string absenceText(const Absence& absence) {
        const LogEntry& line = *absence.line;
        const bool hasLength = absence.backMs >= 0 && !isUndated(line.timeMs);
        const std::string length = hasLength ? roundedDuration(absence.backMs - line.timeMs) : "";
        const std::int32_t broker = line.number(LogField::Broker);
        if (absence.isByNewController) {
            return fmt::format(
                "Broker {} sent no heartbeat to a controller that had just taken over, and was fenced. The "
                "log does not show since when it was away{}",
                broker, hasLength ? ". It was back " + length + " after the fencing" : "");
        }
        return fmt::format("Broker {} {}{}", broker,
                           line.statement->finding == kShutdownCode
                               ? "made a controlled shutdown"
                               : "sent no heartbeats for broker.session.timeout.ms, and the controller fenced it",
                           hasLength ? ". It was back after " + length : "");
    }

    static void describeRestart(const Absence& absence, LoggedProblem& problem) {
        const LogEntry& start = *absence.start;
        const std::int64_t lastLineMs = start.timeMs - std::max<std::int64_t>(start.silenceMs, 0);
        Occurrence& texts = problem.latest;
        texts.detail = fmt::format("Broker {} was restarted after an unclean stop", start.number(LogField::Broker));
        if (start.silenceMs < 0) {
            texts.detail += ". The log does not show when it stopped";
        } else if (absence.backMs >= 0) {
            texts.detail += fmt::format(", and was away for up to {}, since its last line",
                                        roundedDuration(absence.backMs - lastLineMs + kRoundUpMs));
        } else {
            texts.detail += fmt::format(", {} after its last line", roundedDuration(start.silenceMs));
        }
        texts.advice =
            "Look for what ended the process: the kernel's OOM killer, a failed liveness probe, kill -9 or a "
            "restart of the machine.";
        texts.values.onsetMs = lastLineMs;
        problem.lines = {{lastLineMs, start.evidence()}};
    }

    std::vector<Absence> m_absences;
    std::map<std::int32_t, std::size_t> m_open;                  // by broker
    std::map<std::int32_t, const LogEntry*> m_starts;            // of the nodes that have not served since
    std::map<std::uint32_t, std::int64_t> m_controllersSinceMs;  // by clock
};

}  // namespace

std::vector<LoggedProblem> loggedAbsences(const std::vector<LogEntry>& entries) {
    AbsenceCollector collector;
    for (const LogEntry& entry : entries) {
        collector.add(entry);
    }
    return collector.problems();
}

}  // namespace brokerscope

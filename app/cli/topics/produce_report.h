#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/produce/topic_producer.h"
#include <QDeadlineTimer>

namespace brokerscope {

// Prints what became of the records of `produce`: each batch, and a summary that accounts for every accepted line.
// Borrows the context.
class ProduceReport {
public:
    ProduceReport(const CommandContext& context, std::string topic, std::int16_t acks);

    void add(const ProducedBatch& batch);
    void addThrottle(std::int32_t broker, std::chrono::milliseconds time);
    // This line and those behind it were not accepted.
    void stopBefore(std::uint64_t line) { m_firstUnreadLine = line; }
    void setSkipped(std::string text) { m_skipped = std::move(text); }  // for the summary
    // Prints the summary, with --quiet only if something is missing or in doubt. Returns the exit status.
    int finish(bool isInterrupted) const;

private:
    void printJson(const ProducedBatch& batch) const;

    const CommandContext& m_context;
    std::string m_topic;
    std::int16_t m_acks;
    std::uint64_t m_written = 0;
    std::uint64_t m_unknown = 0;
    std::uint64_t m_notWritten = 0;
    std::uint64_t m_possibleDuplicates = 0;
    std::uint64_t m_possiblyLost = 0;
    std::map<std::int32_t, std::uint64_t> m_writtenSinceLoss;  // by partition
    std::string m_skipped;
    std::optional<std::uint64_t> m_firstUnreadLine;
    int m_status = kDone;
    QDeadlineTimer m_nextThrottleMessage;
};

}  // namespace brokerscope

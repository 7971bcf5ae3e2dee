#include "core/investigation/delivery/delivery_report.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string governingSetting(const DeliveryRow& row) {
    switch (row.longestStage()) {
        case DeliveryRow::Producer:
            return fmt::format("A batch leaves {:.0f} ms after its first record. Compare that with linger.ms; if it is "
                               "longer, batches wait for retries or for max.in.flight.requests.per.connection.",
                               row.oldestRecord.meanMs().value_or(0));
        case DeliveryRow::Write:
            return fmt::format("That is the network and the broker{}.",
                               row.acks < 0 ? ", which with acks=all waits for its replicas" : ", with acks=1");
        case DeliveryRow::NoFetch:
            return "The consumer was not asking for them: it was behind, busy (max.poll.records), or waiting with a "
                   "full queue (librdkafka's fetch.queue.backoff.ms).";
        default:
            break;
    }
    if (row.fetchMinBytes > 1) {
        return fmt::format("The broker waits for fetch.min.bytes={}, for up to fetch.max.wait.ms={}.",
                           row.fetchMinBytes, row.fetchMaxWaitMs);
    }
    return row.readsCommitted ? "With isolation.level=read_committed, the broker holds records behind an open "
                                "transaction. Otherwise it is replication and the network."
                              : "That is replication, the broker and the network; fetch.min.bytes does not hold them.";
}

}  // namespace

double DeliveryRow::totalMs() const {
    double total = 0;
    for (const DeliveryStage& stage : stages) {
        total += stage.meanMs().value_or(0);
    }
    return total;
}

DeliveryRow::Stage DeliveryRow::longestStage() const {
    return static_cast<Stage>(std::ranges::max_element(stages, {}, &DeliveryStage::meanMs) - stages.begin());
}

std::string DeliveryRow::headline() const {
    constexpr std::array kPlaces{"before the producer sends", "in the write", "with no Fetch open", "in a held Fetch"};
    const auto longest = stages.at(longestStage()).meanMs();
    const std::string loss = lost.proven > 0
                                 ? fmt::format("{}{} of {} acknowledged records lost; ",
                                               lost.possible > 0 ? "at least " : "", lost.proven, acknowledged)
                                 : "";
    return longest ? fmt::format("{}{:.0f} of {:.0f} ms pass {}", loss, *longest, totalMs(), kPlaces.at(longestStage()))
                   : "no write was acknowledged";
}

std::string DeliveryRow::explanation() const {
    const std::uint64_t measured = stages[Write].records;
    if (measured == 0) {
        return acks == 0 ? "With acks=0 the broker does not say whether or where it wrote a record."
                         : "There is no time to measure.";
    }
    std::string text = governingSetting(*this);
    text += stages[Producer].records > 0
                ? " Measured from the record's timestamp, by the producer's clock."
                : " The time in the producer is unknown: the timestamps are not those of sending.";
    if (consumer && measured < acknowledged) {
        text += fmt::format(" {} of {} records were seen on their way to this consumer.", measured, acknowledged);
    }
    return text + (consumer ? " Time before the timestamp and processing after delivery are not visible."
                            : " No Fetch of these records was seen, so the time ends at the acknowledgement.");
}

std::string DeliveryReport::skippedText() const {
    return skippedBatches == 0 ? ""
                               : fmt::format("Batches that were not followed: {}. They are unreadable, of the format "
                                             "before Kafka 0.11, or beyond the limits.",
                                             skippedBatches);
}

}  // namespace brokerscope

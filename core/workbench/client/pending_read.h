#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/workbench/await_result.h"
#include "core/workbench/send_request.h"

namespace brokerscope {

// How long a read is retried if its caller can do without the result: a preview, a hint, a column.
inline constexpr std::chrono::milliseconds kBriefRetryPeriod{3000};

struct ReadOptions {
    Cancellation cancel = {};
    // From the start of each read, and at most half of the timeout.
    std::chrono::milliseconds retryPeriod = std::chrono::milliseconds::max();
    std::chrono::milliseconds timeout{0};  // of each request; 0: that of the settings
    bool isBackground = false;             // the user did not ask for it, so its bytes count against the budget
    bool hasOwnConnection = false;         // as in SendRequest
    std::optional<Error> obstacle = {};    // nothing is sent, and every item gets this error
};

// Why one item of a read has no value. After retries, it is the last error.
struct ReadError {
    Error error;                                  // for an error code, its name
    std::int16_t code = 0;                        // Kafka's; 0: there is no usable response
    std::int32_t brokerId = kBootstrapNode;       // that was asked
    std::string api = {};                         // of the request; empty: none was attempted
    std::shared_ptr<const SendResult> sent = {};  // the response that has the code, if one has

    std::string text() const { return api.empty() ? error.text() : api + ": " + error.text(); }
};

template <typename Value>
using ReadResult = std::expected<Value, ReadError>;

// The part of a response that describes one item.
struct ReadPart {
    NodeRef node;
    std::shared_ptr<const SendResult> sent;
    std::shared_ptr<const ClusterSnapshot> cluster = {};  // of a Metadata response
};
using ReadParts = std::vector<ReadResult<ReadPart>>;

// A read that has started. A worker calls wait() at once. The window calls it when `future` has finished.
template <typename Value>
struct PendingRead {
    QFuture<Result<ReadParts>> future;
    std::size_t count = 0;
    Cancellation cancel;
    std::function<ReadResult<Value>(const ReadPart& part, std::size_t index)> valueOf;

    // One result for each item, in the order of the items, even after a cancellation. Not in the network thread.
    std::vector<ReadResult<Value>> wait() const {
        const Result<ReadParts> parts = awaitResult(future, cancel);
        std::vector<ReadResult<Value>> results;
        results.reserve(count);
        for (std::size_t i = 0; i < count; ++i) {
            if (parts) {
                results.push_back((*parts)[i].and_then([&](const ReadPart& part) { return valueOf(part, i); }));
            } else {
                results.push_back(std::unexpected(ReadError{parts.error()}));
            }
        }
        return results;
    }
    ReadResult<Value> waitForOne() const { return wait().front(); }
};

}  // namespace brokerscope

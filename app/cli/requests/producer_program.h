#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange_store.h"
#include <chrono>
#include <map>

namespace brokerscope {

// How to run the producer under test.
struct ProducerProgram {
    std::vector<std::string> command;
    std::string bootstrap;
    std::string topic;
    std::chrono::milliseconds timeout;  // after the end of its input
};

// What it claims.
struct ProducerClaims {
    std::map<std::string, bool> isOk;  // of each value that it was given, in their order
    std::uint64_t produceRequests = 0;
    std::string problem;    // it did not start, or had to be ended; empty: neither
    std::string lastError;  // if it failed, its exit status and the end of its standard error
};

// Feeds it values at a pace that makes several batches, and ends it and its children if it hangs. `traffic` is the
// proxy's store. Blocks.
ProducerClaims runProducer(const ProducerProgram& program, const ExchangeStore& traffic, const CancelToken& cancel);

}  // namespace brokerscope

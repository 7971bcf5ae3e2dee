#pragma once

#include "core/base/diagnostic.h"
#include "core/base/limits.h"
#include "core/records/batch_iterator.h"
#include "core/value/value_tree.h"

#include <memory>
#include <optional>

namespace brokerscope {

class RecordReader;

// Finds the first thing that an encoder got wrong in record batches. A batch that a fetch limit has cut, one that was
// masked for a recording and one that exceeds our limits are not faulty. Not thread safe.
class BatchChecker {
public:
    // Brokers accept less than they serve, so a `produceVersion` makes the check stricter. It ends without a result
    // after about `maxBytes` of batches and decompressed records.
    BatchChecker(std::optional<int> produceVersion, std::int64_t maxBytes, const Limits& limits = {});
    ~BatchChecker();

    // The path starts with "batches[N]". `position` is that of the set in its message, in which the span counts.
    std::optional<Diagnostic> firstFault(ByteView set, std::uint64_t position = 0);
    std::int64_t bytesLeft() const { return m_bytesLeft; }

private:
    std::optional<Diagnostic> faultOf(const BatchEntry& entry);
    std::optional<Diagnostic> faultOfPartial(const BatchEntry& entry) const;
    std::optional<Diagnostic> faultOfRecords(const BatchEntry& entry);
    std::optional<Diagnostic> faultOfProduced(const BatchEntry& entry) const;

    std::optional<int> m_produceVersion;
    std::int64_t m_bytesLeft;
    std::unique_ptr<RecordReader> m_reader;
};

inline constexpr std::int64_t kMaxCheckedBatchBytes = 67'108'864;

// Whether the API's messages carry whole batches. Those of FetchSnapshot are chunks of a file.
bool carriesBatches(int apiKey);
// Nothing unless the message is a Produce request.
std::optional<int> produceVersionOf(const ValueTree& message);
// Of all record sets of a message; the path leads on from the field's. Any thread.
std::optional<Diagnostic> firstBatchFault(const std::shared_ptr<const ValueTree>& message, const Limits& limits = {});

}  // namespace brokerscope

#pragma once

#include "core/base/error.h"
#include "core/base/strings/uuid.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

struct OffsetChange {
    struct Commit {
        std::int64_t offset = -1;  // -1: none
        std::string metadata = {};

        bool operator==(const Commit&) const = default;
    };
    std::string topic;
    std::int32_t partition = -1;
    Commit from = {};
    Commit to = {};
    std::string note = {};
    bool isImpossible = false;  // the note says why
    Uuid topicId = {};
    bool wasOutsideLog = false;  // the old offset is one that no plan would reset to

    // An offset that stays is committed too: that restores its metadata, and overrides a pending transactional commit.
    bool needsWrite() const { return from.offset >= 0 || to.offset >= 0; }
};

struct ResetPlan {
    std::string group;
    std::string clusterId = {};
    std::vector<OffsetChange> changes = {};
    std::string refusal = {};  // why the group cannot be reset now; empty: it can
    bool isNewGroup = false;

    ResetPlan reversed() const;  // undoes it
};

// What became of each change of a plan that needs a write.
struct ResetOutcome {
    std::vector<OffsetChange> applied = {};
    std::vector<OffsetChange> unknown = {};
    std::vector<OffsetChange> notApplied = {};
    std::optional<Error> error = {};  // why not all are applied
    // A time of the coordinator's clock, in ms since 1970, at which the offsets were still the old ones. Absent: the
    // coordinator does not report one.
    std::optional<std::int64_t> undoTimeMs = {};

    bool mayHaveChanged() const { return !applied.empty() || !unknown.empty(); }
    // "reset 3 partitions", "the reset may have been applied", "nothing was reset", or the counts; without the error.
    std::string summary() const;
};

// The JSON elements of a request's `topics`. `fieldsOf` gives a partition's fields after its index, each behind a
// comma.
std::string resetTopicsJson(const std::vector<OffsetChange>& changes, bool withIds,
                            const std::function<std::string(const OffsetChange&)>& fieldsOf);

}  // namespace brokerscope

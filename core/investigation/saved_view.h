#pragma once

#include "core/base/files/byte_source.h"
#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"

#include <functional>

namespace brokerscope {

// A finding with the fields that version 3 adds.
struct StoredFinding {
    Finding finding;
};

// What the window showed when a workspace was saved. Timelines are stored rather than derived again: their exchanges
// may have been evicted, and whole logs and segments must not be handed on.
//
// View block version 9 is the fields that saved_view.cpp lists, in that order, two lists with further fields of each of
// `lags` and `findings`, the findings' next commands and episodes, the details of members, the episodes of `lags`,
// `brokersKnown`, and the partitions of marks. docs/development/compatibility.md says what the earlier versions lack:
//   number, enum, bool = zigzag varint        text, list, map = count item*        optional = bool value?
//   shared value = 0 (null) | 1 value | 2 + the index of an earlier value of its type
struct SavedView {
    std::string origin;      // the name of the source
    std::string selection;   // JSON, as the window writes it
    std::int64_t nowMs = 0;  // since 1970
    bool hasRecordContents = false;
    std::vector<GroupListing> groups;
    std::vector<SharedTimeline> timelines;
    std::vector<GroupLag> lags;
    std::vector<Finding> trafficFindings;  // before version 3: those of the exchanges alone
    // Evidence that no exchange has.
    std::map<RecordPlace, std::string> batches;                             // by their last offset
    std::map<std::pair<std::string, std::uint64_t>, std::string> logLines;  // by file and number
    std::string schemas;                                                    // JSON, of savedSchemasJson(); may be empty
    std::optional<std::vector<StoredFinding>> findings;
    std::vector<LaneSpan> brokersKnown;  // see InvestigationSnapshot

    bool hasConclusions() const { return findings || !timelines.empty(); }
    std::shared_ptr<const ByteBuffer> batchOf(const RecordPlace& record) const;  // null: not among `batches`
    // Nothing: it was read from a log just now. Empty: it is not among `logLines`.
    std::optional<std::string> lineOf(const LogPlace& line) const;
};

// `rewrite` sees each evidence before it is written; it may be empty.
ByteBuffer savedViewPayload(const SavedView& view, const std::function<void(EventEvidence&)>& rewrite = {});
// Null: the payload is invalid. Memory is proportional to its size.
std::shared_ptr<const SavedView> readSavedView(ByteView payload);
// Null: the file is no recording, or has no View. Errors: RecordingDamaged.
Result<std::shared_ptr<const SavedView>> savedViewOf(std::shared_ptr<const ByteSource> file);

}  // namespace brokerscope

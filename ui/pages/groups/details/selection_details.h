#pragma once

#include "core/investigation/findings/finding.h"
#include "ui/parts/group_words.h"

namespace brokerscope {

class GroupNow;

// The description of one selected thing. All texts are plain.
struct SelectionDetails {
    QString title = {};
    QString lead = {};  // with the advice above the rows
    std::vector<RebalanceRow> rows = {};
    QString advice = {};
    bool isWarning = false;  // the advice is one
    bool isFolded = false;   // only its title is shown until that is clicked
};

// The start of a record's key and value, decoded where a schema is known.
struct RecordPreview {
    TopicRecordPlace place;
    std::int64_t timestampMs = -1;
    std::string key = {};
    std::string value = {};
    QString problem = {};  // why it could not be read
};

SelectionDetails findingDetails(const Finding& finding);
SelectionDetails rebalanceDetails(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs);
// `interval` is a position in the lane, or -1 for the present; `timeMs` is a moment within it.
SelectionDetails memberDetails(const GroupNow& group, MemberIndex member, int interval);
SelectionDetails partitionDetails(const GroupNow& group, std::uint32_t partition, int interval,
                                  std::int64_t timeMs = -1);
// `preview` is null while the record is being read.
SelectionDetails recordDetails(const TopicRecordPlace& place, const RecordPreview* preview, const std::string& oddity,
                               bool isDropped = false);

}  // namespace brokerscope

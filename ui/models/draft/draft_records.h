#pragma once

#include "core/base/limits.h"
#include "ui/models/draft/draft_batch.h"

#include <QModelIndex>

#include <set>

namespace brokerscope {

class DraftModel;

// The `records` fields of a draft's body, as indexes of their value cells; at most `max`.
QModelIndexList recordsFields(const DraftModel& draft, qsizetype max);
std::vector<DraftBatch> batchesOf(const QModelIndex& field, const Limits& limits);
void setBatches(DraftModel& draft, const QModelIndex& field, const std::vector<DraftBatch>& batches);

// Replaces the timestamps that are among `automatic` by `nowMs`. Those that the user entered stay.
void restampRecords(DraftModel& draft, const std::set<std::int64_t>& automatic, std::int64_t nowMs,
                    const Limits& limits);

}  // namespace brokerscope

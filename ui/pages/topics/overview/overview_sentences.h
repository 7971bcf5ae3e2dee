#pragma once

#include "core/storage/history/topic_answers.h"
#include "core/workbench/state/offsets_overview.h"
#include "ui/widgets/status_kind.h"

#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace brokerscope {

// Everything that one pass over an internal topic has found.
struct TopicSurvey {
    TopicAnswers answers;
    OffsetsOverview offsets;
    std::int64_t nowMs = -1;  // when a cluster was read; -1: the records are from files
    QString problems;         // why partitions are missing or incomplete; empty: none is
};

// Something that needs attention, and where it leads: to a record, or else to the rows of a check.
struct OverviewSentence {
    StatusKind kind = StatusKind::Info;
    QString text;
    QString link = {};  // empty: it leads nowhere
    RecordPlace record = {};
    QString group = {};  // of the record
    std::optional<TopicQuestion> check = {};
};

using TransactionalIdOf = std::function<QString(std::int64_t producerId)>;  // empty: not known

// "04:55:30", the time up to which it was compacted; or "never", or "unknown".
QString compactionText(const PartitionCompaction& compaction);

// The most urgent first, and never none.
std::vector<OverviewSentence> overviewSentences(const TopicSurvey& survey, const TransactionalIdOf& transactionalIdOf);

}  // namespace brokerscope

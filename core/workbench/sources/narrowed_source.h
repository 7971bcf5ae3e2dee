#pragma once

#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_source.h"

#include <memory>

namespace brokerscope {

// The source up to an end, and with `isLatest` only the latest record of each key up to there.
std::unique_ptr<TopicSource> narrowedSource(std::unique_ptr<TopicSource> source, ReadingEnd until, bool isLatest,
                                            const Limits& limits);

// What the latest records leave out: "7 superseded records, 1 tombstone, 2 records without a key". Empty: nothing.
std::string omittedRecordsText(const LatestCounts& counts);

}  // namespace brokerscope

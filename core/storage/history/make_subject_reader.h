#pragma once

#include "core/storage/state/record_subject.h"

namespace brokerscope {

// Null for topics without state (makeTopicState). Borrows reader and topic.
std::unique_ptr<SubjectReader> makeSubjectReader(const TopicRecordReader& reader, const InternalTopicFacts& topic,
                                                 const Limits& limits = {});

}  // namespace brokerscope

#pragma once

#include "core/value/filter/filter.h"

namespace brokerscope {

// Puts the tests of a row's records below AnyRecord nodes, after the cheaper tests beside them:
//
//   key:a api:Fetch -value~b    a Fetch with a record that has this key and lacks that text
//   -value~b                    no record has that text
FilterNode withRecordTests(FilterNode node, const FilterVocabulary& vocabulary);

}  // namespace brokerscope

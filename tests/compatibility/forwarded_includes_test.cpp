// That this file compiles is the test: a forwarding header declares what its released path did.
// It is a translation unit of its own and includes nothing else, so that no other header supplies the names.
#include "core/workbench/groups/kept_groups.h"

static_assert(std::is_function_v<decltype(brokerscope::readCapture)>);

#include "core/workbench/piece_answers.h"

static_assert(std::is_class_v<brokerscope::HangingProducers>);

#pragma once

#include "core/requests/collections/chain_run.h"
#include "core/workbench/send_request.h"

namespace brokerscope {

// An exchange as assertions see it, without its records.
ChainAnswer chainAnswer(const SendResult& sent, const SchemaRegistry& registry);

}  // namespace brokerscope

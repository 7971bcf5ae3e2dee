#pragma once

#include "core/exchange/exchange.h"

namespace brokerscope {

// Replaces the frames of an exchange that carry records with equal ones that were passed here before and are still in
// use. Two readers of one capture then hold its bytes once, whichever reads first. Nothing is kept alive for that.
// Any thread.
void shareRecordFrames(Exchange& exchange);

}  // namespace brokerscope

#pragma once

#include "core/net/login/child_process.h"

namespace brokerscope {

// For the front ends, which do not include core/net.
using UserCommand = ChildProcess;

}  // namespace brokerscope

#pragma once

#include "core/text/exchanges/request_commands.h"

namespace brokerscope {

// bscopeCommand() with the body as it was typed, which must have no secrets. Empty: that of the frame.
std::string bscopeCommandWithBody(const std::shared_ptr<const ValueTree>& frame, const CommandPlace& place,
                                  const std::string& typedBody);

}  // namespace brokerscope

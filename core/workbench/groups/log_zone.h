#pragma once

#include "core/investigation/text_logs/text_logs.h"

namespace brokerscope {

// For "UTC", "local", "+01:00" or "Europe/Berlin". Errors: InvalidValue.
Result<TextLogOptions> logOptionsForZone(const std::string& zone);

}  // namespace brokerscope

#pragma once

#include "core/workbench/config/yaml_entries.h"

namespace brokerscope {

// Whether a line assigns a variable whose name concerns Kafka.
bool hasKafkaVariable(std::string_view text);

// The assignments of a .env file, of a script for a shell, PowerShell or cmd, or of an IDE's one line. References to
// variables get a shell's form, and a "$" that stands for itself is written as "$$".
ConfigDocument variableEntries(std::string_view text);

}  // namespace brokerscope

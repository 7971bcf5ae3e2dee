#pragma once

#include "core/workbench/config/detail/flat_config.h"

namespace brokerscope::detail {

// Such as application.yml or application-prod.properties.
bool isProfileFileName(const std::string& name);

// If `name` is such a file, adds the other such files of its
// folder in the order of precedence of Spring Boot. One that cannot be read is a section with a problem.
void addProfileFiles(FlatConfig& flat, const std::string& name, const std::string& folder);

}  // namespace brokerscope::detail

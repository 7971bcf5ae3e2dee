#pragma once

#include "core/workbench/config/flat_config.h"

namespace brokerscope {

// Such as application.yml or application-prod.properties.
bool isProfileFileName(const std::string& name);

// Adds what the framework would read with the file `name` of `folder`, in its order of precedence: the imports, and for
// a file with such a name the others in the framework's locations. What is not read although it may decide the
// connection is a section with a problem. Nothing is read without a `folder`. `selection`: as for configVariants().
void addProfileFiles(FlatConfig& flat, const std::string& name, const std::string& folder,
                     const std::string& selection);

}  // namespace brokerscope

#pragma once

#include "core/workbench/connecting/profile.h"

namespace brokerscope {

// A profile with a client configuration in place of its security settings, and with its bootstrap servers if it has
// any. An import reads nothing from config providers: the profile keeps the references, and a warning names each
// variable and file that it will read.
struct ImportedProfile {
    Profile profile;
    QStringList warnings;
};

// The profile refers to the file, where the secrets stay. Errors: BadConfig, also for what could not be honoured
// and for what the file leaves open, such as a placeholder.
Result<ImportedProfile> importConfigFile(Profile profile, const QString& path);
// The settings become the profile's properties, and the secrets its secretValues. Errors: the same.
Result<ImportedProfile> importConfigText(Profile profile, const QString& text);

// Whether a file is a client configuration and not something that the Files page opens.
bool isClientConfigFile(const QString& path);

}  // namespace brokerscope

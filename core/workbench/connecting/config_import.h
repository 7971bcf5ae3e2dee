#pragma once

#include "core/workbench/config/config_reader.h"
#include "core/workbench/connecting/profile.h"

namespace brokerscope {

// A client configuration that the user dropped, opened or pasted.
struct ConfigSource {
    QString path = {};  // empty: it is `text`
    QString text = {};
};

// The first question that the answers leave open. Errors: BadConfig.
Result<ConfigReading> readConfig(const ConfigSource& source, const ConfigAnswers& answers);

// A profile with a client configuration in place of its security settings, and with its bootstrap servers if it has
// any. An import reads nothing from config providers: the profile keeps the references, and a warning names each
// variable and file that it will read.
struct ImportedProfile {
    Profile profile;
    QStringList warnings;
};

// The profile refers to a file, where the secrets stay. Of a text, the settings become the profile's properties and the
// secrets its secretValues. The answers become settings too. Errors: BadConfig, also for what could not be honoured
// and for an open question, such as a placeholder.
Result<ImportedProfile> importConfig(Profile profile, const ConfigSource& source, const ConfigAnswers& answers = {});

// Whether a file is a client configuration and not something that the Files page opens.
bool isClientConfigFile(const QString& path);

}  // namespace brokerscope

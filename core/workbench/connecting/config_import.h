#pragma once

#include "core/workbench/config/config_reader.h"
#include "core/workbench/connecting/profile_import.h"

namespace brokerscope {

// A client configuration that the user dropped, opened or pasted.
struct ConfigSource {
    QString path = {};  // empty: it is `text`
    QString text = {};
};

// The first question that the answers leave open. Errors: BadConfig.
Result<ConfigReading> readConfig(const ConfigSource& source, const ConfigAnswers& answers);
// As importConfigFile() and importConfigText(). The answers become settings of the profile. Errors: BadConfig, also for
// an open question.
Result<ImportedProfile> importConfig(Profile profile, const ConfigSource& source, const ConfigAnswers& answers);

}  // namespace brokerscope

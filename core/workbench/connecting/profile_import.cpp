#include "core/workbench/connecting/profile_import.h"

#include "core/security/config_text.h"
#include "core/workbench/config/flat_config.h"
#include "core/workbench/connecting/config_import.h"

#include <QFileInfo>

namespace brokerscope {

Result<ImportedProfile> importConfigFile(Profile profile, const QString& path) {
    return importConfig(std::move(profile), {.path = path}, {});
}

Result<ImportedProfile> importConfigText(Profile profile, const QString& text) {
    return importConfig(std::move(profile), {.text = text}, {});
}

bool isClientConfigFile(const QString& path) {
    if (!QFileInfo(path).isFile()) {
        return false;
    }
    const auto bytes = readSecurityFile(path.toStdString(), kMaxFlatConfigBytes);
    return bytes && isConfigText(*bytes);
}

}  // namespace brokerscope

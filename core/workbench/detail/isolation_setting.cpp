#include "core/workbench/detail/isolation_setting.h"

#include <QByteArray>

namespace brokerscope {

Result<IsolationLevel> isolationSetting(const ClientConfig& config) {
    const ClientConfig::Entry* entry = config.find("isolation.level");
    if (entry == nullptr) {
        return IsolationLevel::ReadUncommitted;
    }
    const QByteArray level = QByteArray::fromStdString(entry->value).trimmed().toLower();
    if (level != "read_committed" && level != "read_uncommitted") {
        const std::string& shown = entry->reference.empty() ? entry->value : entry->reference;
        return failure(MessageId::InvalidValue, {entry->origin, shown, "read_committed or read_uncommitted"});
    }
    return level == "read_committed" ? IsolationLevel::ReadCommitted : IsolationLevel::ReadUncommitted;
}

}  // namespace brokerscope

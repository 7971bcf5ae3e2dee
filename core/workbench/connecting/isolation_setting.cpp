#include "core/workbench/connecting/isolation_setting.h"

#include "core/exchange/brokers/version_fallbacks.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/security_error.h"
#include "core/storage/layouts/topic_record_reader.h"

#include <QByteArray>

namespace brokerscope {

Result<IsolationLevel> isolationSetting(const ClientConfig& config) {
    const ClientConfig::Entry* entry = config.find("isolation.level");
    if (entry == nullptr) {
        return IsolationLevel::ReadUncommitted;
    }
    const QByteArray level = QByteArray::fromStdString(entry->value).trimmed().toLower();
    if (isInQuotes(entry->value)) {
        return securityError(MessageId::BadConfig, entry->origin + " has quotes around its value", kRemoveQuotes);
    }
    if (level != "read_committed" && level != "read_uncommitted") {
        const std::string& shown = entry->reference.empty() ? entry->value : entry->reference;
        return failure(MessageId::InvalidValue, {entry->origin, shown, "read_committed or read_uncommitted"});
    }
    return level == "read_committed" ? IsolationLevel::ReadCommitted : IsolationLevel::ReadUncommitted;
}

IsolationLevel defaultFetchIsolation(const SchemaRegistry& registry, const SchemaChoice& choice,
                                     const BrokerVersions* versions, const std::string& topic) {
    const bool isInternal = TopicRecordReader(registry, choice).topic(topic) != nullptr;
    const bool hasTransactions = ownRequestVersion(registry, versions, api_key::kFetch, choice) >= kFetchIsolationSince;
    return hasTransactions && !isInternal ? IsolationLevel::ReadCommitted : IsolationLevel::ReadUncommitted;
}

}  // namespace brokerscope

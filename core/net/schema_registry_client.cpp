#include "core/net/schema_registry_client.h"

#include "core/net/registry_client.h"
#include "core/payloads/schema_store.h"

namespace brokerscope {

std::shared_ptr<SchemaStore> openSchemaRegistry(const std::string& urls, const ClientConfig& config,
                                                const Limits& limits) {
    const SchemaSource source = registrySource({.config = config, .urls = urls, .limits = limits});
    return std::make_shared<SchemaStore>(std::vector{source}, limits);
}

}  // namespace brokerscope

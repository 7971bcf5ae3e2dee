#pragma once

#include "core/exchange/exchange.h"
#include "core/payloads/payload_settings.h"
#include "core/payloads/schema_catalog.h"

namespace brokerscope {

// {"schemas":[…],"topics":{…}}: the schemas and formats that the records in these exchanges need, and no others. Blocks
// for those that are not cached.
std::string savedSchemasJson(const SchemaRegistry& registry,
                             const std::vector<std::shared_ptr<const Exchange>>& exchanges,
                             const std::shared_ptr<const PayloadSettings>& settings, const Limits& limits);

// The reverse. The formats go into `settings`, but for those that would read a local file.
SchemaCatalog readSavedSchemas(std::string_view json, PayloadSettings& settings, const Limits& limits);

}  // namespace brokerscope

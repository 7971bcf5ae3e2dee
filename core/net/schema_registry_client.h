#pragma once

#include "core/payloads/payload_reader.h"
#include "core/security/client_config.h"

namespace brokerscope {

// The schemas of a Confluent or Apicurio registry, for PayloadOptions. `urls` are separated by commas; empty: the
// schema.registry.url of `config`, which is resolved and has the credentials. Schemas are fetched when a payload needs
// them, and a failure is a diagnostic of that payload. Needs a QCoreApplication.
std::shared_ptr<SchemaStore> openSchemaRegistry(const std::string& urls, const ClientConfig& config = {},
                                                const Limits& limits = {});

}  // namespace brokerscope

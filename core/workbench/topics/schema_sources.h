#pragma once

#include "core/net/registry_client.h"
#include "core/payloads/schema_store.h"

namespace brokerscope {

class Workbench;

// Confluent's registry and Karapace store their schemas in this topic.
inline constexpr const char* kSchemasTopic = "_schemas";

// Sources read nothing until a schema is looked up.

bool isRegistryUrl(std::string_view location);
// Whether it is no existing path and looks like [USER:PASSWORD@]HOST:PORT.
bool isAddressWithoutScheme(const std::string& location);
// The registry of `access` if its URLs are such, or else the folder that they name.
SchemaSource schemaSourceAt(const RegistryAccess& access);
// A folder of schema files, or anything that has segments of _schemas. Errors: FileUnreadable, also if it has neither;
// Other, without the text, for an address that lacks its scheme.
Result<SchemaCatalog> readSchemaPath(const std::string& path, const Limits& limits, const CancelToken& cancel = {});
// The folder of _schemas in the log directory that `path` is or lies in; empty: there is none.
std::string schemasBeside(const std::string& path, const Limits& limits);
// _schemas of the cluster that the workbench is connected to, until `isOver`. Borrows the workbench until then.
SchemaSource clusterSchemaSource(Workbench& workbench, const CancelToken& isOver = {});

}  // namespace brokerscope

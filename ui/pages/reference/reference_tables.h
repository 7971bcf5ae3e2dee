#pragma once

#include "core/schema/definitions/record_types.h"
#include "core/schema/schema_registry.h"
#include "ui/pages/reference/fact_table_model.h"

#include <string>
#include <vector>

namespace brokerscope {

// Code, name, whether it may be tried again, meaning and what to do, by the newest release; the number of a row is the
// code.
FactTable errorCodeTable(const SchemaRegistry& registry);

// The record types of an internal topic with definitions and releases; the number of a row is the type, and it leads to
// the definition of the value.
FactTable recordTypeFacts(const SchemaRegistry& registry, const InternalTopicFacts& topic);

// Which release has which versions of the definitions (an API's request and response, or one): flexible, header
// versions, deprecated and unstable ones, listeners.
FactTable releaseFactTable(const SchemaRegistry& registry, const std::vector<std::string>& definitions);

// The same of an API's versions in every Kafka release, also those whose definitions are not loaded: a row a version,
// the newest first; its number is the version.
FactTable versionReleaseTable(const ApiInfo& api);
// "Kafka 2.4.0 and later", "Kafka 1.0.0 to 3.9.2"; empty: no release has it.
QString releasesText(int apiKey, int version);

}  // namespace brokerscope

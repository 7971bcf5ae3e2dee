#pragma once

#include "core/base/strings/written_time.h"
#include "core/schema/schema_registry.h"
#include "core/value/filter/filter_path.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// How the values of a column are read and compared.
// Time: values are ms since 1970.
enum class FilterKind : std::uint8_t { Text, Integer, Duration, Size, Api, ErrorCode, Flag, Time };

// "text", "a number", "a duration such as 100ms" …: continues "is not".
std::string_view filterKindSays(FilterKind kind);
// Whether < and > mean something.
bool isOrdered(FilterKind kind);

// A name that a filter may use: one of a row's summary columns.
struct FilterColumn {
    std::string name;
    FilterKind kind = FilterKind::Text;
    std::string about;  // one line, for completion
    // Set: it is a field of the row's records, and this is its column there (FieldSource::visitRecords).
    std::optional<std::size_t> recordColumn = {};
    // Set: its values are IP addresses with a port. This is the column for whoever writes a name instead.
    std::string nameColumn = {};
    bool hasNames = false;  // such as those of groups: a search without a match offers the nearest one that it met
};

// The names of one kind of row. `registry` outlives whatever uses the vocabulary.
struct FilterVocabulary {
    std::vector<FilterColumn> columns;
    const SchemaRegistry* registry =
        nullptr;                    // names of APIs, errors and fields; null: paths and names are not checked
    bool hasExchangePaths = false;  // request., response. and header. paths
    bool hasMessagePaths = false;   // key. and value. paths
    ZoneOffset zone = {};           // that times without one are written in
    std::function<Result<void>(const FilterPath&)> checkRecordPath = {};  // empty: a record may have any path

    bool hasRecordColumns() const;
    // By name, case ignored.
    std::optional<std::size_t> columnIndex(std::string_view name) const;
};

}  // namespace brokerscope

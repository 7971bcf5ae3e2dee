#pragma once

#include "core/base/cancel_token.h"
#include "core/text/exchanges/cell_text.h"
#include "core/text/exchanges/message_table.h"
#include "core/value/filter/filter.h"

#include <span>

namespace brokerscope {

// Filtering, sorting and exporting the rows of a MessageTable. Any thread.

// The table's columns, in their order.
FilterVocabulary tableVocabulary(const MessageTable& table);
FilterKind filterKindOfColumn(const FieldSpec& field);

struct RowQuery {
    Filter filter = {};                          // parsed with tableVocabulary()
    std::optional<std::size_t> sortColumn = {};  // nothing: wire order
    bool isDescending = false;
};

// Numbers sort by value and before texts. Once cancelled, the result is incomplete.
std::vector<std::size_t> queryRows(const MessageTable& table, const CellText& text, const RowQuery& query,
                                   const CancelToken& cancel = {});

// A line with the column names, and one for each of `rows`. No cell is a formula to a spreadsheet.
std::string delimitedRows(const MessageTable& table, const CellText& text, std::span<const std::size_t> rows,
                          char separator);

}  // namespace brokerscope

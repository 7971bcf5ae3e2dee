#pragma once

#include "core/base/error.h"
#include "core/schema/definitions/message_layout.h"
#include "core/value/node_ref.h"

#include <string>
#include <vector>

namespace brokerscope {

// The arrays of structures that can be the rows of a message's table: "topics", "topics[].partitions".
std::vector<std::string> tableRowPaths(const MessageLayout& layout);

// The elements of one array of a message, wherever it is nested, as rows with the keys of their parents. A parent
// without such elements has a row of its own. A parent's error code and message are columns if any has an error.
// Immutable and thread safe; it keeps the tree alive.
class MessageTable {
public:
    struct Column {
        std::string name;  // unique
        const FieldSpec* field = nullptr;
        std::size_t level = 0;  // 0: the body, 1: the first step of the path, and so on
    };

    // `body` must be valid. The brackets in `path` are optional; an empty one selects the innermost array, or else the
    // body as one row. Errors: InvalidValue, which lists the paths.
    static Result<MessageTable> of(const NodeRef& body, std::string_view path = {});

    const std::string& path() const { return m_path; }
    const std::vector<Column>& columns() const { return m_columns; }
    std::size_t rowCount() const { return m_rows.size(); }
    NodeRef cell(std::size_t row, std::size_t column) const;  // invalid: the row does not have that field

private:
    using Row = std::vector<NodeRef>;  // its structures, by level
    struct Level {
        const StructLayout* structure = nullptr;
        const FieldSpec* field = nullptr;  // that leads to it; null for the body
    };

    void addRows(Row& parents);
    void addColumns(std::size_t level);
    void addColumn(const FieldSpec& field, std::size_t level, bool isTopicKey);
    bool hasError(const FieldSpec& code, std::size_t level) const;

    std::string m_path;
    std::vector<Level> m_levels;
    std::vector<Column> m_columns;
    std::vector<Row> m_rows;
    NodeRef m_body;
};

}  // namespace brokerscope

#pragma once

#include "core/value/filter/filter_path.h"
#include "core/value/filter/filter_value.h"

#include <cstddef>
#include <span>
#include <string_view>

namespace brokerscope {

struct FilterLiteral;
struct FilterTest;

// What a filter asks of one row: an exchange, a record. Columns are cheap, paths may decode. A field that the row lacks
// has no values; one that stands for several things (the topics of a request, "[]" in a path) has several.
class FieldSource {
public:
    virtual ~FieldSource() = default;

    // `column` is an index in the vocabulary that the filter was parsed with. Durations are in ms, sizes in bytes, APIs
    // by their key, error codes by number.
    virtual void visitColumn(std::size_t column, const FieldVisitor& visit) const = 0;
    virtual void visitPath(const FilterPath& path, const FieldVisitor& visit) const = 0;

    // The values of the text columns, in which a word without a column is searched. A source may change their order,
    // and leave out those that cannot add a match for this word.
    virtual void visitTexts(std::span<const std::size_t> columns, const FilterLiteral& word,
                            const FieldVisitor& visit) const;
    // False: the source can tell without decoding that no value at the test's path passes it.
    virtual bool mayPass(const FilterTest& /*test*/) const { return true; }

    // Calls `passes` with each record that the row carries, until one does. `visit` gets FilterValue::Unreadable for
    // those that it cannot give.
    using RecordTest = std::function<bool(const FieldSource& record)>;
    virtual void visitRecords(const RecordTest& /*passes*/, const FieldVisitor& /*visit*/) const {}
};

}  // namespace brokerscope

#pragma once

#include "core/value/filter/filter.h"

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// Where a searched record or exchange is.
struct RowPosition {
    std::int32_t partition = -1;  // -1: of none
    std::int64_t number = 0;
    std::string_view numberName = "offset";  // static text; empty: the number is not shown

    static RowPosition ofFrame(std::uint64_t frame) { return {-1, static_cast<std::int64_t>(frame), "frame"}; }
    auto operator<=>(const RowPosition&) const = default;
};

// What a search with one filter has looked at, and what stayed unknown. Every list of both programs quotes it. Its
// sentences have no full stop, and the text of peers in them is not escaped. Not thread safe: each thread has its own,
// and they are added.
class SearchTally {
public:
    // Evaluates the filter, counts the outcome and returns whether it is a match.
    bool test(const Filter& filter, const FieldSource& source, const RowPosition& place) {
        return count(evaluate(filter, source), place);
    }
    // The two halves of that.
    FilterResult evaluate(const Filter& filter, const FieldSource& source);
    bool count(const FilterResult& result, const RowPosition& place);

    void addMisses(std::uint64_t rows, std::int32_t partition);
    void addUnknown(std::uint64_t rows, const RowPosition& first, const std::string& reason);
    void add(const SearchTally& other);

    std::uint64_t searched() const { return m_searched; }  // whatever the outcome
    std::uint64_t matches() const { return m_matches; }
    std::uint64_t unknown() const { return m_unknown; }

    // `noun` is in the singular. "3 records could not be evaluated (partition 0, offset 7: value.a: invalid JSON…)",
    // with the reason of the lowest place. Empty: there is none.
    std::string unknownText(std::string_view noun) const;
    // "No match in 1,204 records of 3 partitions"
    std::string noMatchText(std::string_view noun) const;

    // A path that no schema of the searched records can have; empty: none.
    std::string schemaError() const;
    // For a search without a match: what the filter may have been meant to say. `groups` are known besides those that
    // the search met.
    std::vector<std::string> advice(const Filter& filter, const std::vector<std::string>& groups = {}) const;

private:
    // What one test has met before the first match.
    struct TestNotes {
        std::set<std::string, std::less<>> names;
        std::string schemaError;
        bool isPathPossible = false;
    };

    void observe(const FilterTest& test, const FilterValue& value);

    std::uint64_t m_searched = 0;
    std::uint64_t m_matches = 0;
    std::uint64_t m_unknown = 0;
    std::set<std::int32_t> m_partitions;
    std::int32_t m_lastPartition = -1;
    RowPosition m_firstUnknown;
    std::string m_firstReason;
    std::vector<TestNotes> m_notes;  // by FilterTest::number
};

// As SearchTally::noMatchText(), for a search that leaves out records before its filter. 0 partitions: not known.
std::string noMatchText(std::uint64_t searched, std::uint64_t unknown, std::string_view noun, std::size_t partitions);

// `Did you mean "payments"?`, for a name that is not among the known ones but near one, or a part of one. Else empty.
std::string didYouMean(const std::string& name, const std::vector<std::string>& known);

}  // namespace brokerscope

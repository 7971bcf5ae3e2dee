#include "core/value/filter/search_tally.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/nearest_name.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNotedNames = 20'000;
constexpr std::size_t kMaxNotedNameBytes = 512;

std::string groupedCount(std::uint64_t count, std::string_view noun) {
    const std::string text = counted(count, noun);
    return fmt::format("{}{}", fmt::group_digits(count), text.substr(text.find(' ')));
}

std::string nameAdvice(const FilterTest& test, const std::vector<std::string>& names) {
    const auto isMeant = [&test](const std::string& name) { return test.literal.pattern.matches(name); };
    const bool isMember = test.name == "member";
    const bool isFound = std::ranges::any_of(names, isMeant);
    if (isMember && isFound) {
        return "That member has records, but none passes the other tests. An offset commit has no member";
    }
    if (isFound || test.op != FilterOperator::Equal) {
        return {};
    }
    std::string question = didYouMean(test.literal.text, names);
    if (question.empty() && isMember) {
        question = "Kafka records no pod or host name: use its IP address, client.id or group.instance.id";
    }
    if (question.empty()) {
        return {};
    }
    return fmt::format(R"(No {} "{}" was found. {})", test.name, test.literal.text, question);
}

std::string timeAdvice(const FilterTest& test) {
    const FilterLiteral& literal = test.literal;
    if (!literal.time || test.op != FilterOperator::Greater || literal.time->toMs - literal.time->fromMs <= 1) {
        return {};
    }
    return fmt::format("{0}>{1} skips all of {1}. To include it, write {0}>={1}", test.name, literal.text);
}

}  // namespace

FilterResult SearchTally::evaluate(const Filter& filter, const FieldSource& source) {
    TestObserver observer;
    const auto lacksPath = [](const TestNotes& notes) { return !notes.isPathPossible && !notes.schemaError.empty(); };
    if (m_matches == 0 || std::ranges::any_of(m_notes, lacksPath)) {
        observer = [this](const FilterTest& test, const FilterValue& value) { observe(test, value); };
    }
    return filter.evaluate(source, observer);
}

bool SearchTally::count(const FilterResult& result, const RowPosition& place) {
    if (result.outcome == FilterOutcome::Unknown) {
        addUnknown(1, place, result.reason);
        return false;
    }
    addMisses(1, place.partition);
    m_matches += static_cast<std::uint64_t>(result.outcome == FilterOutcome::Match);
    return result.outcome == FilterOutcome::Match;
}

void SearchTally::observe(const FilterTest& test, const FilterValue& value) {
    m_notes.resize(std::max(m_notes.size(), test.number + 1));
    TestNotes& notes = m_notes[test.number];
    const auto* name = std::get_if<std::string_view>(&value.value);
    const auto* none = std::get_if<FilterValue::NoValue>(&value.value);
    if (none == nullptr || none->schemaError.empty()) {
        notes.isPathPossible = true;
    } else {
        notes.schemaError = none->schemaError;
    }
    if (test.isOfNames && name != nullptr && name->size() <= kMaxNotedNameBytes &&
        notes.names.size() < kMaxNotedNames && !notes.names.contains(*name)) {
        notes.names.emplace(*name);
    }
}

void SearchTally::addMisses(std::uint64_t rows, std::int32_t partition) {
    m_searched += rows;
    if (partition != m_lastPartition && partition >= 0 && rows > 0) {
        m_lastPartition = partition;
        m_partitions.insert(partition);
    }
}

void SearchTally::addUnknown(std::uint64_t rows, const RowPosition& first, const std::string& reason) {
    if (rows > 0 && (m_unknown == 0 || first < m_firstUnknown)) {
        m_firstUnknown = first;
        m_firstReason = reason;
    }
    m_unknown += rows;
    addMisses(rows, first.partition);
}

void SearchTally::add(const SearchTally& other) {
    addUnknown(other.m_unknown, other.m_firstUnknown, other.m_firstReason);
    m_searched += other.m_searched - other.m_unknown;
    m_matches += other.m_matches;
    m_partitions.insert(other.m_partitions.begin(), other.m_partitions.end());
    m_notes.resize(std::max(m_notes.size(), other.m_notes.size()));
    for (std::size_t i = 0; i < other.m_notes.size(); ++i) {
        const TestNotes& theirs = other.m_notes[i];
        TestNotes& ours = m_notes[i];
        if (ours.names.size() < kMaxNotedNames) {
            ours.names.insert(theirs.names.begin(), theirs.names.end());
        }
        ours.schemaError = std::max(ours.schemaError, theirs.schemaError);
        ours.isPathPossible = ours.isPathPossible || theirs.isPathPossible;
    }
}

std::string SearchTally::unknownText(std::string_view noun) const {
    if (m_unknown == 0) {
        return {};
    }
    std::string first;
    if (m_firstUnknown.partition >= 0) {
        first = fmt::format("partition {}, ", m_firstUnknown.partition);
    }
    if (!m_firstUnknown.numberName.empty()) {
        first += fmt::format("{} {}: ", m_firstUnknown.numberName, m_firstUnknown.number);
    }
    if (m_unknown > 1) {
        first.insert(0, "first: ");
    }
    return fmt::format("{} could not be evaluated ({}{})", groupedCount(m_unknown, noun), first, m_firstReason);
}

std::string SearchTally::noMatchText(std::string_view noun) const {
    return brokerscope::noMatchText(m_searched, m_unknown, noun, m_partitions.size());
}

std::string SearchTally::schemaError() const {
    for (const TestNotes& notes : m_notes) {
        if (!notes.isPathPossible && !notes.schemaError.empty()) {
            return "in the schemas of these records: " + notes.schemaError;
        }
    }
    return {};
}

std::vector<std::string> SearchTally::advice(const Filter& filter, const std::vector<std::string>& groups) const {
    std::vector<std::string> sentences;
    bool hasUtcClockTime = false;
    for (const FilterTest* test : filter.tests()) {
        std::vector<std::string> names;
        if (test->number < m_notes.size()) {
            names.assign(m_notes[test->number].names.begin(), m_notes[test->number].names.end());
        }
        if (test->name == "group") {
            names.insert(names.end(), groups.begin(), groups.end());
        }
        const std::string sentence = test->isOfNames ? nameAdvice(*test, names) : timeAdvice(*test);
        if (!sentence.empty()) {
            sentences.push_back(sentence);
        }
        const FilterLiteral& literal = test->literal;
        hasUtcClockTime = hasUtcClockTime || (literal.time && literal.time->isOfAnyDay && !literal.zone);
    }
    if (hasUtcClockTime) {
        sentences.emplace_back("A time without a zone is in UTC. For another zone, write it as 10:41+01:00");
    }
    return sentences;
}

std::string noMatchText(std::uint64_t searched, std::uint64_t unknown, std::string_view noun, std::size_t partitions) {
    std::string where;
    if (partitions > 0) {
        where = " of " + groupedCount(partitions, "partition");
    }
    if (unknown == 0) {
        return fmt::format("No match in {}{}", groupedCount(searched, noun), where);
    }
    if (unknown >= searched) {
        return fmt::format("No {} could be evaluated", noun);
    }
    return fmt::format("No match in the {}{} that could be evaluated", groupedCount(searched - unknown, noun), where);
}

std::string didYouMean(const std::string& name, const std::vector<std::string>& known) {
    std::string nearest = nearestName(name, known);
    const SearchedWord part(name);
    const auto longer = std::ranges::find_if(known, [&part](const std::string& one) { return part.isIn(one); });
    if (nearest.empty() && longer != known.end()) {
        nearest = *longer;
    }
    if (nearest.empty() || nearest == name) {
        return {};
    }
    return fmt::format(R"(Did you mean "{}"?)", nearest);
}

}  // namespace brokerscope

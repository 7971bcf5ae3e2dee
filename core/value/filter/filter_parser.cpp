#include "core/value/filter/filter_parser.h"

#include "core/schema/overlays/field_meaning.h"
#include "core/value/filter/filter_syntax.h"
#include "core/value/filter/path_schema.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::string_view kTestWanted = "a name, a word or (";

struct OperatorRow {
    std::string_view text;
    FilterOperator op;
};

// Longer ones first.
constexpr std::array kOperators{
    OperatorRow{"!=", FilterOperator::NotEqual},       OperatorRow{"==", FilterOperator::Equal},
    OperatorRow{">=", FilterOperator::GreaterOrEqual}, OperatorRow{"<=", FilterOperator::LessOrEqual},
    OperatorRow{":", FilterOperator::Equal},           OperatorRow{"=", FilterOperator::Equal},
    OperatorRow{">", FilterOperator::Greater},         OperatorRow{"<", FilterOperator::Less},
    OperatorRow{"~", FilterOperator::Contains}};

constexpr std::string_view kAndSign = "&&";
constexpr std::string_view kOrSign = "||";
constexpr std::string_view kUnknownKeyword = "unknown";

// Wireshark's operators. Those without `op` compare in another way than ours, or have no counterpart.
struct WordOperator {
    std::string_view word;
    std::optional<FilterOperator> op;
    std::string_view instead;
};
constexpr std::array kWordOperators{WordOperator{"eq", FilterOperator::Equal, {}},
                                    WordOperator{"gt", FilterOperator::Greater, {}},
                                    WordOperator{"ge", FilterOperator::GreaterOrEqual, {}},
                                    WordOperator{"lt", FilterOperator::Less, {}},
                                    WordOperator{"le", FilterOperator::LessOrEqual, {}},
                                    WordOperator{"ne", std::nullopt, "!="},
                                    WordOperator{"contains", std::nullopt, "~"},
                                    WordOperator{"matches", std::nullopt, "~, or : with * as a wildcard"},
                                    WordOperator{"in", std::nullopt, ": for each value, joined by or"}};

std::string_view beforeConnective(std::string_view text) {
    return text.substr(0, std::min(text.find(kAndSign), text.find(kOrSign)));
}

bool endsWord(char c) {
    return isFilterSpace(c) || std::string_view("()\"':=<>~!").find(c) != std::string_view::npos;
}

bool asksForOrder(FilterOperator op) {
    return op != FilterOperator::Equal && op != FilterOperator::NotEqual && op != FilterOperator::Contains;
}

bool isScoped(std::string_view name) {
    return name.starts_with("request.") || name.starts_with("response.") || name.starts_with("header.");
}

// The path that `text` starts with, quoted names included.
std::optional<std::string_view> leadingPath(std::string_view text) {
    std::size_t end = 0;
    constexpr char kNoQuote = 0;
    char quote = kNoQuote;
    for (; end < text.size(); ++end) {
        const char c = text[end];
        if (quote != kNoQuote) {
            if (c == '\\') {
                ++end;
            } else if (c == quote) {
                quote = kNoQuote;
            }
        } else if (c == '"' || c == '\'') {
            quote = c;
        } else if (endsWord(c) || text.substr(end).starts_with(kAndSign) || text.substr(end).starts_with(kOrSign)) {
            break;
        }
    }
    const std::string_view path = text.substr(0, end);
    if (!FilterPath::parse(path)) {
        return std::nullopt;
    }
    return path;
}

// Of IPv4 or IPv6, with a port, or a pattern of one. A word of the letters a to f can only be a part of one.
bool mayBeAddress(std::string_view text, bool isPart) {
    const std::string_view beforeZone = text.substr(0, text.find('%'));
    if (isPart || beforeZone.find_first_of(":*") != std::string_view::npos) {
        return beforeZone.find_first_not_of("0123456789abcdefABCDEF.:[]*") == std::string_view::npos;
    }
    return text.find_first_not_of("0123456789.") == std::string_view::npos;
}

FilterNode joined(FilterNode::Kind kind, std::vector<FilterNode> children) {
    if (children.size() == 1) {
        return std::move(children.front());
    }
    FilterNode node;
    node.kind = kind;
    // So that needless parentheses change nothing.
    for (FilterNode& child : children) {
        if (child.kind == kind) {
            std::ranges::move(child.children, std::back_inserter(node.children));
        } else {
            node.children.push_back(std::move(child));
        }
    }
    return node;
}

std::unexpected<Error> placed(Error error, std::size_t at, std::size_t length) {
    error.where = ByteSpan{BufferId::Main, at, length};
    return std::unexpected(std::move(error));
}

}  // namespace

void FilterParser::skipSpaces() {
    while (!isAtEnd() && isFilterSpace(m_text[m_at])) {
        ++m_at;
    }
}

std::string_view FilterParser::wordHere() const {
    const std::string_view rest = m_text.substr(m_at);
    const auto end = std::find_if(rest.begin(), rest.end(), endsWord);
    return beforeConnective(rest.substr(0, static_cast<std::size_t>(end - rest.begin())));
}

std::size_t FilterParser::connectiveSize(std::string_view keyword, std::string_view sign) const {
    if (m_text.substr(m_at).starts_with(sign)) {
        return sign.size();
    }
    return isKeyword(keyword) ? keyword.size() : 0;
}

bool FilterParser::isKeyword(std::string_view keyword) const {
    const std::string_view word = wordHere();
    const auto same = [](char a, char b) { return a == b || a == b - 'a' + 'A'; };
    const std::size_t after = m_at + word.size();
    // "or:1" would be a test of a column called "or".
    return std::ranges::equal(word, keyword, same) &&
           (after == m_text.size() || isFilterSpace(m_text[after]) || m_text[after] == '(' || m_text[after] == ')');
}

bool FilterParser::isUnaryHere() const {
    return !isAtEnd() && !is(')') && connectiveSize("or", kOrSign) == 0;
}

std::optional<FilterOperator> FilterParser::readOperator() {
    for (const OperatorRow& row : kOperators) {
        if (m_text.substr(m_at).starts_with(row.text)) {
            m_at += row.text.size();
            return row.op;
        }
    }
    return std::nullopt;
}

Result<std::optional<FilterNode>> FilterParser::parse() {
    if (m_text.size() > Filter::kLongest) {
        return std::unexpected(Error{MessageId::FilterExpected,
                                     {"at most 10000 bytes", std::to_string(m_text.size())},
                                     ByteSpan{BufferId::Main, Filter::kLongest, m_text.size() - Filter::kLongest},
                                     {}});
    }
    skipSpaces();
    m_slot = {FilterSlot::Kind::Name, m_at, {}};
    if (isAtEnd()) {
        return std::optional<FilterNode>();
    }
    auto root = readOr();
    if (!root) {
        return std::unexpected(std::move(root.error()));
    }
    if (!isAtEnd()) {
        return expectedAt(m_text, m_at, kTestWanted);
    }
    return std::optional(std::move(*root));
}

Result<FilterNode> FilterParser::readOr() {
    std::vector<FilterNode> children;
    for (;;) {
        auto child = readAnd();
        if (!child) {
            return child;
        }
        children.push_back(std::move(*child));
        const std::size_t size = connectiveSize("or", kOrSign);
        if (size == 0) {
            return joined(FilterNode::Kind::Or, std::move(children));
        }
        m_at += size;
    }
}

Result<FilterNode> FilterParser::readAnd() {
    std::vector<FilterNode> children;
    do {
        if (!children.empty()) {
            m_at += connectiveSize("and", kAndSign);
        }
        auto child = readUnary();
        if (!child) {
            return child;
        }
        children.push_back(std::move(*child));
        skipSpaces();
    } while (isUnaryHere());
    return joined(FilterNode::Kind::And, std::move(children));
}

Result<FilterNode> FilterParser::readUnary() {
    skipSpaces();
    m_slot = {FilterSlot::Kind::Name, m_at, {}};
    if (m_depth == Filter::kDeepest) {
        return expectedAt(m_text, m_at, "at most 64 nested parentheses and negations");
    }
    if (is('-') && m_at + 1 < m_text.size() && !isFilterSpace(m_text[m_at + 1])) {
        return readPrefixed(FilterNode::Kind::Not, 1);
    }
    if (is('!') && !m_text.substr(m_at).starts_with("!=")) {
        return readPrefixed(FilterNode::Kind::Not, 1);
    }
    if (isKeyword("not")) {
        return readPrefixed(FilterNode::Kind::Not, 3);
    }
    if (isKeyword(kUnknownKeyword) && m_text.substr(m_at + kUnknownKeyword.size()).starts_with('(')) {
        return readPrefixed(FilterNode::Kind::Unknown, kUnknownKeyword.size());
    }
    return is('(') ? readParentheses() : readTest();
}

Result<FilterNode> FilterParser::readPrefixed(FilterNode::Kind kind, std::size_t signSize) {
    m_at += signSize;
    ++m_depth;
    auto child = readUnary();
    --m_depth;
    if (!child) {
        return child;
    }
    FilterNode node;
    node.kind = kind;
    node.children.push_back(std::move(*child));
    return node;
}

Result<FilterNode> FilterParser::readParentheses() {
    const std::size_t opened = m_at++;
    ++m_depth;
    auto inner = readOr();
    --m_depth;
    if (inner && !is(')')) {
        return expectedAt(m_text, m_at, fmt::format(") to close the ( at {}", opened));
    }
    m_at += inner ? 1 : 0;
    return inner;
}

Result<FilterNode> FilterParser::readTest() {
    if (is('"') || is('\'')) {
        return readQuotedTest();
    }
    const std::size_t nameAt = m_at;
    const std::string_view name = leadingPath(m_text.substr(m_at)).value_or(wordHere());
    if (name.empty() || isKeyword("or") || isKeyword("and")) {
        return expectedAt(m_text, m_at, kTestWanted);
    }
    m_at += name.size();
    const std::size_t afterName = m_at;
    skipSpaces();
    const std::size_t operatorAt = m_at;
    auto op = readOperator();
    if (!op && m_at > afterName && isComparable(name)) {
        const auto word = readWordOperator();
        if (!word) {
            return std::unexpected(word.error());
        }
        op = *word;
    }
    if (!op) {
        m_at = afterName;
        if (is('!')) {
            return expectedAt(m_text, m_at, "!= or another operator");
        }
    }
    return makeTest(name, nameAt, op, operatorAt);
}

bool FilterParser::isPayloadPath(std::string_view name) const {
    const std::string_view root = name.substr(0, name.find_first_of(".["));
    return (root == "key" || root == "value") && root != name &&
           (m_vocabulary.hasMessagePaths || m_vocabulary.hasRecordColumns());
}

bool FilterParser::isComparable(std::string_view name) const {
    return m_vocabulary.columnIndex(name) || isScoped(name) || isPayloadPath(name);
}

// Without a value after it, such a word is searched for.
Result<std::optional<FilterOperator>> FilterParser::readWordOperator() {
    const std::size_t wordAt = m_at;
    const auto row =
        std::ranges::find_if(kWordOperators, [this](const WordOperator& one) { return isKeyword(one.word); });
    if (row == kWordOperators.end()) {
        return std::optional<FilterOperator>();
    }
    m_at += row->word.size();
    skipSpaces();
    const bool hasValue = isUnaryHere() && connectiveSize("and", kAndSign) == 0;
    m_at = wordAt + row->word.size();
    if (hasValue && !row->op) {
        return expectedAt(m_text, wordAt, fmt::format("the operator {}", row->instead));
    }
    return hasValue ? row->op : std::nullopt;
}

Result<FilterNode> FilterParser::readQuotedTest() {
    auto text = readQuoted();
    if (!text) {
        return std::unexpected(std::move(text.error()));
    }
    FilterNode node;
    node.kind = FilterNode::Kind::AnyText;
    node.test.literal = FilterLiteral::make(*text, true, m_vocabulary.zone);
    return node;
}

Result<FilterNode> FilterParser::makeTest(std::string_view name, std::size_t nameAt, std::optional<FilterOperator> op,
                                          std::size_t operatorAt) {
    FilterNode node;
    const bool isName = op || isComparable(name);
    if (!isName) {
        node.kind = FilterNode::Kind::AnyText;
        node.test.literal = FilterLiteral::make(name, false);
        return node;
    }
    auto test = namedTest(name, nameAt);
    if (!test) {
        return std::unexpected(std::move(test.error()));
    }
    node.test = std::move(*test);
    node.test.op = op;
    node.test.name = name;
    if (node.test.column) {
        node.test.name = m_vocabulary.columns[*node.test.column].name;
    }
    node.test.number = m_tests++;
    if (!op) {
        // A blank after a name asks for an operator or for the next test.
        m_slot = m_at < m_text.size() ? FilterSlot{FilterSlot::Kind::Operator, operatorAt, name} : m_slot;
        return node;
    }
    if (asksForOrder(*op) && node.test.column && !isOrdered(m_vocabulary.columns[*node.test.column].kind)) {
        return placed({MessageId::FilterOperator,
                       {std::string(filterOperatorText(*op)), std::string(name), ": = != ~"},
                       std::nullopt,
                       {}},
                      operatorAt, m_at - operatorAt);
    }
    auto literal = readValue(name, node.test);
    if (!literal) {
        return std::unexpected(std::move(literal.error()));
    }
    node.test.literal = std::move(*literal);
    return node;
}

Result<FilterTest> FilterParser::namedTest(std::string_view name, std::size_t nameAt) const {
    FilterTest test;
    test.column = m_vocabulary.columnIndex(name);
    if (test.column) {
        test.isOfNames = m_vocabulary.columns[*test.column].hasNames;
        return test;
    }
    if (isPayloadPath(name) || (m_vocabulary.hasExchangePaths && isScoped(name))) {
        return pathTest(name, nameAt);
    }
    std::vector<std::string> names;
    std::ranges::transform(m_vocabulary.columns, std::back_inserter(names), &FilterColumn::name);
    Error error = unknownFieldError(std::string(name), names);
    if (error.arguments.back().empty() && m_vocabulary.hasMessagePaths) {
        error.arguments.back() = "; the path of a record's field begins with key. or value.";
    }
    return placed(std::move(error), nameAt, name.size());
}

Result<FilterTest> FilterParser::pathTest(std::string_view name, std::size_t nameAt) const {
    FilterTest test;
    auto path = FilterPath::parse(name);
    if (!path) {
        ByteSpan where = path.error().where.value_or(ByteSpan());
        return placed(path.error(), nameAt + where.offset, where.length);
    }
    test.path = std::move(*path);
    Result<PathSchema> place;
    if (test.path.scope == PathScope::Message && m_vocabulary.checkRecordPath) {
        place = m_vocabulary.checkRecordPath(test.path).transform([] { return PathSchema(); });
    } else if (test.path.scope != PathScope::Message && m_vocabulary.registry != nullptr) {
        place = checkPath(scopeSchema(*m_vocabulary.registry, test.path.scope), test.path);
    }
    if (!place) {
        return placed(place.error(), nameAt, name.size());
    }
    test.field = place->field;
    return test;
}

Result<FilterLiteral> FilterParser::readValue(std::string_view name, const FilterTest& test) {
    skipSpaces();
    m_slot = {FilterSlot::Kind::Value, m_at, name};
    const std::size_t valueAt = m_at;
    FilterLiteral literal;
    if (is('"') || is('\'')) {
        auto text = readQuoted();
        if (!text) {
            return std::unexpected(std::move(text.error()));
        }
        literal = FilterLiteral::make(*text, true, m_vocabulary.zone);
    } else {
        const std::string_view rest = m_text.substr(m_at);
        const auto end = std::find_if(rest.begin(), rest.end(), [](char c) { return isFilterSpace(c) || c == ')'; });
        const std::string_view text = beforeConnective(rest.substr(0, static_cast<std::size_t>(end - rest.begin())));
        if (text.empty()) {
            return expectedAt(m_text, m_at, "a value");
        }
        m_at += text.size();
        literal = FilterLiteral::make(text, false, m_vocabulary.zone);
    }
    auto checked = checkedValue(std::move(literal), name, test);
    if (!checked) {
        return placed(checked.error(), valueAt, m_at - valueAt);
    }
    return checked;
}

Result<FilterLiteral> FilterParser::checkedValue(FilterLiteral literal, std::string_view name,
                                                 const FilterTest& test) const {
    const std::string nameColumn = test.column ? m_vocabulary.columns[*test.column].nameColumn : std::string();
    if (!nameColumn.empty() && !mayBeAddress(literal.text, test.op == FilterOperator::Contains)) {
        return failure(MessageId::InvalidValue,
                       {std::string(name), literal.text,
                        fmt::format("an address such as 10.0.0.1:40112. For a name, use {}", nameColumn)});
    }
    // A part of a name, or null, is looked for as it is.
    if (test.op == FilterOperator::Contains || (literal.text == "null" && !literal.isQuoted)) {
        return literal;
    }
    if (test.column) {
        return literalFor(std::move(literal), m_vocabulary.columns[*test.column].kind, name, m_vocabulary.registry);
    }
    if (asksForOrder(*test.op)) {
        const auto kind = literal.time                                    ? FilterKind::Time
                          : literal.unit == FilterLiteral::Unit::Duration ? FilterKind::Duration
                          : literal.unit == FilterLiteral::Unit::Size     ? FilterKind::Size
                                                                          : FilterKind::Integer;
        return literalFor(std::move(literal), kind, name, nullptr);
    }
    if (test.field != nullptr && test.field->meaning != nullptr && test.field->meaning->isErrorCode) {
        return literalFor(std::move(literal), FilterKind::ErrorCode, name, m_vocabulary.registry);
    }
    return literal;
}

Result<std::string> FilterParser::readQuoted() {
    const std::size_t opened = m_at;
    const char quote = m_text[m_at++];
    std::string text;
    while (!isAtEnd() && m_text[m_at] != quote) {
        // A backslash takes the next character as it is.
        m_at += m_text[m_at] == '\\' && m_at + 1 < m_text.size() ? 1 : 0;
        text += m_text[m_at++];
    }
    if (isAtEnd()) {
        return expectedAt(m_text, m_text.size(), fmt::format("{} to close the quote at {}", quote, opened));
    }
    ++m_at;
    return text;
}

}  // namespace brokerscope

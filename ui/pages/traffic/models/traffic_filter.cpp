#include "ui/pages/traffic/models/traffic_filter.h"

#include "ui/models/base/local_zone.h"
#include "ui/pages/traffic/models/filter_texts.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

namespace brokerscope {
namespace {

using namespace std::string_view_literals;

constexpr std::array kNotKept{"connection"sv, "frame"sv};

struct TrafficFilterWords {
    Q_DECLARE_TR_FUNCTIONS(TrafficFilterWords)
};

// Columns of captures by their place in this list's vocabulary; behind them come this list's own.
std::vector<std::size_t> keptColumns(const FilterVocabulary& vocabulary) {
    std::vector<std::size_t> kept;
    for (std::size_t i = 0; i < vocabulary.columns.size(); ++i) {
        if (std::ranges::find(kNotKept, vocabulary.columns[i].name) == kNotKept.end()) {
            kept.push_back(i);
        }
    }
    return kept;
}

const std::vector<std::size_t>& columnsOfCaptures() {
    static const std::vector<std::size_t> kept = keptColumns(exchangeVocabulary(SchemaRegistry::embedded()));
    return kept;
}

class TrafficFields : public FieldSource {
public:
    TrafficFields(const SchemaRegistry& registry, const Exchange& exchange, const std::string& row, std::uint64_t frame,
                  const Limits& limits)
        : m_row(row)
        , m_frame(frame)
        , m_captured{exchange, exchange.client ? *exchange.client : Endpoint(), {}, {}}
        , m_fields(registry, m_captured, {}, limits) {}

    ExchangeFields& exchange() { return m_fields; }
    void visitRecords(const RecordTest& passes, const FieldVisitor& visit) const override {
        m_fields.visitRecords(passes, visit);
    }
    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        const auto& kept = columnsOfCaptures();
        if (column < kept.size()) {
            m_fields.visitColumn(kept[column], visit);
        } else if (column == kept.size()) {
            visit({static_cast<std::int64_t>(m_captured.exchange.connection), {}});
        } else if (column == kept.size() + 1) {
            visit({hasProblem(m_captured.exchange), {}});
        } else if (column == kept.size() + 2) {
            visit({static_cast<std::int64_t>(m_frame), {}});
        } else {
            visit({std::string_view(m_row), {}});
        }
    }
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        m_fields.visitPath(path, visit);
    }

private:
    const std::string& m_row;
    std::uint64_t m_frame;
    CapturedExchange m_captured;
    ExchangeFields m_fields;
};

bool isWords(const FilterNode& node) {
    return node.kind == FilterNode::Kind::AnyText ||
           (node.kind == FilterNode::Kind::And && std::ranges::all_of(node.children, isWords));
}

bool asksForRow(const FilterNode& node, std::size_t rowColumn) {
    return node.kind == FilterNode::Kind::AnyText || node.test.column == rowColumn ||
           std::ranges::any_of(node.children,
                               [rowColumn](const FilterNode& child) { return asksForRow(child, rowColumn); });
}

int wordCount(const FilterNode& node) {
    int count = node.kind == FilterNode::Kind::AnyText ? 1 : 0;
    for (const FilterNode& child : node.children) {
        count += wordCount(child);
    }
    return count;
}

// What the language reads otherwise than letter by letter.
bool hasMarks(const QString& text) {
    return std::ranges::any_of(text, [](QChar c) { return QLatin1String("\"\\*?()").contains(c); });
}

}  // namespace

FilterVocabulary trafficVocabulary(const SchemaRegistry& registry) {
    const FilterVocabulary captures = exchangeVocabulary(registry);
    FilterVocabulary vocabulary = captures;
    vocabulary.zone = localZone();
    vocabulary.columns.clear();
    for (const std::size_t column : columnsOfCaptures()) {
        vocabulary.columns.push_back(captures.columns[column]);
    }
    vocabulary.columns.push_back(
        {"connection", FilterKind::Integer, TrafficFilterWords::tr("connection number").toStdString()});
    vocabulary.columns.push_back({"warning", FilterKind::Flag,
                                  TrafficFilterWords::tr("has an error, a diagnostic or no response").toStdString()});
    vocabulary.columns.push_back(
        {"frame", FilterKind::Integer, TrafficFilterWords::tr("the number that findings cite").toStdString()});
    vocabulary.columns.push_back(
        {"row", FilterKind::Text, TrafficFilterWords::tr("any text in the row").toStdString()});
    return vocabulary;
}

Result<TrafficFilter> TrafficFilter::parse(const SchemaRegistry& registry, const QString& text) {
    const FilterVocabulary vocabulary = trafficVocabulary(registry);
    auto parsed = Filter::parse(text.toStdString(), vocabulary);
    if (!parsed) {
        return std::unexpected<Error>(parsed.error());
    }
    TrafficFilter filter;
    if (parsed->isEmpty()) {
        return filter;
    }
    if (isWords(*parsed->root()) && !hasMarks(text)) {
        filter.words = FilterTexts::wordsOf(text);
        return filter;
    }
    filter.looksAtRow = asksForRow(*parsed->root(), vocabulary.columns.size() - 1);
    filter.filter = std::make_shared<const Filter>(std::move(*parsed));
    return filter;
}

bool TrafficFilter::matches(const SchemaRegistry& registry, const Exchange& exchange, const std::string& row,
                            std::uint64_t frame) const {
    return filter == nullptr || filter->matches(TrafficFields(registry, exchange, row, frame, {}));
}

TrafficFilter::Verdict TrafficFilter::judge(const SchemaRegistry& registry, const Exchange& exchange,
                                            const std::string& row, std::uint64_t frame, const Limits& limits,
                                            const std::optional<CancelToken>& cancel, SearchTally& tally) const {
    TrafficFields fields(registry, exchange, row, frame, limits);
    if (cancel) {
        fields.exchange().setCancelToken(*cancel);
    }
    const bool isMatch = filter == nullptr || tally.test(*filter, fields, RowPosition::ofFrame(frame));
    return {isMatch, fields.exchange().recordHit()};
}

QString withWordsInRecords(const SchemaRegistry& registry, const QString& text) {
    const FilterVocabulary vocabulary = trafficVocabulary(registry);
    const auto wordsIn = [&vocabulary](const QString& filter) {
        const auto parsed = Filter::parse(filter.toStdString(), vocabulary);
        return parsed && !parsed->isEmpty() ? wordCount(*parsed->root()) : -1;
    };
    // The parser knows whether a token is a word, or a keyword, a name or a value.
    static const QRegularExpression kToken(QStringLiteral(R"((?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^\s()])+)"));
    const QString prefix = QStringLiteral("text~");
    QString result = text;
    int words = wordsIn(text);
    for (auto tokens = kToken.globalMatch(text); words > 0 && tokens.hasNext();) {
        const QRegularExpressionMatch token = tokens.next();
        const qsizetype at = token.capturedStart() + result.size() - text.size();
        const QString changed = result.left(at) + prefix + result.mid(at);
        if (wordsIn(token.captured()) == 1 && !token.captured().startsWith(u'-') && wordsIn(changed) == words - 1) {
            result = changed;
            --words;
        }
    }
    return result == text ? QString() : result;
}

}  // namespace brokerscope

#include "ui/pages/topics/topic_row_delegate.h"

#include "ui/pages/topics/models/topic_rows_model.h"
#include "ui/pages/topics/ruler/fate_colour.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/tables/exact_values.h"

#include <QApplication>
#include <QPainter>

namespace brokerscope {
namespace {

QColor rowColour(const Palette& palette, const QModelIndex& index) {
    if (index.column() == TopicRowsModel::TransactionColumn) {
        const QColor colour =
            fateColour(palette, static_cast<TransactionState>(index.data(TopicRowsModel::StateRole).toInt()));
        if (colour.isValid()) {
            return colour;
        }
    }
    if (index.data(TopicRowsModel::FaultyRole).toBool()) {
        return palette.error;
    }
    if (index.column() == TopicRowsModel::InfoColumn) {
        if (index.data(TopicRowsModel::BackwardRole).toBool()) {
            return palette.warning;
        }
        return index.data(TopicRowsModel::ExpandedRole).isValid() ? palette.muted : palette.text;
    }
    const bool isSecondRank =
        index.column() == TopicRowsModel::TypeColumn || index.data(TopicRowsModel::ControlRole).toBool() ||
        (index.column() == TopicRowsModel::SaysColumn && index.data(TopicRowsModel::TombstoneRole).toBool());
    return isSecondRank ? palette.muted : palette.text;
}

// `side`: "key" or "value".
void addMatchPatterns(const FilterNode& node, const std::string& side, QStringList& patterns) {
    for (const FilterNode& child : node.kind == FilterNode::Kind::Not ? std::span<const FilterNode>() : node.children) {
        addMatchPatterns(child, side, patterns);
    }
    const FilterTest& test = node.test;
    const QString literal = QRegularExpression::escape(
        QString::fromStdString(test.literal.text).section(u'*', 0, 0, QString::SectionSkipEmpty));
    const bool isPositive = test.op == FilterOperator::Equal || test.op == FilterOperator::Contains;
    const std::string column = test.column ? topicRowVocabulary().columns.at(*test.column).name : "";
    if (node.kind == FilterNode::Kind::AnyText || (isPositive && (column == side || column == "text"))) {
        patterns.append(literal);
    } else if (const auto& steps = test.path.steps; !steps.empty() && steps.front().name == side) {
        const QString name = QString::fromStdString(steps[steps.size() - (steps.back().isElement ? 2 : 1)].name);
        patterns.append(QStringLiteral(R"("%1":\s*(\[[^\]]*\]|"[^"]*"|[^,}]*))").arg(name));
    }
}

}  // namespace

void TopicRowDelegate::highlight(const Filter& filter) {
    m_matches.clear();
    for (const int column : {TopicRowsModel::AboutColumn, TopicRowsModel::SaysColumn}) {
        QStringList patterns;
        if (filter.root() != nullptr) {
            addMatchPatterns(*filter.root(), column == TopicRowsModel::AboutColumn ? "key" : "value", patterns);
        }
        if (!patterns.isEmpty()) {
            m_matches[column] = QRegularExpression(patterns.join(u'|'), QRegularExpression::CaseInsensitiveOption);
        }
    }
}

void TopicRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    constexpr int kMarkAlpha = 70;
    LineDelegate::paint(painter, option, index);
    if (!m_matches.contains(index.column())) {
        return;
    }
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QStyle& style = *QApplication::style();
    const int left = style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).left() +
                     style.pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
    QColor mark = Palette::of(option.palette).warning;
    mark.setAlpha(kMarkAlpha);
    for (const QRegularExpressionMatch& match : m_matches.at(index.column()).globalMatch(cell.text)) {
        const QRect box(left + cell.fontMetrics.horizontalAdvance(cell.text.left(match.capturedStart())),
                        cell.rect.top() + 2, cell.fontMetrics.horizontalAdvance(match.captured()),
                        cell.rect.height() - 4);
        painter->fillRect(box & cell.rect, mark);
    }
}

void TopicRowDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    const QColor colour = rowColour(Palette::of(option->palette), index);
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
    if (index.data(TopicRowsModel::TombstoneRole).toBool() && index.column() == TopicRowsModel::AboutColumn) {
        option->font.setStrikeOut(true);
    }
    if (index.column() == TopicRowsModel::InfoColumn && index.data(TopicRowsModel::InRunRole).toBool()) {
        option->text.prepend(QStringLiteral("\u2003\u2002"));
    }
    if (!option->rect.isValid()) {
        return;  // it is being measured
    }
    const int width = option->rect.width() - Metrics::CellRoom;
    if (index.column() == TopicRowsModel::GroupColumn) {
        option->text = m_groups.elided(option->text, option->fontMetrics, width);
    } else if (index.column() == TopicRowsModel::InfoColumn) {
        option->text = elidedAroundOffsets(option->text, option->fontMetrics, width);
    } else if (index.column() == TopicRowsModel::AboutColumn && !m_matches.contains(index.column())) {
        // Keys differ at both ends. Highlights are measured from the start.
        option->textElideMode = Qt::ElideMiddle;
    }
}

}  // namespace brokerscope

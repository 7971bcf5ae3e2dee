#include "ui/widgets/problem_list.h"

#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QPainter>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kPlaceRole = Qt::UserRole + 1;
constexpr int kProblemLinkRole = Qt::UserRole + 2;
constexpr int kRoomBesideSentence = 48;  // sign, margins and scroll bar
constexpr int kBorders = 2;

int problemLinkWidth(const QFontMetrics& metrics, const QString& link) {
    return link.isEmpty() ? 0 : metrics.horizontalAdvance(link) + (2 * Metrics::Margin);
}

class ProblemLinkDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QString link = index.data(kProblemLinkRole).toString();
        QStyleOptionViewItem sentence = option;
        sentence.rect.adjust(0, 0, -problemLinkWidth(option.fontMetrics, link), 0);
        QStyledItemDelegate::paint(painter, sentence, index);
        painter->save();
        painter->setPen(Palette::of(option.palette).accent);
        painter->drawText(option.rect.adjusted(0, 0, -Metrics::Margin, 0), Qt::AlignRight | Qt::AlignVCenter, link);
        painter->restore();
    }
};

}  // namespace

ProblemList::ProblemList(QWidget* parent) : QListView(parent), m_items(new QStandardItemModel(this)) {
    setModel(m_items);
    setItemDelegate(new ProblemLinkDelegate(this));
    setFrameShape(QFrame::NoFrame);
    setEditTriggers(NoEditTriggers);
    setWordWrap(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    const auto follow = [this](const QModelIndex& index) {
        if (const QVariant place = index.data(kPlaceRole); place.isValid()) {
            Q_EMIT placeWanted(place);
        }
    };
    connect(this, &QAbstractItemView::clicked, this, follow);
    connect(this, &QAbstractItemView::activated, this, follow);
}

void ProblemList::setProblems(const QList<Problem>& problems) {
    m_items->clear();
    for (const Problem& problem : problems) {
        auto* item =
            new QStandardItem(icon(statusIconName(problem.kind), statusIconRole(problem.kind)), problem.sentence);
        item->setData(problem.place, kPlaceRole);
        item->setData(problem.link, kProblemLinkRole);
        item->setToolTip(problem.sentence);
        m_items->appendRow(item);
    }
    fitRows();
}

QVariant ProblemList::placeOf(const QModelIndex& row) {
    return row.data(kPlaceRole);
}

void ProblemList::fitRows() {
    const int room = width() - kRoomBesideSentence;
    for (int row = 0; row < m_items->rowCount(); ++row) {
        QStandardItem* item = m_items->item(row);
        const int linkWidth = problemLinkWidth(fontMetrics(), item->data(kProblemLinkRole).toString());
        const bool isLong = room > 0 && fontMetrics().horizontalAdvance(item->text()) + linkWidth > room;
        item->setSizeHint({0, rowHeight() + (isLong ? fontMetrics().lineSpacing() : 0)});
    }
    Q_EMIT heightsChanged();
}

int ProblemList::heightFor(int problems) const {
    int height = kBorders;
    for (int row = 0; row < std::min(problems, m_items->rowCount()); ++row) {
        height += m_items->item(row)->sizeHint().height();
    }
    return height;
}

void ProblemList::resizeEvent(QResizeEvent* event) {
    QListView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) {
        fitRows();
    }
}

}  // namespace brokerscope

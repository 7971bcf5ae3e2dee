#include "ui/widgets/problem_list.h"

#include "ui/style/icons.h"
#include "ui/style/metrics.h"

#include <QStandardItemModel>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kPlaceRole = Qt::UserRole + 1;
constexpr int kRoomBesideSentence = 48;  // sign, margins and scroll bar
constexpr int kBorders = 2;

}  // namespace

ProblemList::ProblemList(QWidget* parent) : QListView(parent), m_items(new QStandardItemModel(this)) {
    setModel(m_items);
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
        const bool isLong = room > 0 && fontMetrics().horizontalAdvance(item->text()) > room;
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

#include "ui/widgets/tables/minor_rows.h"

#include "ui/style/icons.h"

namespace brokerscope {

MinorRows::MinorRows(QTreeView& view, int role)
    : QObject(&view), m_view(view), m_role(role), m_showAll(tr("Show all rows")) {
    m_showAll.setCheckable(true);
    m_showAll.setIcon(icon(QStringLiteral("unfold")));
    m_showAll.setIconVisibleInMenu(false);
    m_showAll.setToolTip(tr("Show all rows: every level, empty tagged fields, and fields that this version lacks"));
    connect(&m_showAll, &QAction::toggled, this, &MinorRows::update);
    connect(&view, &QTreeView::expanded, this, &MinorRows::updateBelow);
    connect(view.model(), &QAbstractItemModel::modelReset, this, &MinorRows::update);
    connect(view.model(), &QAbstractItemModel::rowsInserted, this, &MinorRows::update, Qt::QueuedConnection);
    connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& current) {
        for (QModelIndex row = current; row.isValid(); row = row.parent()) {
            if (m_view.isRowHidden(row.row(), row.parent())) {
                m_view.setRowHidden(row.row(), row.parent(), false);
            }
        }
    });
}

void MinorRows::update() {
    updateBelow({});
}

void MinorRows::updateBelow(const QModelIndex& parent) {
    constexpr int kMaxRows = 1000;  // only arrays have more, and their elements are never minor
    QModelIndex current = m_view.currentIndex();
    while (current.isValid() && current.parent() != parent) {
        current = current.parent();
    }
    for (int row = 0; row < std::min(m_view.model()->rowCount(parent), kMaxRows); ++row) {
        const QModelIndex index = m_view.model()->index(row, 0, parent);
        const bool isHidden = !m_showAll.isChecked() && row != current.row() &&
                              (index.data(m_role).toBool() || (m_isAlsoMinor && m_isAlsoMinor(index)));
        if (isHidden != m_view.isRowHidden(row, parent)) {
            m_view.setRowHidden(row, parent, isHidden);
        }
        if (!isHidden && m_view.isExpanded(index)) {
            updateBelow(index);
        }
    }
}

}  // namespace brokerscope

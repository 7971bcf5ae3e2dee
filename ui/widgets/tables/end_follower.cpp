#include "ui/widgets/tables/end_follower.h"

#include <QScrollBar>
#include <QTableView>

#include <utility>

namespace brokerscope {

EndFollower::EndFollower(QTableView& table) : QObject(&table), m_table(table) {
    // A table that is made lower has not been scrolled away from its end.
    QScrollBar* const scroll = table.verticalScrollBar();
    connect(scroll, &QScrollBar::rangeChanged, this, [this, scroll](int /*least*/, int most) {
        if (std::exchange(m_end, most) == scroll->value() && m_isEnabled && m_wasAtEnd) {
            scroll->setValue(most);
        }
    });
    connect(table.model(), &QAbstractItemModel::modelAboutToBeReset, this, [this] { m_wasAtEnd = m_isHeld = false; });
    connect(&table, &QTableView::pressed, this, [this] { m_isHeld = true; });
    connect(scroll, &QScrollBar::valueChanged, this, [this] { m_isHeld = false; });
    // Where the view stands is known only before the rows come.
    connect(table.model(), &QAbstractItemModel::rowsAboutToBeInserted, this, [this] {
        const QScrollBar* bar = m_table.verticalScrollBar();
        m_wasAtEnd = bar->value() == bar->maximum() && !m_isHeld;
    });
    connect(table.model(), &QAbstractItemModel::rowsInserted, this, [this] {
        if (m_isEnabled && m_wasAtEnd) {
            m_table.scrollToBottom();
        }
    });
}

}  // namespace brokerscope

#include "ui/pages/topics/tab_row.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QPainter>

namespace brokerscope {

TabRow::TabRow(const QStringList& titles, const QString& accessibleName, QWidget* parent)
    : QWidget(parent), m_tabs(new QTabBar(this)), m_row(new QHBoxLayout(this)) {
    for (const QString& title : titles) {
        m_tabs->addTab(title);
    }
    m_tabs->setAccessibleName(accessibleName);
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(false);
    m_row->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    m_row->addWidget(m_tabs, 0, Qt::AlignBottom);
    m_row->addStretch(1);
    followFont(*this, [this] { setFixedHeight(controlHeight() + Metrics::Spacing); });
}

void TabRow::paintEvent(QPaintEvent* /*event*/) {
    QPainter(this).fillRect(0, height() - 1, width(), 1, Palette::of(palette()).border);
}

}  // namespace brokerscope

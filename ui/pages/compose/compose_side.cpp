#include "ui/pages/compose/compose_side.h"

#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"

#include <QHBoxLayout>
#include <QStackedWidget>

namespace brokerscope {

ComposeSide::ComposeSide(const QList<List>& lists, QWidget* parent)
    : QWidget(parent), m_choice(new SegmentedControl({}, this)), m_lists(new QStackedWidget(this)) {
    QStringList names;
    for (const List& list : lists) {
        names.append(list.name);
        m_lists->addWidget(list.widget);
    }
    m_choice->setItems(names);
    m_choice->setAccessibleName(tr("Request lists"));
    connect(m_choice, &SegmentedControl::currentIndexChanged, m_lists, &QStackedWidget::setCurrentIndex);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, Metrics::Spacing, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    auto* choice = new QHBoxLayout;
    choice->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    choice->addWidget(m_choice);
    choice->addStretch(1);
    layout->addLayout(choice);
    layout->addWidget(m_lists, 1);
}

void ComposeSide::showList(QWidget& list) {
    m_choice->setCurrentIndex(m_lists->indexOf(&list));
}

QSize ComposeSide::sizeHint() const {
    constexpr int kListWidth = 250;  // the same for every list, so that the panes beside it stay
    return {std::max(kListWidth, m_lists->widget(0)->sizeHint().width()), QWidget::sizeHint().height()};
}

}  // namespace brokerscope

#include "ui/widgets/form_heading.h"

#include "ui/style/metrics.h"

#include <QFormLayout>
#include <QLabel>

namespace brokerscope {

void addFormHeading(QFormLayout& form, const QString& title) {
    auto* heading = new QLabel(title, form.parentWidget());
    QFont font;
    font.setBold(true);
    heading->setFont(font);
    heading->setContentsMargins(0, form.rowCount() > 0 ? Metrics::Margin : 0, 0, 0);
    form.addRow(heading);
}

}  // namespace brokerscope

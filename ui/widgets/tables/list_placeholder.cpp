#include "ui/widgets/tables/list_placeholder.h"

#include <QAbstractItemView>
#include <QEvent>

namespace brokerscope {

ListPlaceholder::ListPlaceholder(QAbstractItemView& view, const QString& sentence, int fixedRows)
    : QLabel(sentence, view.viewport()), m_view(view), m_fixedRows(fixedRows) {
    setAlignment(Qt::AlignCenter);
    setWordWrap(true);
    setTextFormat(Qt::PlainText);
    setForegroundRole(QPalette::PlaceholderText);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    view.viewport()->installEventFilter(this);
    const QAbstractItemModel& model = *view.model();
    connect(&model, &QAbstractItemModel::rowsInserted, this, &ListPlaceholder::follow);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, &ListPlaceholder::follow);
    connect(&model, &QAbstractItemModel::modelReset, this, &ListPlaceholder::follow);
    follow();
}

bool ListPlaceholder::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) {
        follow();
    }
    return QLabel::eventFilter(watched, event);
}

void ListPlaceholder::follow() {
    setGeometry(m_view.viewport()->rect());
    setVisible(m_view.model()->rowCount() <= m_fixedRows);
}

}  // namespace brokerscope

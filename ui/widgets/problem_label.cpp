#include "ui/widgets/problem_label.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QEvent>
#include <QPainter>

namespace brokerscope {

ProblemLabel::ProblemLabel(QWidget& field) : QLabel(&field), m_field(field) {
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setMargin(Metrics::Spacing);
    hide();
    field.installEventFilter(this);
    connect(&field, &QObject::destroyed, this, &QObject::deleteLater);
}

void ProblemLabel::setProblem(const QString& problem) {
    setText(problem);
    place();
}

// A field is painted again when its ancestors move it, but gets no Move event.
bool ProblemLabel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Hide) {
        hide();
    } else if ((event->type() == QEvent::Paint || event->type() == QEvent::Show) && !text().isEmpty()) {
        QMetaObject::invokeMethod(
            &m_field, [this] { place(); }, Qt::QueuedConnection);
    }
    return QLabel::eventFilter(watched, event);
}

void ProblemLabel::place() {
    if (text().isEmpty() || !m_field.isVisible() || m_field.isWindow()) {
        hide();
        return;
    }
    QWidget* const top = m_field.window();
    if (parentWidget() != top) {
        setParent(top);
    }
    constexpr int kMaxLetters = 110;
    const int room = std::min(top->width(), kMaxLetters * fontMetrics().averageCharWidth());
    const int wanted = std::min(room, fontMetrics().horizontalAdvance(text()) + (3 * margin()));
    const QPoint below = m_field.mapTo(top, QPoint(0, m_field.height() + 1));
    setGeometry(std::min(below.x(), top->width() - wanted), below.y(), wanted, heightForWidth(wanted));
    if (isHidden()) {
        raise();
        show();
    }
}

void ProblemLabel::paintEvent(QPaintEvent* event) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Palette::of(palette()).error);
    painter.setBrush(palette().base());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), Metrics::SmallRadius, Metrics::SmallRadius);
    painter.end();
    QLabel::paintEvent(event);
}

}  // namespace brokerscope

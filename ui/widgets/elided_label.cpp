#include "ui/widgets/elided_label.h"

#include "ui/style/fonts.h"
#include "ui/style/palette.h"
#include "ui/widgets/fitted_text.h"

#include <QEvent>
#include <QFontMetrics>
#include <QPainter>

namespace brokerscope {

ElidedLabel::ElidedLabel(const QString& text, Rank rank, QWidget* parent) : QWidget(parent), m_rank(rank) {
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    setText(text);
}

void ElidedLabel::setText(const QString& text) {
    m_text = text;
    m_heights.clear();
    setAccessibleName(text);
    updateToolTip();
    updateGeometry();
    update();
}

QFont ElidedLabel::rankFont() const {
    return m_rank == Rank::Heading ? headingFont() : font();
}

void ElidedLabel::setMostLines(int lines) {
    m_mostLines = lines;
    m_heights.clear();
    QSizePolicy policy = sizePolicy();
    policy.setHeightForWidth(lines > 1);
    setSizePolicy(policy);
    updateGeometry();
    update();
}

FittedText ElidedLabel::fitted() const {
    if (m_mostLines == 1 && m_rank != Rank::Heading) {
        return FittedText::in(size(), m_text, font());
    }
    return {m_text, rankFont(), wrappedLines(m_text, rankFont(), width(), m_mostLines)};
}

QStringList ElidedLabel::shownLines() const {
    return fitted().lines;
}

int ElidedLabel::heightForWidth(int width) const {
    int& height = m_heights[width];
    if (height == 0) {
        const auto lines = static_cast<int>(wrappedLines(m_text, rankFont(), width, m_mostLines).size());
        height = lines * QFontMetrics(rankFont()).height() + 2;
    }
    return height;
}

bool ElidedLabel::isElided() const {
    return fitted().isCut();
}

void ElidedLabel::updateToolTip() {
    setToolTip(isElided() ? m_text : QString());
}

QSize ElidedLabel::sizeHint() const {
    const QFontMetrics metrics(rankFont());
    return {metrics.horizontalAdvance(m_text) + 1, metrics.height() + 2};
}

QSize ElidedLabel::minimumSizeHint() const {
    return {QFontMetrics(rankFont()).horizontalAdvance(u'\x2026') * 2, sizeHint().height()};
}

void ElidedLabel::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    const Palette& palette = Palette::of(this->palette());
    painter.setPen(!isEnabled() ? palette.disabled : m_rank == Rank::Muted ? palette.muted : palette.text);
    fitted().paint(painter, rect());
}

void ElidedLabel::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) {
        m_heights.clear();
    }
    QWidget::changeEvent(event);
}

void ElidedLabel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    updateToolTip();
}

}  // namespace brokerscope

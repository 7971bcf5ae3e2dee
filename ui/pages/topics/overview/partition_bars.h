#pragma once

#include <QWidget>

#include <cstdint>
#include <optional>
#include <vector>

namespace brokerscope {

// The size of each partition as a bar on a logarithmic scale. A click or the arrow keys select one, and a second click
// or Escape none. GUI thread.
class PartitionBars : public QWidget {
    Q_OBJECT

public:
    enum class Unit : std::uint8_t { Bytes, Offsets };
    struct Bar {
        std::int32_t partition = 0;
        std::int64_t size = -1;    // -1: not known
        std::int64_t blocked = 0;  // of that, behind an open transaction
        QString details = {};
    };

    explicit PartitionBars(QWidget* parent);

    void setBars(std::vector<Bar> bars, Unit unit);
    const std::vector<Bar>& bars() const { return m_bars; }
    Unit unit() const { return m_unit; }
    void select(std::optional<std::int32_t> partition);
    std::optional<std::int32_t> selected() const { return m_selected; }
    QRectF columnOf(std::size_t bar) const;  // the area in which a click selects it

    QSize sizeHint() const override;

Q_SIGNALS:
    void selectionChanged();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QRectF plot() const;
    qreal topOf(double size) const;
    const Bar* barAt(const QPointF& position) const;
    QString sizeText(std::int64_t size) const;
    QString describe(const Bar& bar) const;
    void paintScale(QPainter& painter) const;
    void paintBar(QPainter& painter, std::size_t index) const;

    std::vector<Bar> m_bars;
    Unit m_unit = Unit::Bytes;
    std::optional<std::int32_t> m_selected;
    int m_lowExponent = 0;  // the powers of ten at the ends of the scale
    int m_highExponent = 1;
};

}  // namespace brokerscope

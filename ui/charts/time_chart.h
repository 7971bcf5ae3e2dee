#pragma once

#include <QWidget>
#include <optional>

class QCPItemRect;
class QCustomPlot;

namespace brokerscope {

// Series over equal periods, as stacked bars or as lines, in which a range of time can be selected: by dragging, or
// with the arrow keys and Shift. Times are ms since 1970. GUI thread.
class TimeChart : public QWidget {
    Q_OBJECT
public:
    using Range = std::optional<std::pair<qint64, qint64>>;  // without its end
    struct Series {
        int tint = 0;
        QList<double> values = {};
    };  // a NaN is a gap in a line
    struct Data {
        qint64 fromMs = 0;
        qint64 stepMs = 1;
        QList<Series> series = {};
        QList<double> errors = {};  // one per period; a period with any is marked
        bool isStacked = true;
        std::function<QString(double)> valueText = {};
    };

    explicit TimeChart(QWidget* parent = nullptr);
    void setData(Data periods);
    const Data& periods() const { return m_data; }
    void setRange(Range range);

Q_SIGNALS:
    void rangeSelected(brokerscope::TimeChart::Range range);

protected:
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void plot();
    double addSeries(const QList<double>& middles);
    void setTicks(double maxValue);
    qint64 periodAt(qint64 timeMs) const;  // its start
    qint64 timeAt(const QMouseEvent& event) const;
    void selectTo(qint64 timeMs);

    QCustomPlot* m_plot;
    QCPItemRect* m_selection;
    Data m_data;
    Range m_range;
    qint64 m_anchorMs = 0;
    qint64 m_cursorMs = 0;
    bool m_hasDragged = false;
};

}  // namespace brokerscope

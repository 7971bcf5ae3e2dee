#pragma once

#include <QList>
#include <QStringList>
#include <QWidget>

class QCPBars;
class QCustomPlot;

namespace brokerscope {

// How many there are in each of some bins that follow each other, as bars of one width. GUI thread.
class HistogramChart : public QWidget {
    Q_OBJECT

public:
    // `counted` stands at the axis of the counts and is the accessible name.
    explicit HistogramChart(const QString& counted, QWidget* parent = nullptr);

    // `edges`: where each bin begins, and where the last one ends. Of many only some are written.
    void setBins(const QList<double>& counts, const QStringList& edges);
    double total() const;  // of all bars

protected:
    void changeEvent(QEvent* event) override;

private:
    void updateLook();

    QCustomPlot* m_plot;
    QCPBars* m_bars;
};

}  // namespace brokerscope

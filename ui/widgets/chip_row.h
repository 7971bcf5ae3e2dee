#pragma once

#include <QStringList>
#include <QWidget>

namespace brokerscope {

// A few short facts beside a title, each on a chip. The last that has room is elided; the tooltip has all.
// GUI thread.
class ChipRow : public QWidget {
    Q_OBJECT

public:
    explicit ChipRow(QWidget* parent = nullptr) : QWidget(parent) {}

    void setChips(const QStringList& chips);  // the most important first
    const QStringList& chips() const { return m_chips; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList m_chips;
};

}  // namespace brokerscope

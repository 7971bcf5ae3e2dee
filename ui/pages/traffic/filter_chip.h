#pragma once

#include <QAbstractButton>

namespace brokerscope {

// A small rounded button for one value of a filter. Its text is plain. GUI thread.
class FilterChip : public QAbstractButton {
    Q_OBJECT

public:
    explicit FilterChip(QWidget* parent);

    void setLabel(const QString& label, bool hasErrors);
    const QString& label() const { return m_label; }
    static int widthFor(const QString& label);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void nextCheckState() override {}  // its owner decides

private:
    QString m_label;
    bool m_hasErrors = false;
};

}  // namespace brokerscope

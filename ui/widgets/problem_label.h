#pragma once

#include <QLabel>

namespace brokerscope {

// The whole text of a field's problem, laid over whatever is below the field, so that it needs no room in a bar. It
// belongs to the field's window while it is shown, and is deleted with the field. The mouse goes through. GUI thread.
class ProblemLabel : public QLabel {
    Q_OBJECT

public:
    explicit ProblemLabel(QWidget& field);

    void setProblem(const QString& problem);  // empty: none

    bool eventFilter(QObject* watched, QEvent* event) override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void place();

    QWidget& m_field;
};

}  // namespace brokerscope

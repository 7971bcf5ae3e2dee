#pragma once

#include "ui/widgets/status_kind.h"

#include <QWidget>

class QToolButton;

namespace brokerscope {

// The steps of a conversation, one after the other. The earliest ones that have no room are in a menu. It is hidden
// while it has none. GUI thread.
class StepRow : public QWidget {
    Q_OBJECT

public:
    struct Step {
        QString name;
        StatusKind outcome = StatusKind::Neutral;  // Neutral: it has no response
    };

    explicit StepRow(QWidget* parent);

    void setSteps(const QList<Step>& steps, qsizetype current);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void selected(qsizetype position);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();

    QToolButton* m_more;
    QList<QToolButton*> m_buttons;
    qsizetype m_current = 0;
};

}  // namespace brokerscope

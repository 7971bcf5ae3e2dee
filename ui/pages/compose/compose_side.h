#pragma once

#include <QList>
#include <QWidget>

class QStackedWidget;

namespace brokerscope {

class SegmentedControl;

// The left side of the Compose page: several lists of requests, one of them shown. GUI thread.
class ComposeSide : public QWidget {
    Q_OBJECT

public:
    struct List {
        QString name;
        QWidget* widget;
    };
    // Takes the widgets over.
    explicit ComposeSide(const QList<List>& lists, QWidget* parent = nullptr);

    void showList(QWidget& list);
    QSize sizeHint() const override;  // as the first list wishes it

private:
    SegmentedControl* m_choice = nullptr;
    QStackedWidget* m_lists = nullptr;
};

}  // namespace brokerscope

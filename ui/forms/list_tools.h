#pragma once

#include "ui/widgets/row_keys.h"

#include <QList>
#include <QWidget>

#include <functional>

class QAbstractItemView;

namespace brokerscope {

// Buttons above a list, and the same by key in the list: add, duplicate, move, remove. GUI thread.
class ListTools : public QWidget {
    Q_OBJECT

public:
    struct Tool {
        QString iconName;
        QString name;
        RowCommand command;
        std::function<void()> run;
    };

    ListTools(QAbstractItemView& view, const QList<Tool>& tools, QWidget* parent = nullptr);
};

}  // namespace brokerscope

#pragma once

#include "tests/bench/turn_meter.h"

#include <QSet>
#include <QStringList>

#include <functional>

class QAbstractItemView;
class QAbstractScrollArea;
class QLineEdit;
class QWidget;

namespace brokerscope::bench {

// Uses widgets as a user would, and prints the longest turn of the event loop after each action. GUI thread.
class WidgetWalk {
public:
    void beginScene(const QString& name);
    void finish();  // prints a line for each scene
    // Waits until `isDone` holds, and then until the program is idle.
    void act(const QString& name, const std::function<void()>& action, const std::function<bool()>& isDone = {});
    // Selects, sorts and scrolls in each visible view, types into each filter, and does the same behind every tab.
    void explore(QWidget& root);
    static void pressKey(QWidget& widget, int key, const QString& text = {});

private:
    struct Worst {
        double ms = 0;
        QString name;
    };
    struct Scene {
        QString name;
        int actions = 0;
        Worst turn;
        Worst frame;  // the highest median among its trees
    };

    void exploreVisible(QWidget& root, QSet<const QWidget*>& visited);
    void exploreTabs(QWidget& root, const QStringList& names, int current, const std::function<void(int)>& select,
                     QSet<const QWidget*>& visited);
    void useRows(QAbstractItemView& view);
    void scroll(QAbstractScrollArea& view);
    void typeFilter(QLineEdit& filter);

    TurnMeter m_meter;
    QList<Scene> m_scenes;
};

}  // namespace brokerscope::bench

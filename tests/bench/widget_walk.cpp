#include "tests/bench/widget_walk.h"

#include "ui/widgets/search_field.h"
#include "ui/widgets/segmented_control.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>
#include <QTabBar>
#include <QTableView>
#include <QTimer>
#include <QTreeView>

#include <algorithm>
#include <ctime>
#include <fmt/format.h>

namespace brokerscope::bench {
namespace {

constexpr std::chrono::milliseconds kWalkSlice{150};
constexpr std::clock_t kIdleTicksOfSlice = CLOCKS_PER_SEC / 100;
constexpr int kIdleSlices = 2;
constexpr std::chrono::minutes kWalkTimeout{5};
constexpr std::chrono::seconds kIdleTimeout{10};  // a watch of many groups is never idle
constexpr int kScrolledFrames = 21;

// Whether all threads were idle meanwhile.
bool runSlice() {
    const std::clock_t before = std::clock();
    QEventLoop loop;
    QTimer::singleShot(kWalkSlice, &loop, &QEventLoop::quit);
    loop.exec();
    return std::clock() - before < kIdleTicksOfSlice;
}

QString nameOfWidget(const QWidget& widget) {
    return widget.accessibleName().isEmpty() ? QString::fromLatin1(widget.metaObject()->className())
                                             : widget.accessibleName();
}

}  // namespace

void WidgetWalk::beginScene(const QString& name) {
    m_scenes.append({.name = name, .turn = {}, .frame = {}});
    fmt::print("{}\n", name.toStdString());
}

void WidgetWalk::finish() {
    fmt::print("\nThe longest turn of each scene, and the median frame of its slowest tree:\n");
    for (const Scene& scene : m_scenes) {
        fmt::print("{:36} {:3} actions {:6.0f} ms {:48} {:5.1f} ms {}\n", scene.name.toStdString(), scene.actions,
                   scene.turn.ms, scene.turn.name.toStdString(), scene.frame.ms, scene.frame.name.toStdString());
    }
}

void WidgetWalk::act(const QString& name, const std::function<void()>& action, const std::function<bool()>& isDone) {
    m_meter.takeLongestMs();
    action();
    for (const QDeadlineTimer timeout(kWalkTimeout); isDone && !isDone(); runSlice()) {
        if (timeout.hasExpired()) {
            qFatal("The walk timed out at: %s", qPrintable(name));
        }
    }
    const QDeadlineTimer timeout(kIdleTimeout);
    for (int idle = 0; idle < kIdleSlices && !timeout.hasExpired();) {
        idle = runSlice() ? idle + 1 : 0;
    }
    const double longest = m_meter.takeLongestMs();
    fmt::print("  {:7.1f} ms  {}\n", longest, name.toStdString());
    Scene& scene = m_scenes.back();
    ++scene.actions;
    if (longest > scene.turn.ms) {
        scene.turn = {longest, name};
    }
}

void WidgetWalk::pressKey(QWidget& widget, int key, const QString& text) {
    QKeyEvent press(QEvent::KeyPress, key, {}, text);
    QApplication::sendEvent(&widget, &press);
}

void WidgetWalk::explore(QWidget& root) {
    QSet<const QWidget*> visited;
    exploreVisible(root, visited);
}

// An action may create, delete, show and hide widgets, so each is looked up anew.
void WidgetWalk::exploreVisible(QWidget& root, QSet<const QWidget*>& visited) {
    const auto next = [&]<typename Widget>(Widget*& found) {
        const QList<Widget*> all = root.findChildren<Widget*>();
        const auto first = std::ranges::find_if(
            all, [&](const Widget* one) { return one->isVisible() && one->isEnabled() && !visited.contains(one); });
        found = first != all.end() ? *first : nullptr;
        visited.insert(found);
        return found != nullptr;
    };
    for (SearchField* filter = nullptr; next(filter);) {
        typeFilter(*filter);
    }
    for (QAbstractScrollArea* area = nullptr; next(area);) {
        scroll(*area);
        if (auto* view = qobject_cast<QAbstractItemView*>(area); view != nullptr && !view->inherits("QHeaderView")) {
            useRows(*view);
        }
    }
    for (SegmentedControl* tabs = nullptr; next(tabs);) {
        exploreTabs(
            root, QStringList(tabs->items()), tabs->currentIndex(), [tabs](int tab) { tabs->setCurrentIndex(tab); },
            visited);
    }
    for (QTabBar* tabs = nullptr; next(tabs);) {
        QStringList names;
        for (int tab = 0; tab < tabs->count(); ++tab) {
            names.append(tabs->tabText(tab));
        }
        exploreTabs(
            root, names, tabs->currentIndex(), [tabs](int tab) { tabs->setCurrentIndex(tab); }, visited);
    }
}

void WidgetWalk::exploreTabs(QWidget& root, const QStringList& names, int current,
                             const std::function<void(int)>& select, QSet<const QWidget*>& visited) {
    for (int tab = 0; tab < names.size(); ++tab) {
        if (tab != current) {
            act(QStringLiteral("show ") + names[tab], [&] { select(tab); });
            exploreVisible(root, visited);
        }
    }
    if (current >= 0 && names.size() > 1) {
        act(QStringLiteral("return to ") + names[current], [&] { select(current); });
    }
}

void WidgetWalk::useRows(QAbstractItemView& view) {
    if (view.model() == nullptr || view.model()->rowCount() == 0) {
        return;
    }
    const QString name = nameOfWidget(view);
    if (auto* table = qobject_cast<QTableView*>(&view); table != nullptr && table->isSortingEnabled()) {
        act(name + QStringLiteral(": sort"), [table] { table->sortByColumn(1, Qt::DescendingOrder); });
    }
    view.setFocus();
    act(name + QStringLiteral(": last row"), [&] {
        view.setCurrentIndex(view.model()->index(view.model()->rowCount() - 1, 0));
        pressKey(view, Qt::Key_End);
    });
    act(name + QStringLiteral(": page up"), [&] { pressKey(view, Qt::Key_PageUp); });
}

// Each frame jumps, as when the scroll bar is dragged, so that all of its rows are new.
void WidgetWalk::scroll(QAbstractScrollArea& view) {
    QScrollBar& bar = *view.verticalScrollBar();
    if (bar.maximum() == 0) {
        return;
    }
    std::vector<double> frames;
    const QString name = nameOfWidget(view);
    act(name + QStringLiteral(": scroll"), [&] {
        for (int frame = 1; frame <= kScrolledFrames; ++frame) {
            const double before = threadMillis();
            bar.setValue(static_cast<int>(std::int64_t{bar.maximum()} * (frame % kScrolledFrames) / kScrolledFrames));
            QApplication::processEvents();
            QApplication::processEvents();
            frames.push_back(threadMillis() - before);
        }
    });
    std::ranges::sort(frames);
    const double median = frames[frames.size() / 2];
    fmt::print("              a frame: median {:.1f} ms, at worst {:.1f}\n", median, frames.back());
    if (qobject_cast<QTreeView*>(&view) != nullptr && median > m_scenes.back().frame.ms) {
        m_scenes.back().frame = {median, name};
    }
}

void WidgetWalk::typeFilter(QLineEdit& filter) {
    const QString name = nameOfWidget(filter);
    act(name + QStringLiteral(": type"), [&] { pressKey(filter, Qt::Key_E, QStringLiteral("e")); });
    act(name + QStringLiteral(": type more"), [&] { pressKey(filter, Qt::Key_R, QStringLiteral("r")); });
    act(name + QStringLiteral(": clear"), [&] { filter.clear(); });
}

}  // namespace brokerscope::bench

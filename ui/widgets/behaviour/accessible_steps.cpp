#include "ui/widgets/behaviour/accessible_steps.h"

#include <QAbstractItemView>
#include <QAccessibleWidget>
#include <QFocusEvent>
#include <QOperatingSystemVersion>
#include <QWidget>

namespace brokerscope {
namespace {

constexpr const char* kStepProperty = "spokenStep";

class StepAccessible : public QAccessibleInterface {
public:
    StepAccessible(QAccessibleInterface& view, QString text) : m_view(view), m_text(std::move(text)) {}

    bool isValid() const override { return m_view.isValid(); }
    QObject* object() const override { return nullptr; }
    QWindow* window() const override { return m_view.window(); }
    QAccessibleInterface* parent() const override { return &m_view; }
    QAccessibleInterface* child(int /*index*/) const override { return nullptr; }
    QAccessibleInterface* childAt(int /*x*/, int /*y*/) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface* /*child*/) const override { return -1; }
    QString text(QAccessible::Text kind) const override { return kind == QAccessible::Name ? m_text : QString(); }
    void setText(QAccessible::Text /*kind*/, const QString& /*text*/) override {}
    QRect rect() const override { return m_view.rect(); }
    QAccessible::Role role() const override { return QAccessible::ListItem; }
    QAccessible::State state() const override { return m_view.state(); }

private:
    QAccessibleInterface& m_view;
    QString m_text;
};

// Each step is a new item, since a screen reader speaks when the focus moves to another object.
class SteppedViewAccessible : public QAccessibleWidget {
public:
    explicit SteppedViewAccessible(QWidget* view) : QAccessibleWidget(view, QAccessible::List) {}
    ~SteppedViewAccessible() override { dropStep(); }

    int childCount() const override { return stepText().isEmpty() ? 0 : 1; }
    QAccessibleInterface* child(int index) const override {
        if (index != 0 || childCount() == 0) {
            return nullptr;
        }
        if (m_step == 0 || QAccessible::accessibleInterface(m_step)->text(QAccessible::Name) != stepText()) {
            dropStep();
            QAccessibleInterface* const self = QAccessible::queryAccessibleInterface(object());
            m_step = QAccessible::registerAccessibleInterface(new StepAccessible(*self, stepText()));
        }
        return QAccessible::accessibleInterface(m_step);
    }
    int indexOfChild(const QAccessibleInterface* step) const override {
        return step != nullptr && step->parent() == this ? 0 : -1;
    }
    QAccessibleInterface* focusChild() const override { return state().focused ? child(0) : nullptr; }

private:
    QString stepText() const { return isValid() ? widget()->property(kStepProperty).toString() : QString(); }
    void dropStep() const {
        if (m_step != 0) {
            QAccessible::deleteAccessibleInterface(std::exchange(m_step, 0));
        }
    }

    mutable QAccessible::Id m_step = 0;
};

// Qt asks for each class of the object in turn, from the most derived one.
QAccessibleInterface* accessibleView(const QString& className, QObject* object) {
    auto* widget = qobject_cast<QWidget*>(object);
    if (widget != nullptr && widget->property(kStepProperty).isValid()) {
        return new SteppedViewAccessible(widget);
    }
    static const QHash<QString, QAccessible::Role> s_roles{
        {QStringLiteral("QFrame"), QAccessible::Grouping},
        {QStringLiteral("QStackedWidget"), QAccessible::Client},  // else each is spoken as "layered pane"
        {QStringLiteral("brokerscope::MessageBar"), QAccessible::Notification}};
    if (widget != nullptr && !widget->isWindow() && s_roles.contains(className)) {
        return new QAccessibleWidget(widget, s_roles.value(className));
    }
    return nullptr;
}

// In Qt 6.4 an item view claims the accessible focus whenever its current item changes, also if it only follows the
// view that has the keyboard. That one then stays silent.
void dropClaimsOfOtherViews(QAccessibleEvent* event) {
    const auto* view = qobject_cast<const QAbstractItemView*>(event->object());
    const bool isClaim = event->type() == QAccessible::Focus || event->type() == QAccessible::SelectionAdd;
    if (isClaim && view != nullptr && !view->hasFocus() && view->window()->windowType() != Qt::Popup) {
        return;
    }
    // Qt has applied this one to its cache already, and would do so again.
    if (event->type() != QAccessible::TableModelChanged) {
        const QAccessible::UpdateHandler own = QAccessible::installUpdateHandler(nullptr);
        QAccessible::updateAccessibility(event);
        QAccessible::installUpdateHandler(own);
    }
}

// Later, so that it comes after the focus event of the view itself.
void focusStepLater(QWidget& view) {
    const auto focusStep = [&view] {
        if (QAccessibleInterface* step = QAccessible::queryAccessibleInterface(&view)->focusChild()) {
            QAccessibleEvent event(step, QAccessible::Focus);
            QAccessible::updateAccessibility(&event);
        }
    };
    if (QAccessible::isActive()) {
        QMetaObject::invokeMethod(&view, focusStep, Qt::QueuedConnection);
    }
}

class StepFocusFilter : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::FocusIn) {
            focusStepLater(*static_cast<QWidget*>(watched));
        }
        return false;
    }
};

}  // namespace

void installAccessibleViews() {
    QAccessible::installFactory(accessibleView);
    // Only macOS needs the events about a table's model.
    if (QOperatingSystemVersion::currentType() != QOperatingSystemVersion::MacOS) {
        QAccessible::installUpdateHandler(dropClaimsOfOtherViews);
    }
}

void enableSpokenSteps(QWidget& view) {
    installAccessibleViews();
    view.setProperty(kStepProperty, QString());
    view.installEventFilter(new StepFocusFilter(&view));
}

void speakStep(QWidget& view, const QString& text) {
    if (view.property(kStepProperty).toString() != text) {
        view.setProperty(kStepProperty, text);
        focusStepLater(view);
    }
}

}  // namespace brokerscope

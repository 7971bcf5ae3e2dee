#include "ui/workspace/actions.h"

#include "ui/style/icons.h"
#include "ui/widgets/behaviour/default_keys.h"
#include "ui/widgets/tables/row_keys.h"
#include "ui/workspace/action_specs.h"

#include <QActionGroup>
#include <QMenu>
#include <QMenuBar>

#include <algorithm>

namespace brokerscope {

namespace {

// Windows redoes with Ctrl+Y, which is offered beside the default unless the user has given it to something else.
void addSystemRedoKeys(QAction& redo, const ChangedShortcuts& changed) {
    const QKeySequence system(QKeySequence::Redo);
    const auto isSystem = [&system](const QString& text) { return QKeySequence(text) == system; };
    if (!redo.shortcut().isEmpty() && redo.shortcut() != system && std::ranges::none_of(changed, isSystem) &&
        redo.shortcut() == QKeySequence(redo.objectName())) {
        redo.setShortcuts({redo.shortcut(), system});
    }
}

// On macOS these move to the application menu. Qt would guess the roles from the labels.
QAction::MenuRole menuRoleOf(ActionId id) {
    return id == ActionId::Quit           ? QAction::QuitRole
           : id == ActionId::EditSettings ? QAction::PreferencesRole
           : id == ActionId::ShowAbout    ? QAction::AboutRole
                                          : QAction::NoRole;
}

}  // namespace

Actions::Actions(QWidget& window) : QObject(&window), m_menuBar(new QMenuBar(&window)), m_rowKeys(new RowKeys(window)) {
    auto* themes = new QActionGroup(this);
    for (const ActionSpec& spec : actionSpecs()) {
        auto* action = new QAction(tr(spec.label), this);
        action->setShortcut(defaultKeys(spec.shortcut));
        action->setCheckable((spec.flags & ActionSpec::kCheckable) != 0);
        action->setMenuRole(menuRoleOf(spec.id));
        action->setObjectName(QLatin1String(spec.shortcut));  // for addShortcutToTip()
        if (*spec.icon != '\0') {
            action->setIcon(icon(QLatin1String(spec.icon)));
        }
        if (spec.id >= ActionId::ThemeSystem && spec.id <= ActionId::ThemeHighContrastDark) {
            themes->addAction(action);
        }
        if ((spec.flags & ActionSpec::kNewSection) != 0) {
            menuFor(m_menus.contains(spec.menu) ? *spec.menu : *spec.menu->parent).addSeparator();
        }
        if ((spec.flags & ActionSpec::kUnlisted) == 0) {
            menuFor(*spec.menu).addAction(action);
        }
        window.addAction(action);
        m_actions.emplace(spec.id, action);
    }
}

QMenu& Actions::menuFor(const MenuSpec& spec) {
    QMenu*& menu = m_menus[&spec];
    if (menu == nullptr) {
        menu =
            spec.parent != nullptr ? menuFor(*spec.parent).addMenu(tr(spec.title)) : m_menuBar->addMenu(tr(spec.title));
    }
    return *menu;
}

QMenu& Actions::menuOf(ActionId id) const {
    return *m_menus.at(std::ranges::find(actionSpecs(), id, &ActionSpec::id)->menu);
}

QString Actions::keys(ActionId id) const {
    return action(id)->shortcut().toString(QKeySequence::NativeText);
}

QString Actions::withKeys(ActionId id, const QString& text) const {
    return keys(id).isEmpty() ? text : tr("%1 (%2)").arg(text, keys(id));
}

void Actions::on(ActionId id, const QObject* context, std::function<void()> handler) {
    connect(action(id), &QAction::triggered, context, [handler = std::move(handler)] { handler(); });
}

std::vector<Shortcut> Actions::shortcuts() const {
    std::vector<Shortcut> all;
    for (const ActionSpec& spec : actionSpecs()) {
        all.push_back({QString::fromUtf8(spec.settingsId), tr(spec.menu->title).remove(u'&'), tr(spec.label),
                       defaultKeys(spec.shortcut), action(spec.id)->shortcut()});
    }
    for (const RowKeys::Spec& spec : RowKeys::specs()) {
        all.push_back({QString::fromUtf8(spec.settingsId), tr("Rows"), RowKeys::tr(spec.name), defaultKeys(spec.usual),
                       RowKeys::of(spec.command, *this)});
    }
    return all;
}

void Actions::setShortcuts(const ChangedShortcuts& changed) {
    const auto keysOf = [&changed](const char* settingsId, const char* usual) {
        const auto stored = changed.constFind(QString::fromUtf8(settingsId));
        return stored != changed.cend() ? QKeySequence::fromString(*stored) : defaultKeys(usual);
    };
    // A stored shortcut may have become another action's default since; Qt would then trigger neither.
    const auto isTaken = [&changed](const QKeySequence& keys) {
        return std::ranges::any_of(changed, [&keys](const QString& text) { return QKeySequence(text) == keys; });
    };
    for (const ActionSpec& spec : actionSpecs()) {
        const QKeySequence keys = keysOf(spec.settingsId, spec.shortcut);
        const bool yields = !changed.contains(QString::fromUtf8(spec.settingsId)) && isTaken(keys);
        action(spec.id)->setShortcut(yields ? QKeySequence() : keys);
    }
    addSystemRedoKeys(*action(ActionId::RedoChange), changed);
    for (const RowKeys::Spec& spec : RowKeys::specs()) {
        m_rowKeys->set(spec.command, keysOf(spec.settingsId, spec.usual));
    }
}

}  // namespace brokerscope

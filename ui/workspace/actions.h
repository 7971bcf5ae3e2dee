#pragma once

#include "ui/style/theme.h"
#include "ui/workspace/action_id.h"
#include "ui/workspace/window_settings.h"

#include <QAction>
#include <QObject>

#include <array>
#include <functional>
#include <map>
#include <utility>
#include <vector>

class QMenu;
class QMenuBar;
class QWidget;

namespace brokerscope {

class RowKeys;
struct MenuSpec;

// What chooses each theme.
inline constexpr std::array kThemeActions{
    std::pair{Theme::System, ActionId::ThemeSystem}, std::pair{Theme::Light, ActionId::ThemeLight},
    std::pair{Theme::Dark, ActionId::ThemeDark}, std::pair{Theme::HighContrastLight, ActionId::ThemeHighContrastLight},
    std::pair{Theme::HighContrastDark, ActionId::ThemeHighContrastDark}};

// In the order of NotifiedGroups.
inline constexpr std::array kNotificationActions{ActionId::NotifyOfStarredGroups, ActionId::NotifyOfAllGroups,
                                                 ActionId::NotifyOfNoGroups};
inline ActionId notificationAction(NotifiedGroups groups) {
    return kNotificationActions.at(static_cast<std::size_t>(groups));
}

// The keys of one action.
struct Shortcut {
    QString id;  // in the settings
    QString menu;
    QString name;
    QKeySequence usual;
    QKeySequence keys;
};

// Every action of the window: its label, icon, shortcut and place in the menu bar are in actionSpecs(); what it does is
// given by the window as a typed handler. The actions belong to this object and work in the whole of `window`.
class Actions : public QObject {
    Q_OBJECT

public:
    explicit Actions(QWidget& window);

    QAction* action(ActionId id) const { return m_actions.at(id); }
    QString keys(ActionId id) const;                           // "Ctrl+O", as the system writes it
    QString withKeys(ActionId id, const QString& text) const;  // "Connect (Ctrl+O)"
    // Calls `handler` whenever the action is triggered, as long as `context` lives.
    void on(ActionId id, const QObject* context, std::function<void()> handler);
    QMenuBar& menuBar() const { return *m_menuBar; }     // a child of the window, for its layout
    QMenu& menuOf(ActionId id) const;                    // the menu or submenu that has the action
    std::vector<Shortcut> shortcuts() const;             // in the order of the menu, then those of rows
    void setShortcuts(const ChangedShortcuts& changed);  // all others have their usual ones

private:
    QMenu& menuFor(const MenuSpec& spec);  // created at first use

    std::map<ActionId, QAction*> m_actions;
    std::map<const MenuSpec*, QMenu*> m_menus;
    QMenuBar* m_menuBar;
    RowKeys* m_rowKeys;
};

}  // namespace brokerscope

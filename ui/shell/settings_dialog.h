#pragma once

#include "ui/workspace/actions.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QSpinBox;
class QTabWidget;

namespace brokerscope {

class LimitsPanel;
class ShortcutsPanel;

// Appearance, shortcuts and limits. The caller applies settings() when the dialog is accepted. GUI thread.
class SettingsDialog : public QDialog {
    Q_OBJECT

public:
    enum class Tab : std::uint8_t { Appearance, Shortcuts, Limits };

    SettingsDialog(WindowSettings settings, const Actions& actions, QWidget* parent = nullptr);

    void showTab(Tab tab);
    WindowSettings settings() const;  // those that were passed in, with the edits

private:
    QWidget* makeAppearance(const Actions& actions);
    void showAppearance(const WindowSettings& settings);
    void restoreDefaults();  // of the current tab

    WindowSettings m_settings;
    QTabWidget* m_tabs;
    QComboBox* m_theme;
    QSpinBox* m_fontSize;
    QComboBox* m_rowLength;
    QCheckBox* m_decimalOffsets;
    ShortcutsPanel* m_shortcuts;
    LimitsPanel* m_limits;
};

}  // namespace brokerscope

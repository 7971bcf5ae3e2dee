#pragma once

#include "ui/pages/traffic/models/colour_rule.h"

#include <QDialog>

#include <vector>

class QComboBox;
class QGridLayout;

namespace brokerscope {

class FilterField;
class MessageBar;

// The colour rules of Traffic, a line each and an empty one for the next. It is accepted only when all can be read; a
// line that is emptied goes. GUI thread. The registry must outlive it.
class ColourRulesDialog : public QDialog {
    Q_OBJECT

public:
    ColourRulesDialog(const SchemaRegistry& registry, const std::vector<ColourRule>& rules, QWidget* parent = nullptr);

    void accept() override;

Q_SIGNALS:
    void rulesChosen(const std::vector<brokerscope::ColourRule>& rules);

private:
    void addLine(const QString& text, int tint);

    const SchemaRegistry& m_registry;
    std::vector<std::pair<FilterField*, QComboBox*>> m_lines;
    QGridLayout* m_grid;
    MessageBar* m_messages;
};

}  // namespace brokerscope

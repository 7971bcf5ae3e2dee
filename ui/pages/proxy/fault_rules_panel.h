#pragma once

#include "core/proxy/fault_rule.h"

#include <QStandardItemModel>
#include <QWidget>

class QTableView;

namespace brokerscope {

class MessageBar;

// The proxy's fault rules: a row each, edited in place, and off until it is checked. Borrows the registry. GUI thread.
class FaultRulesPanel : public QWidget {
    Q_OBJECT

public:
    FaultRulesPanel(const SchemaRegistry& registry, QWidget* parent);

    // Presets are added for this client, or this member of a group; both empty: for all.
    void setTarget(const QString& clientId, const QString& memberId);
    void addPreset(const FaultPreset& preset);
    void addRule(const QString& text);
    void editNewRule(const QString& text);
    void loadFile(const QString& path);

    QStringList texts() const;  // of all rows
    const std::vector<FaultRule>& enabledRules() const { return m_enabled; }
    void showHits(const std::vector<std::uint64_t>& hits);  // of enabledRules()
    QStandardItemModel& model() { return m_model; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void rulesChanged();

private:
    QLayout* makeButtons();
    void readRules();
    void saveAs();

    const SchemaRegistry& m_registry;
    QStandardItemModel m_model;
    QTableView* m_table;
    MessageBar* m_messages;
    std::vector<FaultRule> m_enabled;
    QString m_clientId;
    QString m_memberId;
};

}  // namespace brokerscope

#pragma once

#include "core/proxy/fault_rule.h"
#include "ui/pages/traffic/proxy/proxy_clients.h"
#include "ui/pages/traffic/proxy/rule_file.h"

#include <QStandardItemModel>
#include <QWidget>

class QComboBox;
class QTableView;

namespace brokerscope {

class MessageBar;

// The proxy's fault rules: a row each, edited in place, and off until it is checked. Borrows the registry. GUI thread.
class FaultRulesPanel : public QWidget {
    Q_OBJECT

public:
    FaultRulesPanel(const SchemaRegistry& registry, QWidget* parent);

    // Adds the rules that are stored there, unchecked, and stores each later change. Empty: nothing is stored.
    void open(const QString& dataFolder);
    // Presets are added for all clients, or for the client or group member that is selected among these.
    void setClients(const ProxyClients& clients);
    void selectClient(const QString& clientId);  // all, if it is not among them
    QComboBox& target() const { return *m_target; }
    void addPreset(const FaultPreset& preset);
    void addRule(const QString& text);
    // Before all others. An equal rule is replaced too, and so counts from 0.
    void enableFirst(const QString& text, const QString& replaced);
    void editNewRule(const QString& text);
    void loadFile(const QString& path);

    QStringList texts() const;  // of all rows
    const std::vector<FaultRule>& enabledRules() const { return m_enabled; }
    void showHits(const std::vector<std::uint64_t>& hits, const std::vector<bool>& usedUp);  // of enabledRules()
    QStandardItemModel& model() { return m_model; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void rulesChanged();

private:
    QLayout* makeButtons();
    void insertRule(int row, const QString& text);
    void readRules();
    void storeRules();
    void saveAs();

    const SchemaRegistry& m_registry;
    QStandardItemModel m_model;
    QTableView* m_table;
    MessageBar* m_messages;
    std::vector<FaultRule> m_enabled;
    QComboBox* m_target;
    RuleFile m_file;
};

}  // namespace brokerscope

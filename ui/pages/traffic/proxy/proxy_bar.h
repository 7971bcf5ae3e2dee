#pragma once

#include "core/proxy/proxy.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/proxy/proxy_clients.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace brokerscope {

class FaultRulesPanel;
class MessageBar;
class PausedRequestBar;
class ProxyForm;
class Workbench;

// Runs a proxy to the workbench's cluster: one line with its state, address, rules and paused requests. The exchanges
// go to the workbench's store. The workbench must outlive it. GUI thread.
class ProxyBar : public QWidget {
    Q_OBJECT

public:
    ProxyBar(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    void setConnected(bool isConnected);
    void setReadOnly(bool readOnly);
    void start();
    void stop();
    bool isRunning() const { return m_proxy != nullptr; }
    const ProxyStatus& status() const { return m_status; }
    std::size_t activeRuleCount() const;  // that are checked and not used up
    void focusToggle();                   // Start or Stop
    void showRules(bool isShown = true);

    // The addresses.
    QByteArray state() const;
    void restoreState(const QByteArray& state);

    // The messages, the options and the rules. It is a child of the bar's parent, which places it below the bar.
    QWidget& details() const { return *m_details; }
    ProxyForm& form() const { return *m_form; }
    FaultRulesPanel& rules() const { return *m_rules; }
    MessageBar& messages() const { return *m_messages; }
    // In no layout: the window shows it above the other pages, since a paused request is edited in Compose.
    PausedRequestBar& pausedBar() const { return *m_pausedBar; }

Q_SIGNALS:
    void started();
    void runStarted(std::int64_t startMs);
    void exchangesAppended();
    void statusChanged();
    void connectWanted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QPushButton* addLink(const QString& text);
    void makeDetails();
    void poll();
    void showNotices(const ProxyStatus& before);
    bool isWaitingRule(const std::string& text) const;
    void showState();
    void showDetails();
    QString portsText() const;

    Workbench& m_workbench;
    ReadingContext m_context;
    std::unique_ptr<Proxy> m_proxy;
    ProxyStatus m_status;
    std::string m_unappliedRule;  // that the message is about; empty: there is none, or it is about something else
    QByteArray m_restoredState;
    ProxyClients m_clients;
    ExchangeId m_observed = ExchangeId::None;
    bool m_isConnected = false;
    QTimer m_timer;
    QLabel* m_address;
    QPushButton* m_copy = nullptr;
    QPushButton* m_paused = nullptr;
    QPushButton* m_optionsLink = nullptr;
    QPushButton* m_rulesLink = nullptr;
    QPushButton* m_toggle = nullptr;
    QWidget* m_details;
    MessageBar* m_messages;
    ProxyForm* m_form;
    FaultRulesPanel* m_rules;
    PausedRequestBar* m_pausedBar;
};

}  // namespace brokerscope

#pragma once

#include "core/proxy/proxy.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/proxy/proxy_clients.h"

#include <QTimer>
#include <QWidget>

class QPushButton;
class QTableView;

namespace brokerscope {

class ElidedLabel;
class FaultRulesPanel;
class MessageBar;
class ProxyForm;
class TextTable;
class Workbench;

// Runs a proxy to the workbench's cluster, and shows its ports, its clients and the fault rules. The exchanges go to
// the workbench's store. The workbench must outlive it. GUI thread.
class ProxyPage : public QWidget {
    Q_OBJECT

public:
    ProxyPage(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    void setConnected(bool isConnected);
    void setReadOnly(bool readOnly);
    void start();
    void stop();
    bool isRunning() const { return m_proxy != nullptr; }
    const ProxyStatus& status() const { return m_status; }
    // Gives the frame that Compose holds, for a paused request that was edited there.
    void setEditedFrameSource(std::function<ByteBuffer()> source) { m_editedFrame = std::move(source); }

    // The addresses and the rules; restored rules are off.
    QByteArray state() const;
    void restoreState(const QByteArray& state);

    struct Client {
        QString clientId;
        QString group;
        QString memberId;
        QString name;  // as on the timeline
    };
    Client selectedClient() const;  // empty texts: none

    ProxyForm& form() const { return *m_form; }
    FaultRulesPanel& rules() const { return *m_rules; }
    QTableView& clientTable() const { return *m_clientTable; }
    MessageBar& messages() const { return *m_messages; }
    // Not in the page's layout: the window shows it above every page, since a paused request is edited in Compose.
    MessageBar& pausedBar() const { return *m_pausedBar; }

Q_SIGNALS:
    void started();
    void exchangesAppended();
    void connectWanted();
    void trafficWanted();
    void composeWanted(const std::shared_ptr<const brokerscope::Exchange>& exchange);

private:
    QLayout* makeStatusRow();
    void poll();
    void showState();
    void showClients();
    void showPaused();
    void chooseTarget();

    Workbench& m_workbench;
    ReadingContext m_context;
    std::unique_ptr<Proxy> m_proxy;
    ProxyStatus m_status;
    ProxyClients m_clients;
    std::vector<Client> m_rows;
    ExchangeId m_observed = ExchangeId::None;
    std::optional<std::pair<ConnectionId, std::int64_t>> m_shownPaused;  // its connection and time
    std::function<ByteBuffer()> m_editedFrame;
    bool m_isConnected = false;
    QTimer m_timer;
    ProxyForm* m_form;
    QPushButton* m_toggle;
    ElidedLabel* m_address;
    ElidedLabel* m_counts;
    QPushButton* m_copy;
    MessageBar* m_messages;
    MessageBar* m_pausedBar;
    TextTable* m_portModel;
    TextTable* m_clientModel;
    QTableView* m_clientTable;
    FaultRulesPanel* m_rules;
};

}  // namespace brokerscope

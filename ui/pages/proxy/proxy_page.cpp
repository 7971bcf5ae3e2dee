#include "ui/pages/proxy/proxy_page.h"

#include "core/exchange/frame_facts.h"
#include "core/exchange/local_clock.h"
#include "core/groups/timeline/member_names.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/proxy/fault_rules_panel.h"
#include "ui/pages/proxy/proxy_form.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/text_table.h"

#include <QApplication>
#include <QClipboard>
#include <QGridLayout>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kProxyPollInterval{200};

}  // namespace

ProxyPage::ProxyPage(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_clients(context.registry())
    , m_form(new ProxyForm(this))
    , m_toggle(new QPushButton(this))
    , m_address(new ElidedLabel({}, ElidedLabel::Rank::Heading, this))
    , m_counts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_copy(new QPushButton(icon(QStringLiteral("copy")), tr("Copy"), this))
    , m_messages(new MessageBar(this))
    , m_pausedBar(new MessageBar(this))
    , m_portModel(new TextTable(
          {{"proxy-address", tr("Proxy address")}, {"broker", tr("Broker")}, {"broker-address", tr("Broker address")}},
          0, 0, this))
    , m_clientModel(new TextTable({{"client-id", tr("Client ID")},
                                   {"host", tr("Host")},
                                   {"software", tr("Software")},
                                   {"group", tr("Group")},
                                   {"member", tr("Member")},
                                   {"state", tr("State")}},
                                  0, 0, this))
    , m_clientTable(m_clientModel->makeView("clients", tr("Clients"), this))
    , m_rules(new FaultRulesPanel(context.registry(), this)) {
    QTableView* ports = m_portModel->makeView("ports", tr("Ports"), this);
    new ListPlaceholder(*ports, tr("A port opens for each broker that clients learn of."));
    new ListPlaceholder(*m_clientTable, tr("Clients appear here once they connect."));
    auto* top = new QHBoxLayout;
    top->addWidget(m_form, 1);
    top->addWidget(m_toggle);
    auto* panels = new QGridLayout;
    panels->addWidget(new TitledPanel(tr("Clients"), m_clientTable, this), 0, 0);
    panels->addWidget(new TitledPanel(tr("Ports"), ports, this), 0, 1);
    panels->addWidget(new TitledPanel(tr("Fault rules"), m_rules, this), 1, 0, 1, 2);
    panels->setColumnStretch(0, 2);
    panels->setColumnStretch(1, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addLayout(top);
    layout->addLayout(makeStatusRow());
    layout->addWidget(m_messages);
    layout->addLayout(panels, 1);

    m_pausedBar->hideCloseButton();
    connect(m_toggle, &QPushButton::clicked, this, [this] { isRunning() ? stop() : start(); });
    connect(m_clientTable->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ProxyPage::chooseTarget);
    connect(m_rules, &FaultRulesPanel::rulesChanged, this, [this] {
        if (isRunning()) {
            m_proxy->setRules(m_rules->enabledRules());
        }
    });
    m_timer.setInterval(kProxyPollInterval);
    m_timer.callOnTimeout(this, &ProxyPage::poll);
    showState();
}

QLayout* ProxyPage::makeStatusRow() {
    auto* traffic = new QPushButton(icon(QStringLiteral("traffic")), tr("Show traffic"), this);
    connect(traffic, &QPushButton::clicked, this, &ProxyPage::trafficWanted);
    m_copy->setToolTip(tr("Copy the proxy's address"));
    connect(m_copy, &QPushButton::clicked, this,
            [this] { QApplication::clipboard()->setText(QString::fromStdString(m_status.bootstrap.toString())); });
    auto* row = new QHBoxLayout;
    row->setSpacing(Metrics::Margin);
    row->addWidget(m_address);
    row->addWidget(m_copy);
    row->addWidget(m_counts, 1);
    row->addWidget(traffic);
    return row;
}

void ProxyPage::setConnected(bool isConnected) {
    m_isConnected = isConnected;
    showState();
}

void ProxyPage::setReadOnly(bool readOnly) {
    if (isRunning()) {
        m_proxy->setReadOnly(readOnly);
    }
}

void ProxyPage::start() {
    if (!m_isConnected) {
        Q_EMIT connectWanted();
        return;
    }
    m_messages->clear();
    auto proxy = m_form->settings(m_workbench.settings()).and_then([this](ProxySettings settings) {
        settings.opensPortsAtStart = true;
        return Proxy::start(std::move(settings), m_workbench.exchanges(), m_rules->enabledRules());
    });
    if (!proxy) {
        if (proxy.error().id != MessageId::Cancelled) {
            m_messages->showMessage(StatusKind::Error, QString::fromStdString(proxy.error().text()));
        }
        return;
    }
    m_proxy = std::move(*proxy);
    m_observed = ExchangeId{m_workbench.exchanges()->status().appended};
    m_timer.start();
    poll();
    Q_EMIT started();
}

void ProxyPage::stop() {
    if (!isRunning()) {
        return;
    }
    m_timer.stop();
    m_proxy.reset();
    m_messages->clear();
    m_status = {};
    m_clients.expire(INT64_MAX);
    showState();
    Q_EMIT exchangesAppended();
}

void ProxyPage::poll() {
    const std::size_t noticed = m_status.notices.size();
    const std::string outage = m_status.outage;
    m_status = m_proxy->status();
    if (m_status.notices.size() > noticed) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(m_status.notices.back()));
    } else if (!m_status.outage.empty() && m_status.outage != outage) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(m_status.outage));
        m_messages->markAsEffect();
    } else if (m_status.outage.empty() && !outage.empty() && m_messages->cause().toStdString() == outage) {
        m_messages->clear();
    }
    const auto exchanges = m_workbench.exchanges()->since(m_observed);
    for (const auto& exchange : exchanges) {
        m_clients.observe(*exchange, m_context.limits());
    }
    m_clients.expire(localTimeMs());
    m_rules->showHits(m_status.ruleHits);
    showState();
    if (!exchanges.empty()) {
        m_observed = exchanges.back()->id;
        Q_EMIT exchangesAppended();
    }
}

void ProxyPage::showState() {
    m_form->setEnabled(!isRunning());
    m_toggle->setText(isRunning() ? tr("Stop proxy") : m_isConnected ? tr("Start proxy") : tr("Connect…"));
    m_toggle->setIcon(icon(QLatin1String(isRunning() ? "stop" : m_isConnected ? "play" : "connect")));
    m_copy->setVisible(isRunning());
    m_address->setText(isRunning() ? QString::fromStdString("bootstrap.servers=" + m_status.bootstrap.toString())
                                   : tr("Proxy stopped"));
    QStringList counts{countText(m_status.openConnectionIds.size(), tr("connection"), tr("connections")),
                       countText(m_status.exchanges, tr("exchange"), tr("exchanges"))};
    if (m_status.skipped > 0) {
        counts.append(tr("%1 forwarded but not shown").arg(grouped(static_cast<std::int64_t>(m_status.skipped))));
    }
    m_counts->setText(isRunning() ? counts.join(QStringLiteral(" · "))
                      : m_isConnected
                          ? tr("Start it and point a client at it, to see the client's traffic and inject faults.")
                          : tr("Connect to the cluster that the proxy should forward to."));
    std::vector<QStringList> rows;
    for (const ProxyPort& port : m_status.ports) {
        rows.push_back({QString::fromStdString(port.advertised.toString()), QString::number(port.brokerId),
                        QString::fromStdString(port.broker.toString())});
    }
    m_portModel->setTexts(rows);
    showClients();
    showPaused();
}

// The selection stays with its client, not with its row.
void ProxyPage::showClients() {
    const auto identity = [this](int row) {
        const Client client = row >= 0 && row < std::ssize(m_rows) ? m_rows[static_cast<std::size_t>(row)] : Client();
        return std::pair(client.clientId, client.memberId);
    };
    const int selectedRow = m_clientTable->selectionModel()->selectedRows().value(0).row();
    const auto selected = identity(selectedRow);
    const std::set<ProxyClients::Key> connected = m_clients.usersOf(m_status.openConnectionIds);
    std::vector<QStringList> rows;
    m_rows.clear();
    std::map<std::string, int> users;
    for (const auto& [key, client] : m_clients.clients()) {
        ++users[key.clientId];
    }
    for (const auto& [key, client] : m_clients.clients()) {
        const std::string name =
            key.memberId.empty() || users[key.clientId] == 1 ? key.clientId : shortMemberId(key.memberId, key.clientId);
        m_rows.push_back({QString::fromStdString(key.clientId), QString::fromStdString(client.group),
                          QString::fromStdString(key.memberId), QString::fromStdString(name)});
        QStringList& row = rows.emplace_back();
        for (const std::string& text :
             {key.clientId, key.host, client.software, client.group, key.memberId.empty() ? std::string() : name}) {
            row.append(QString::fromStdString(text));
        }
        row.append(connected.contains(key) ? tr("Connected") : tr("Disconnected"));
    }
    m_clientModel->setTexts(rows);
    if (selectedRow >= 0 && identity(selectedRow) != selected) {
        m_clientTable->clearSelection();
        for (int row = 0; row < m_clientModel->rowCount(); ++row) {
            if (identity(row).first == selected.first && !m_clientTable->selectionModel()->hasSelection() &&
                (identity(row) == selected || selected.second.isEmpty())) {
                m_clientTable->selectRow(row);
            }
        }
    }
}

ProxyPage::Client ProxyPage::selectedClient() const {
    const auto row = static_cast<std::size_t>(m_clientTable->selectionModel()->selectedRows().value(0).row());
    return row < m_rows.size() ? m_rows[row] : Client();
}

void ProxyPage::chooseTarget() {
    m_rules->setTarget(selectedClient().clientId, selectedClient().memberId);
}

void ProxyPage::showPaused() {
    const Exchange* first = m_status.paused.empty() ? nullptr : &m_status.paused.front();
    const auto key = first != nullptr ? std::optional(std::pair(first->connection, first->times.sentNs)) : std::nullopt;
    if (std::exchange(m_shownPaused, key) == key) {
        return;
    }
    m_pausedBar->clear();
    if (first == nullptr) {
        return;
    }
    const auto paused = std::make_shared<const Exchange>(*first);
    const ApiInfo* api = m_context.registry().api(*paused->apiKey);
    m_pausedBar->showMessage(
        StatusKind::Info,
        tr("Paused: %1 v%2 from %3")
            .arg(api != nullptr ? QString::fromStdString(api->name) : QString::number(*paused->apiKey),
                 QString::number(*paused->apiVersion), QString::fromStdString(paused->client->toString())),
        tr("The client waits until its request times out."));
    QPushButton* edit = m_pausedBar->addAction(tr("Edit in Compose"));
    QPushButton* forwardEdited = m_pausedBar->addAction(tr("Forward edited"));
    forwardEdited->setEnabled(false);
    connect(edit, &QPushButton::clicked, this, [this, paused, forwardEdited] {
        forwardEdited->setEnabled(true);
        Q_EMIT composeWanted(paused);
    });
    connect(forwardEdited, &QPushButton::clicked, this, [this, paused] {
        const auto frame = std::make_shared<const ByteBuffer>(m_editedFrame());
        if (frame->empty()) {
            return;  // Compose reports its invalid input
        }
        if (const FrameFacts facts = frameFacts(*frame);
            facts.apiKey == paused->apiKey && facts.apiVersion == paused->apiVersion) {
            m_proxy->resume(*paused, frame);
        } else {
            m_pausedBar->setNextStep(
                tr("Compose holds another API or version. Click Edit in Compose to load this request again."));
        }
    });
    connect(m_pausedBar->addAction(tr("Forward unchanged")), &QPushButton::clicked, this,
            [this, paused] { m_proxy->resume(*paused); });
}

QByteArray ProxyPage::state() const {
    return QJsonDocument(QJsonObject{{QStringLiteral("listen"), m_form->listenField().text()},
                                     {QStringLiteral("advertise"), m_form->advertisedField().text()},
                                     {QStringLiteral("rules"), QJsonArray::fromStringList(m_rules->texts())}})
        .toJson(QJsonDocument::Compact);
}

void ProxyPage::restoreState(const QByteArray& state) {
    const QJsonObject object = QJsonDocument::fromJson(state).object();
    m_form->listenField().setText(object[u"listen"].toString(m_form->listenField().text()));
    m_form->advertisedField().setText(object[u"advertise"].toString());
    for (const QJsonArray rules = object[u"rules"].toArray(); const auto& rule : rules) {
        m_rules->addRule(rule.toString());
    }
}

}  // namespace brokerscope

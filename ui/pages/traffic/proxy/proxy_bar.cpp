#include "ui/pages/traffic/proxy/proxy_bar.h"

#include "core/exchange/local_clock.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/paused_request_bar.h"
#include "ui/pages/traffic/proxy/proxy_form.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kProxyPollInterval{200};
constexpr int kStateDotRadius = 4;
constexpr int kStateDotRoom = 26;
constexpr qreal kProxyTintStrength = 0.12;
constexpr std::size_t kMaxListedPorts = 20;

}  // namespace

ProxyBar::ProxyBar(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_clients(context.registry())
    , m_address(new QLabel(this))
    , m_details(new QWidget(parent != nullptr ? parent : this))
    , m_messages(new MessageBar(m_details))
    , m_form(new ProxyForm(m_details))
    , m_rules(new FaultRulesPanel(context.registry(), m_details))
    , m_pausedBar(new PausedRequestBar(context.registry(), this)) {
    m_address->setTextFormat(Qt::PlainText);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(kStateDotRoom, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_address);
    layout->addSpacing(Metrics::Spacing);
    m_copy = addLink(tr("Copy"));
    m_copy->setToolTip(tr("Copy the address for the client's bootstrap.servers"));
    m_paused = addLink({});
    m_paused->setMenu(&m_pausedBar->menu());
    m_optionsLink = addLink(tr("Options"));
    m_rulesLink = addLink({});
    m_rulesLink->setToolTip(tr("Show or hide the fault rules"));
    m_toggle = addLink({});
    makeDetails();

    connect(m_copy, &QPushButton::clicked, this,
            [this] { QApplication::clipboard()->setText(QString::fromStdString(m_status.bootstrap.toString())); });
    connect(m_toggle, &QPushButton::clicked, this, [this] { isRunning() ? stop() : start(); });
    connect(m_pausedBar, &PausedRequestBar::resumeWanted, this,
            [this](const Exchange& paused, const FrameBytes& edited) {
                if (isRunning()) {
                    m_proxy->resume(paused, edited);
                }
            });
    connect(m_rules, &FaultRulesPanel::rulesChanged, this, [this] {
        if (isRunning()) {
            m_proxy->setRules(m_rules->enabledRules());
        }
        m_status.usedUpRules.clear();
        showState();
    });
    connect(m_messages, &MessageBar::cleared, this, [this] { m_unappliedRule.clear(); });
    m_timer.setInterval(kProxyPollInterval);
    m_timer.callOnTimeout(this, &ProxyBar::poll);
    showState();
}

QPushButton* ProxyBar::addLink(const QString& text) {
    auto* link = new QPushButton(text, this);
    link->setFlat(true);
    link->setForegroundRole(QPalette::Link);
    layout()->addWidget(link);
    return link;
}

void ProxyBar::makeDetails() {
    auto* layout = new QVBoxLayout(m_details);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_messages);
    layout->addWidget(m_form);
    layout->addWidget(m_rules);
    for (QPushButton* link : {m_optionsLink, m_rulesLink}) {
        link->setCheckable(true);
        connect(link, &QPushButton::toggled, this, &ProxyBar::showDetails);
    }
    showDetails();
}

void ProxyBar::showDetails() {
    m_form->setVisible(m_optionsLink->isChecked());
    m_rules->setVisible(m_rulesLink->isChecked());
}

void ProxyBar::showRules(bool isShown) {
    m_rulesLink->setChecked(isShown);
}

void ProxyBar::focusToggle() {
    m_toggle->setFocus(Qt::ShortcutFocusReason);
}

void ProxyBar::setConnected(bool isConnected) {
    m_isConnected = isConnected;
    showState();
}

void ProxyBar::setReadOnly(bool readOnly) {
    if (isRunning()) {
        m_proxy->setReadOnly(readOnly);
    }
}

void ProxyBar::start() {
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
            m_optionsLink->setChecked(true);
        }
        return;
    }
    m_proxy = std::move(*proxy);
    m_optionsLink->setChecked(false);
    m_observed = ExchangeId{m_workbench.exchanges()->status().appended};
    m_timer.start();
    poll();
    Q_EMIT started();
}

void ProxyBar::stop() {
    if (!isRunning()) {
        return;
    }
    poll();  // for a run that has just begun
    m_timer.stop();
    m_proxy.reset();
    m_messages->clear();
    m_status = {};
    m_clients.expire(INT64_MAX);
    m_rules->setClients(m_clients);
    showState();
    Q_EMIT exchangesAppended();
}

void ProxyBar::poll() {
    const ProxyStatus before = std::exchange(m_status, m_proxy->status());
    showNotices(before);
    for (const std::int64_t startMs : m_status.runStartsMs) {
        if (before.runStartsMs.empty() || startMs > before.runStartsMs.back()) {
            Q_EMIT runStarted(startMs);
        }
    }
    const auto exchanges = m_workbench.exchanges()->since(m_observed);
    for (const auto& exchange : exchanges) {
        m_clients.observe(*exchange, m_context.limits());
    }
    m_clients.expire(localTimeMs());
    m_rules->setClients(m_clients);
    m_rules->showHits(m_status.ruleHits, m_status.usedUpRules);
    showState();
    if (!exchanges.empty()) {
        m_observed = exchanges.back()->id;
        Q_EMIT exchangesAppended();
    }
}

void ProxyBar::showNotices(const ProxyStatus& before) {
    if (m_status.notices.size() > before.notices.size()) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(m_status.notices.back().text));
        m_unappliedRule = m_status.notices.back().unappliedRule;
    } else if (!m_status.outage.empty() && m_status.outage != before.outage) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(m_status.outage));
        m_messages->markAsEffect();
    } else if (m_status.outage.empty() && !before.outage.empty() &&
               m_messages->cause().toStdString() == before.outage) {
        m_messages->clear();
    }
    // A rule that had not fitted an earlier message has now applied, or is gone.
    if (!m_unappliedRule.empty() && !isWaitingRule(m_unappliedRule)) {
        m_messages->clear();
    }
}

bool ProxyBar::isWaitingRule(const std::string& text) const {
    const std::vector<FaultRule>& rules = m_rules->enabledRules();
    for (std::size_t i = 0; i < rules.size(); ++i) {
        const bool isUsedUp = i < m_status.usedUpRules.size() && m_status.usedUpRules[i];
        if (!isUsedUp && rules[i].text == text) {
            return true;
        }
    }
    return false;
}

std::size_t ProxyBar::activeRuleCount() const {
    const auto usedUp =
        static_cast<std::size_t>(std::count(m_status.usedUpRules.begin(), m_status.usedUpRules.end(), true));
    return m_rules->enabledRules().size() - std::min(usedUp, m_rules->enabledRules().size());
}

QString ProxyBar::portsText() const {
    QStringList lines{countText(m_status.openConnectionIds.size(), tr("open connection"), tr("open connections"))};
    for (const ProxyPort& port : std::span(m_status.ports).first(std::min(m_status.ports.size(), kMaxListedPorts))) {
        lines.append(tr("%1 forwards to broker %2 at %3")
                         .arg(QString::fromStdString(port.advertised.toString()), QString::number(port.brokerId),
                              QString::fromStdString(port.broker.toString())));
    }
    return lines.join(u'\n');
}

void ProxyBar::showState() {
    if (isRunning()) {
        QString text = tr("Proxy on %1").arg(QString::fromStdString(m_status.bootstrap.toString()));
        if (m_status.skipped > 0) {
            text += tr(" · %1 forwarded but not shown").arg(grouped(static_cast<std::int64_t>(m_status.skipped)));
        }
        m_address->setText(text);
        m_address->setToolTip(portsText());
        m_toggle->setText(tr("Stop"));
    } else {
        m_address->setText(tr("Proxy off"));
        m_address->setToolTip(tr("Start it and point a client at it, to see the client's traffic and inject faults"));
        m_toggle->setText(m_isConnected ? tr("Start") : tr("Connect…"));
    }
    m_toggle->setAccessibleName(isRunning() ? tr("Stop proxy") : tr("Start proxy"));
    m_copy->setVisible(isRunning());
    m_optionsLink->setVisible(!isRunning());
    m_rulesLink->setText(tr("Rules (%1)").arg(activeRuleCount()));
    m_paused->setText(tr("Paused (%1)").arg(m_status.paused.size()));
    m_paused->setVisible(!m_status.paused.empty());
    m_pausedBar->setPaused(m_status.paused.empty() ? nullptr : &m_status.paused.front());
    update();
    Q_EMIT statusChanged();
}

void ProxyBar::paintEvent(QPaintEvent* /*event*/) {
    const Palette& colours = Palette::of(palette());
    QColor state = colours.muted;
    if (isRunning()) {
        const bool altersTraffic = activeRuleCount() > 0 || !m_status.paused.empty();
        state = altersTraffic || !m_status.outage.empty() ? colours.warning : colours.ok;
    }
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours.frame);
    painter.setBrush(isRunning() ? colours.blend(state, kProxyTintStrength) : colours.surface);
    constexpr qreal kHalfPixel = 0.5;
    painter.drawRoundedRect(QRectF(rect()).adjusted(kHalfPixel, kHalfPixel, -kHalfPixel, -kHalfPixel), Metrics::Radius,
                            Metrics::Radius);
    painter.setPen(state);
    painter.setBrush(isRunning() ? QBrush(state) : QBrush());
    painter.drawEllipse(QRectF(0, 0, kStateDotRoom, height()).center(), kStateDotRadius, kStateDotRadius);
}

// Other keys stay: rules that moveRulesFromSettings() could not move wait for the next start.
QByteArray ProxyBar::state() const {
    QJsonObject object = QJsonDocument::fromJson(m_restoredState).object();
    object[u"listen"] = m_form->listenField().text();
    object[u"advertise"] = m_form->advertisedField().text();
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

void ProxyBar::restoreState(const QByteArray& state) {
    m_restoredState = state;
    const QJsonObject object = QJsonDocument::fromJson(state).object();
    m_form->listenField().setText(object[u"listen"].toString(m_form->listenField().text()));
    m_form->advertisedField().setText(object[u"advertise"].toString());
    if (!object[u"rules"].toArray().isEmpty()) {
        m_rules->messages().showMessage(StatusKind::Warning,
                                        tr("The rules of an earlier release could not be moved to the data folder."),
                                        tr("They stay in the settings. Make that folder writable, and restart."));
    }
}

}  // namespace brokerscope

#include "ui/shell/connection_bar.h"

#include "core/workbench/client_settings.h"
#include "ui/shell/actions.h"
#include "ui/shell/quick_go.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/status_kind.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QToolButton>

namespace brokerscope {

namespace {

constexpr int kQuickGoWidth = 380;
constexpr int kProfileLine = 3;  // pixels

StatusKind kindOf(ClusterState state) {
    switch (state) {
        case ClusterState::Connected:
            return StatusKind::Ok;
        case ClusterState::Failed:
            return StatusKind::Error;
        case ClusterState::Connecting:
            return StatusKind::Warning;
        case ClusterState::Disconnected:
            return StatusKind::Neutral;
    }
    return StatusKind::Neutral;
}

}  // namespace

ConnectionBar::ConnectionBar(const Actions& actions, QuickGo& quickGo, QWidget* parent)
    : QWidget(parent)
    , m_actions(actions)
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_security(new QToolButton(this))
    , m_lock(new QToolButton(this)) {
    setUpChip();
    m_lock->setDefaultAction(m_actions.action(ActionId::ReadOnly));
    m_lock->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_lock->setAutoRaise(true);
    quickGo.setParent(this);
    followFont(*this, [this] { setFixedHeight(headerBarHeight()); });
    followFont(quickGo, [&quickGo] { quickGo.setMaximumWidth(scaledToFont(kQuickGoWidth)); });

    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, 0, Metrics::Spacing, 1);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(m_profile);
    layout->addWidget(m_chip);
    layout->addWidget(m_security);
    layout->addWidget(m_facts, 1);
    layout->addWidget(&quickGo, 1);
    layout->addWidget(m_lock);
    setState(ClusterState::Disconnected, {});
    setReadOnly(false);
}

void ConnectionBar::setProfile(const QString& name, int tint) {
    m_tint = tint;
    m_profile->setText(name);
    m_profile->setVisible(!name.isEmpty());
    updateDot();
    update();
}

void ConnectionBar::addBefore(QWidget* widget) {
    static_cast<QBoxLayout*>(layout())->insertWidget(0, widget);
}

void ConnectionBar::setUpChip() {
    m_profile = new Chip({}, this);
    m_profile->hide();
    m_profile->setToolTip(m_actions.withKeys(ActionId::EditProfiles, tr("Profiles")));
    connect(m_profile, &Chip::clicked, m_actions.action(ActionId::EditProfiles), &QAction::trigger);
    m_chip = new Chip({}, this);
    m_chip->setToolTip(m_actions.withKeys(ActionId::Connect, tr("Connect to another address")));
    connect(m_chip, &Chip::clicked, m_actions.action(ActionId::Connect), &QAction::trigger);
    m_security->setObjectName(QStringLiteral("security"));
    m_security->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_security->setAutoRaise(true);
    connect(m_security, &QToolButton::clicked, m_actions.action(ActionId::EditProfiles), &QAction::trigger);
}

void ConnectionBar::setSecurity(const SecuritySettings& security) {
    const QString protocol = QString::fromStdString(std::string(securityProtocolName(security)));
    const QString warning = !security.tls                      ? QString()
                            : !security.tls->verifyCertificate ? tr("certificate not verified")
                            : !security.tls->verifyHostName    ? tr("host name not verified")
                                                               : QString();
    m_security->setText(warning.isEmpty() ? protocol : tr("%1, %2").arg(protocol, warning));
    m_security->setIcon(warning.isEmpty() ? icon(QStringLiteral("key"), IconRole::Muted)
                                          : icon(QStringLiteral("warning"), IconRole::Warning));
    m_security->setToolTip(security.sasl ? QString::fromStdString(security.sasl->mechanism) : QString());
    m_security->setVisible(security.tls || security.sasl);
}

void ConnectionBar::setState(ClusterState state, const QString& sentence) {
    m_state = state;
    m_health = StatusKind::Ok;
    updateDot();
    if (state == ClusterState::Disconnected) {
        m_chip->setText(tr("Not connected"));
        setSecurity({});
    }
    if (state != ClusterState::Connected) {
        // Why an attempt failed is said where one tries again.
        m_facts->setText(state == ClusterState::Disconnected ? QString()
                         : state == ClusterState::Failed     ? tr("Connection failed")
                                                             : sentence);
    }
}

void ConnectionBar::updateDot() {
    m_profile->setDotColour(Palette::of(palette()).tintFor(m_tint));
    m_chip->setDotColour(
        statusColour(Palette::of(palette()), m_state == ClusterState::Connected ? m_health : kindOf(m_state)));
}

void ConnectionBar::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        updateDot();
    }
}

void ConnectionBar::setCluster(const QString& address, const QString& facts) {
    m_chip->setText(address);
    m_description = facts;
    if (m_health == StatusKind::Ok) {
        m_facts->setText(facts);
    }
}

void ConnectionBar::setHealth(StatusKind health, const QString& message) {
    m_health = health;
    m_facts->setText(health == StatusKind::Ok ? m_description : message);
    updateDot();
}

void ConnectionBar::setReadOnly(bool readOnly) {
    m_chip->setLocked(readOnly);
    QAction* action = m_actions.action(ActionId::ReadOnly);
    action->setChecked(readOnly);
    action->setIcon(readOnly ? icon(QStringLiteral("lock"), IconRole::Warning)
                             : icon(QStringLiteral("unlock"), IconRole::Muted));
    // On the button alone: in the menu the action keeps its name and has a check mark.
    action->setIconText(readOnly ? tr("Read-only") : tr("Read-write"));
    action->setToolTip(
        readOnly ? m_actions.withKeys(ActionId::ReadOnly, tr("Requests that modify the cluster are blocked"))
                 : m_actions.withKeys(ActionId::ReadOnly, tr("Click to block requests that modify the cluster")));
}

void ConnectionBar::paintEvent(QPaintEvent*) {
    const Palette& palette = Palette::of(this->palette());
    QPainter painter(this);
    painter.fillRect(rect(), palette.surface);
    painter.fillRect(0, height() - 1, width(), 1, palette.border);
    if (m_profile->isVisible()) {
        painter.fillRect(0, height() - kProfileLine, width(), kProfileLine, palette.tintFor(m_tint));
    }
}

}  // namespace brokerscope

#include "ui/workspace/connection_bar.h"

#include "core/workbench/client_settings.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/status_kind.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/quick_go.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace brokerscope {

namespace {

constexpr int kQuickGoWidth = 380;
constexpr int kMaxSourceLetters = 44;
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

QIcon healthDot(const QColor& colour) {
    constexpr int kSize = 64;
    constexpr int kInset = 13;
    QPixmap dot(kSize, kSize);
    dot.fill(Qt::transparent);
    QPainter painter(&dot);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawEllipse(dot.rect().adjusted(kInset, kInset, -kInset, -kInset));
    painter.end();
    return dot;
}

}  // namespace

ConnectionBar::ConnectionBar(const Actions& actions, QuickGo& quickGo, QWidget* parent)
    : QWidget(parent)
    , m_actions(actions)
    , m_source(new QPushButton(this))
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_security(new QToolButton(this))
    , m_lock(new QToolButton(this)) {
    m_source->setAccessibleName(tr("Source"));
    m_security->setObjectName(QStringLiteral("security"));
    m_security->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_security->setAutoRaise(true);
    connect(m_security, &QToolButton::clicked, m_actions.action(ActionId::EditProfiles), &QAction::trigger);
    m_lock->setDefaultAction(m_actions.action(ActionId::ReadOnly));
    m_lock->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_lock->setAutoRaise(true);
    quickGo.setParent(this);
    followFont(*this, [this] {
        setFixedHeight(headerBarHeight());
        QFont bold = font();
        bold.setWeight(QFont::DemiBold);
        m_source->setFont(bold);
    });
    followFont(quickGo, [&quickGo] { quickGo.setMaximumWidth(scaledToFont(kQuickGoWidth)); });

    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, 0, Metrics::Spacing, 1);
    layout->setSpacing(Metrics::Margin);
    auto* history = new QHBoxLayout;
    history->setSpacing(0);
    for (const ActionId id : {ActionId::GoBack, ActionId::GoForward}) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(actions.action(id));
        button->setAutoRaise(true);
        history->addWidget(button);
    }
    layout->addLayout(history);
    layout->addWidget(m_source);
    layout->addWidget(m_security);
    layout->addWidget(m_facts, 1);
    layout->addWidget(&quickGo, 1);
    layout->addWidget(m_lock);
    setState(ClusterState::Disconnected, {});
    setReadOnly(false);
}

void ConnectionBar::setProfile(const QString& name, int tint) {
    m_tint = tint;
    m_profile = name;
    showSource();
}

void ConnectionBar::setSource(const QString& files, bool isLive) {
    m_files = files;
    m_isLive = isLive;
    showSource();
}

QString ConnectionBar::clusterName() const {
    const QString& name = m_profile.isEmpty() ? m_address : m_profile;
    return name.isEmpty() ? tr("Not connected") : name;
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
    m_isSecured = security.tls || security.sasl;
    showSource();
}

void ConnectionBar::setState(ClusterState state, const QString& sentence) {
    m_state = state;
    m_health = StatusKind::Ok;
    m_problem.clear();
    if (state == ClusterState::Disconnected) {
        m_address.clear();
        m_isSecured = false;
        m_description = m_profile.isEmpty() ? QString() : tr("Not connected");
    } else if (state != ClusterState::Connected) {
        // The Cluster page has the reason, beside the field for another attempt.
        m_problem = state == ClusterState::Failed ? tr("Connection failed") : sentence;
    }
    showSource();
}

void ConnectionBar::showSource() {
    QStringList parts{m_isLive ? clusterName() : QString(), m_files};
    parts.removeAll(QString());
    const QString name = parts.join(QStringLiteral(" + "));
    const QFontMetrics metrics = m_source->fontMetrics();
    m_source->setText(metrics.elidedText(name, Qt::ElideMiddle, kMaxSourceLetters * metrics.averageCharWidth())
                          .replace(u'&', QStringLiteral("&&")));
    m_source->setAccessibleDescription(name);
    m_source->setToolTip(m_isLive ? m_address : m_files);
    const StatusKind health = m_state == ClusterState::Connected ? m_health : kindOf(m_state);
    m_source->setIcon(m_isLive ? healthDot(statusColour(Palette::of(palette()), health))
                               : icon(QStringLiteral("files")));
    const QString& ofCluster = m_problem.isEmpty() ? m_description : m_problem;
    m_facts->setText(m_isLive ? ofCluster : QString());
    m_security->setVisible(m_isLive && m_isSecured);
    update();
}

void ConnectionBar::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        showSource();
    }
}

void ConnectionBar::setCluster(const QString& address, const QString& facts) {
    m_address = address;
    m_description = facts;
    showSource();
}

void ConnectionBar::setHealth(StatusKind health, const QString& message) {
    m_health = health;
    m_problem = message;
    showSource();
}

void ConnectionBar::setReadOnly(bool readOnly) {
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
    if (m_isLive && !m_profile.isEmpty()) {
        painter.fillRect(0, height() - kProfileLine, width(), kProfileLine, palette.tintFor(m_tint));
    }
}

}  // namespace brokerscope

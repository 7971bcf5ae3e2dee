#include "ui/pages/compose/tabs/request_tab_bar.h"

#include "ui/models/base/value_format.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/shortcut_tip.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QMouseEvent>

namespace brokerscope {

namespace {

constexpr int kMaxSubjectLetters = 22;

QToolButton* makeTabButton(const QString& iconName, const QString& text, QWidget* parent) {
    auto* button = new QToolButton(parent);
    button->setIcon(icon(iconName, IconRole::Muted));
    button->setText(text);
    button->setToolTip(text);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::NoFocus);
    return button;
}

QString withoutMnemonic(QString text) {
    return text.replace(u'&', QStringLiteral("&&"));
}

}  // namespace

RequestTabBar::RequestTabBar(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent), m_registry(registry), m_bar(new QTabBar(this)) {
    m_bar->setAccessibleName(tr("Request tabs"));
    m_bar->setExpanding(false);
    m_bar->setMovable(true);
    m_bar->setDrawBase(false);
    m_bar->setElideMode(Qt::ElideNone);
    m_bar->installEventFilter(this);
    QToolButton* add = makeTabButton(QStringLiteral("add"), tr("New tab"), this);
    addShortcutToTip(*add, "Ctrl+T");
    QToolButton* list = makeTabButton(QStringLiteral("chevron-down"), tr("All tabs"), this);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(add);
    layout->addStretch(1);
    layout->addWidget(list);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(add, &QToolButton::clicked, this, &RequestTabBar::newRequested);
    auto* menu = new QMenu(this);
    connect(list, &QToolButton::clicked, this, [this, list, menu] {
        listTabs(*menu);
        menu->popup(list->mapToGlobal(list->rect().bottomLeft()));
    });
    connect(m_bar, &QTabBar::currentChanged, this, [this](int index) { Q_EMIT selected(m_tabs.value(index)); });
    connect(m_bar, &QTabBar::tabMoved, this, [this](int from, int to) {
        m_tabs.move(from, to);
        Q_EMIT moved();
    });
}

void RequestTabBar::listTabs(QMenu& menu) {
    menu.clear();
    for (const SharedTab& tab : std::as_const(m_tabs)) {
        menu.addAction(withoutMnemonic(title(*tab)), this, [this, tab] {
            if (m_tabs.contains(tab)) {
                Q_EMIT selected(tab);
            }
        });
    }
    menu.addSeparator();
    menu.addActions(actions());
}

void RequestTabBar::insert(qsizetype position, const SharedTab& tab) {
    const QSignalBlocker blocker(m_bar);
    m_tabs.insert(position, tab);
    QToolButton* close = makeTabButton(QStringLiteral("close"), tr("Close tab"), m_bar);
    close->setFixedSize(Metrics::IconSize, Metrics::IconSize);
    connect(close, &QToolButton::clicked, this, [this, tab] { Q_EMIT closeRequested(tab); });
    m_bar->setTabButton(m_bar->insertTab(static_cast<int>(position), QString()), QTabBar::RightSide, close);
}

void RequestTabBar::remove(const SharedTab& tab) {
    const QSignalBlocker blocker(m_bar);
    m_bar->removeTab(static_cast<int>(m_tabs.indexOf(tab)));
    m_tabs.removeOne(tab);
    updateTitles();
}

void RequestTabBar::setCurrent(const SharedTab& tab) {
    const QSignalBlocker blocker(m_bar);
    tab->lastUse = ++m_uses;
    updateTitles();
    m_bar->setCurrentIndex(static_cast<int>(m_tabs.indexOf(tab)));
}

SharedTab RequestTabBar::latest(const std::function<bool(const RequestTab&)>& matches) const {
    SharedTab found;
    for (const SharedTab& tab : m_tabs) {
        if (matches(*tab) && (found == nullptr || tab->lastUse >= found->lastUse)) {
            found = tab;
        }
    }
    return found;
}

QString RequestTabBar::title(const RequestTab& tab) const {
    const auto elided = [this](const QString& name) {
        return fontMetrics().elidedText(shownText(name), Qt::ElideMiddle,
                                        kMaxSubjectLetters * fontMetrics().averageCharWidth());
    };
    if (!tab.otherSteps.isEmpty()) {
        const auto step =
            std::ranges::find_if(tab.otherSteps, [](const SharedTab& other) { return other->step.has_value(); });
        const SharedConversation conversation =
            tab.step || step == tab.otherSteps.end() ? tab.conversation() : (*step)->conversation();
        for (const auto& [variable, text] : {std::pair{"transaction", tr("Transaction · %1")},
                                             {"group", tr("Group · %1")},
                                             {"producerId", tr("Producer · %1")}}) {
            if (const std::string value = conversation != nullptr ? conversation->value(variable) : "";
                !value.empty()) {
                return text.arg(elided(QString::fromStdString(value)));
            }
        }
    }
    const ApiInfo* api = m_registry.api(tab.apiKey);
    QString text = api != nullptr ? QString::fromStdString(api->name) : tr("API %1").arg(tab.apiKey);
    if (tab.isResponse()) {
        text = tr("%1 response").arg(text);
    }
    const std::string file = tab.link->path();
    const QString subject = !file.empty() ? QFileInfo(QString::fromStdString(file)).completeBaseName()
                                          : QString::fromStdString(tab.stored.subject);
    const auto hasOtherVersion = [&tab](const RequestTab& other) {
        return other.apiKey == tab.apiKey && other.isResponse() == tab.isResponse() && other.version != tab.version;
    };
    if (subject.isEmpty() || latest(hasOtherVersion) != nullptr) {
        text += tr(" v%1").arg(tab.version);
    }
    if (!subject.isEmpty()) {
        text += QStringLiteral(" · ") + elided(subject);
    }
    if (tab.link->isEdited) {
        text += QStringLiteral(" *");
    }
    return text;
}

void RequestTabBar::updateTitles() {
    for (int i = 0; i < m_bar->count(); ++i) {
        const RequestTab& tab = *m_tabs.at(i);
        if (const QString text = withoutMnemonic(title(tab)); text != m_bar->tabText(i)) {
            m_bar->setTabText(i, text);
        }
        m_bar->setTabTextColor(i, tab.isReusable() ? Palette::of(palette()).muted : QColor());
        m_bar->setTabToolTip(i, tab.isReusable() ? tr("Unedited: the next request that you open may take this tab")
                                                 : QString());
    }
    m_bar->updateGeometry();  // a hidden QTabBar does not report its new size
}

bool RequestTabBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::PaletteChange) {
        updateTitles();
    }
    if (event->type() == QEvent::MouseButtonPress) {
        const auto* press = static_cast<QMouseEvent*>(event);
        const SharedTab tab = m_tabs.value(m_bar->tabAt(press->pos()));
        if (tab != nullptr && press->button() == Qt::MiddleButton) {
            Q_EMIT closeRequested(tab);
            return true;
        }
        if (tab != nullptr && press->button() == Qt::RightButton) {
            Q_EMIT selected(tab);  // the menu acts on the current tab
        }
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace brokerscope

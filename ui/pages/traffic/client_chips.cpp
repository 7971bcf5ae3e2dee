#include "ui/pages/traffic/client_chips.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/filter_chip.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"

#include <QEvent>
#include <QGuiApplication>
#include <QMenu>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kClientChipGap = 6;
constexpr int kMaxClientNameWidth = 220;

QString withErrors(const QString& name, std::uint64_t errors) {
    if (errors == 0) {
        return name;
    }
    return QStringLiteral("%1 · %2").arg(name, countText(errors, ClientChips::tr("error"), ClientChips::tr("errors")));
}

// A client that is called after its library gets the library's version.
QString chipLabel(const ClientCounts::Entry& entry) {
    QString name = entry.client.name();
    if (!entry.client.isCompose && entry.software.section(u' ', 0, 0).contains(name)) {
        name = QStringLiteral("%1 %2").arg(name, entry.software.section(u' ', 1)).trimmed();
    }
    return withErrors(QFontMetrics(smallFont()).elidedText(name, Qt::ElideMiddle, scaledToFont(kMaxClientNameWidth)),
                      entry.errors);
}

QString chipToolTip(const ClientCounts::Entry& entry) {
    QStringList parts{ClientChips::tr("What you sent from Brokerscope")};
    if (!entry.client.isCompose) {
        parts = QStringList{entry.client.name(), entry.software, entry.host};
    }
    parts.append(countText(entry.exchanges, ClientChips::tr("exchange"), ClientChips::tr("exchanges")));
    parts.removeAll(QString());
    return ClientChips::tr("%1\nCtrl+click a second client to compare the two").arg(parts.join(QStringLiteral(" · ")));
}

QString menuLabel(const ClientCounts::Entry& entry) {
    return chipLabel(entry).replace(u'&', QStringLiteral("&&"));
}

}  // namespace

ClientChips::ClientChips(TrafficModel& model, QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_counts(model, nullptr)
    , m_all(new FilterChip(this))
    , m_more(new FilterChip(this)) {
    setAccessibleName(tr("Clients"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_all->setLabel(tr("All"), false);
    m_all->setToolTip(tr("List the exchanges of all clients"));
    connect(m_all, &FilterChip::clicked, this, [this] { m_model.setClients({}); });
    connect(m_more, &FilterChip::clicked, this, &ClientChips::showOthers);
    connect(&m_counts, &ClientCounts::changed, this, &ClientChips::arrange);
    connect(&model, &TrafficModel::clientsChanged, this, &ClientChips::arrange);
    arrange();
}

QList<FilterChip*> ClientChips::chips() const {
    QList<FilterChip*> shown{m_all};
    shown.append(QList<FilterChip*>(m_chips.begin(), m_chips.begin() + std::ssize(m_shown)));
    if (!m_others.empty()) {
        shown.append(m_more);
    }
    return shown;
}

QSize ClientChips::sizeHint() const {
    return m_all->sizeHint();
}

QSize ClientChips::minimumSizeHint() const {
    return sizeHint();
}

void ClientChips::resizeEvent(QResizeEvent* /*event*/) {
    arrange();
}

void ClientChips::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) {
        updateGeometry();
        arrange();
    }
}

// A selected client keeps its chip when all its exchanges are folded: it still decides what is listed.
ClientChips::Entries ClientChips::byImportance() const {
    Entries entries = m_counts.entries();
    for (const TrafficClient& client : m_model.clients()) {
        if (std::ranges::count(entries, client, &ClientCounts::Entry::client) == 0) {
            entries.emplace_back().client = client;
        }
    }
    std::ranges::stable_sort(entries, {}, [this](const ClientCounts::Entry& entry) {
        return std::pair(std::ranges::count(m_model.clients(), entry.client) == 0, entry.errors == 0);
    });
    return entries;
}

void ClientChips::arrange() {
    m_others = byImportance();
    const int roomForMore = FilterChip::widthFor(withErrors(tr("%1 or more").arg(ClientCounts::kMaxClients), 1000));
    int room = width() - m_all->sizeHint().width();
    auto end = m_others.begin();
    for (; end != m_others.end(); ++end) {
        room -= FilterChip::widthFor(chipLabel(*end)) + kClientChipGap;
        if (room < (std::next(end) == m_others.end() ? 0 : roomForMore)) {
            break;
        }
    }
    m_shown.assign(m_others.begin(), end);
    m_others.erase(m_others.begin(), end);
    // Chips do not move when they are selected or get an error.
    std::ranges::stable_sort(m_shown, {}, [this](const ClientCounts::Entry& entry) {
        const auto& all = m_counts.entries();
        return std::pair(entry.client.isCompose, std::ranges::find(all, entry.client, &ClientCounts::Entry::client));
    });

    m_all->setChecked(m_model.clients().empty());
    for (std::size_t i = 0; i < std::max(m_shown.size(), m_chips.size()); ++i) {
        FilterChip* chip = chipAt(i);
        chip->setVisible(i < m_shown.size());
        if (i < m_shown.size()) {
            chip->setLabel(chipLabel(m_shown[i]), m_shown[i].errors > 0);
            chip->setToolTip(chipToolTip(m_shown[i]));
            chip->setChecked(std::ranges::count(m_model.clients(), m_shown[i].client) > 0);
        }
    }
    std::uint64_t errors = 0;
    for (const ClientCounts::Entry& entry : m_others) {
        errors += entry.errors;
    }
    const QString more = (m_counts.hasMore() ? tr("over %1 more") : tr("%1 more")).arg(m_others.size());
    m_more->setLabel(withErrors(more, errors), errors > 0);
    m_more->setVisible(!m_others.empty());
    int left = 0;
    for (FilterChip* chip : chips()) {
        chip->setGeometry(QRect(QPoint(left, 0), chip->sizeHint()));
        left += chip->width() + kClientChipGap;
    }
}

FilterChip* ClientChips::chipAt(std::size_t position) {
    if (position == m_chips.size()) {
        auto* chip = new FilterChip(this);
        setTabOrder(m_chips.empty() ? m_all : m_chips.back(), chip);
        chip->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(chip, &FilterChip::clicked, this, [this, position] { select(m_shown.at(position).client); });
        connect(chip, &QWidget::customContextMenuRequested, this, [this, chip, position](QPoint at) {
            showComparisons(m_shown.at(position).client, chip->mapToGlobal(at));
        });
        m_chips.push_back(chip);
    }
    return m_chips[position];
}

void ClientChips::select(const TrafficClient& client) {
    std::vector<TrafficClient> clients = m_model.clients();
    const bool wasSelected = std::erase(clients, client) > 0;
    if (!QGuiApplication::keyboardModifiers().testFlag(Qt::ControlModifier)) {
        m_model.setClients(wasSelected && clients.empty() ? clients : std::vector{client});
        return;
    }
    if (!wasSelected) {
        clients.resize(std::min<std::size_t>(clients.size(), 1));
        clients.push_back(client);
    }
    m_model.setClients(std::move(clients));
}

QMenu* ClientChips::makeMenu() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

void ClientChips::showOthers() {
    QMenu* menu = makeMenu();
    for (const ClientCounts::Entry& entry : m_others) {
        menu->addAction(menuLabel(entry), this, [this, client = entry.client] { select(client); });
    }
    menu->popup(m_more->mapToGlobal(m_more->rect().bottomLeft()));
}

void ClientChips::showComparisons(const TrafficClient& client, QPoint at) {
    QMenu* menu = makeMenu();
    for (const ClientCounts::Entry& entry : m_counts.entries()) {
        if (entry.client != client) {
            menu->addAction(tr("Compare with %1").arg(menuLabel(entry)), this,
                            [this, pair = std::vector{client, entry.client}] { m_model.setClients(pair); });
        }
    }
    menu->isEmpty() ? menu->deleteLater() : menu->popup(at);
}

}  // namespace brokerscope

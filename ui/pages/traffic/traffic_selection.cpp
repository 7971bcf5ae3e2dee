#include "ui/pages/traffic/traffic_selection.h"

#include "ui/pages/traffic/exchange_pane.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/pages/traffic/traffic_sources.h"

#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QTableView>

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

void sortByRequestTime(std::vector<std::shared_ptr<const Exchange>>& exchanges) {
    std::ranges::sort(exchanges, {},
                      [](const auto& one) { return std::tie(one->times.wallMs, one->times.sentNs, one->id); });
}

}  // namespace

TrafficSelection::TrafficSelection(ReadingContext context, const TrafficSources& sources, TrafficModel& model,
                                   QTableView& table, QWidget* parent)
    : QStackedWidget(parent)
    , m_context(std::move(context))
    , m_sources(sources)
    , m_model(model)
    , m_table(table)
    , m_exchange(new ExchangePane(m_context, sources, this)) {
    addWidget(m_exchange);
    table.setSelectionMode(QAbstractItemView::ExtendedSelection);
    table.installEventFilter(this);
    table.viewport()->installEventFilter(this);
    connect(m_exchange, &ExchangePane::pathHovered, this, &TrafficSelection::pathHovered);
    connect(table.selectionModel(), &QItemSelectionModel::currentRowChanged, this, &TrafficSelection::selectCurrent);
    connect(table.selectionModel(), &QItemSelectionModel::selectionChanged, this, &TrafficSelection::follow);
    connect(&model, &TrafficModel::clientsChanged, this, [this] {
        if (comparison() != nullptr || m_model.clients().size() == 2) {
            m_table.selectionModel()->clear();
            showExchange(nullptr);
            compareClients();
        }
    });
    connect(&model, &QAbstractItemModel::modelReset, this, [this] {
        // The filter or the time range may be another.
        if (comparison() != nullptr) {
            showExchange(nullptr);
            QMetaObject::invokeMethod(this, &TrafficSelection::compareClients, Qt::QueuedConnection);
        }
    });
}

ComparisonPane* TrafficSelection::comparison() const {
    return currentWidget() == m_comparison ? m_comparison : nullptr;
}

void TrafficSelection::showExchange(const std::shared_ptr<const Exchange>& exchange) {
    if (comparison() != nullptr) {
        m_comparison->clear();
    }
    setCurrentWidget(m_exchange);
    m_exchange->showExchange(exchange);
}

// At most one more than `most`: a million rows may be selected.
std::vector<int> TrafficSelection::selectedRows(std::size_t most) const {
    std::set<int> rows;
    for (const QItemSelectionRange& range : m_table.selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom() && rows.size() <= most; ++row) {
            rows.insert(row);
        }
    }
    return {rows.begin(), rows.end()};
}

std::vector<std::shared_ptr<const Exchange>> TrafficSelection::selectedExchanges() const {
    std::vector<std::shared_ptr<const Exchange>> exchanges;
    for (const int row : selectedRows(static_cast<std::size_t>(m_model.rowCount()))) {
        if (auto exchange = m_model.exchange(m_model.index(row, 0))) {
            exchanges.push_back(std::move(exchange));
        }
    }
    sortByRequestTime(exchanges);
    return exchanges;
}

// A list that gets the keyboard makes a row current without selecting it.
void TrafficSelection::selectCurrent() {
    const QModelIndex current = m_table.currentIndex();
    const bool isPressed = QGuiApplication::mouseButtons() != Qt::NoButton;
    if (current.isValid() && !m_table.selectionModel()->hasSelection() && !isPressed && m_model.clients().size() != 2) {
        m_table.selectionModel()->select(current, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    } else if (!current.isValid() || selectedRows(2).size() > 2) {
        follow();
    }
}

void TrafficSelection::follow() {
    const std::vector<int> rows = selectedRows(2);
    if (rows.size() == 2 && compareRows(m_model.index(rows.front(), 0), m_model.index(rows.back(), 0))) {
        return;
    }
    if (rows.empty()) {
        showExchange(nullptr);
        compareClients();
    } else {
        showExchange(m_model.exchange(rows.size() == 1 ? m_model.index(rows.front(), 0) : m_table.currentIndex()));
    }
}

ComparisonPane& TrafficSelection::showComparison() {
    if (m_comparison == nullptr) {
        m_comparison = new ComparisonPane(m_context, this);
        addWidget(m_comparison);
        connect(m_comparison, &ComparisonPane::pathHovered, this, &TrafficSelection::pathHovered);
    }
    setCurrentWidget(m_comparison);
    Q_EMIT comparisonStarted();
    return *m_comparison;
}

bool TrafficSelection::compareRows(const QModelIndex& first, const QModelIndex& second) {
    if (m_model.runAt(first) != nullptr && m_model.runAt(second) != nullptr) {
        compareSequences(sideOf(*m_model.runAt(first)), sideOf(*m_model.runAt(second)));
        return true;
    }
    if (m_model.exchange(first) == nullptr || m_model.exchange(second) == nullptr) {
        return false;
    }
    const auto side = [this](const QModelIndex& index) {
        const auto exchange = m_model.exchange(index);
        const QString frame = QString::number(m_model.frameOf(*exchange));
        return ComparedTraffic{tr("%1, frame %2").arg(TrafficClient::of(*exchange).name(), frame), {exchange}};
    };
    showComparison().comparePair(m_sources.store(), side(first), side(second));
    return true;
}

// What Brokerscope sent meanwhile is no step of the client.
ComparedTraffic TrafficSelection::sideOf(const TrafficRun& run) const {
    ComparedTraffic side{run.name(), m_model.exchangesOf(run)};
    const auto isOfClient = [](const auto& one) { return one->client != nullptr && !one->internal; };
    if (std::ranges::any_of(side.exchanges, isOfClient)) {
        std::erase_if(side.exchanges, std::not_fn(isOfClient));
    }
    return side;
}

void TrafficSelection::compareClients() {
    if (m_model.clients().size() != 2) {
        return;
    }
    m_model.whenFiltered([this](bool isFiltered) {
        const std::vector<TrafficClient>& clients = m_model.clients();
        if (!isFiltered || m_table.selectionModel()->hasSelection()) {
            return;
        }
        ComparedTraffic left{clients.front().name(), {}};
        ComparedTraffic right{clients.back().name(), {}};
        for (const auto& exchange : m_model.shown()) {
            const TrafficClient client = TrafficClient::of(*exchange);
            if (!exchange->internal && client == clients.front()) {
                left.exchanges.push_back(exchange);
            } else if (!exchange->internal && client == clients.back()) {
                right.exchanges.push_back(exchange);
            }
        }
        compareSequences(std::move(left), std::move(right));
    });
}

void TrafficSelection::compareSequences(ComparedTraffic left, ComparedTraffic right) {
    sortByRequestTime(left.exchanges);
    sortByRequestTime(right.exchanges);
    showComparison().compareSequences(m_sources.store(), std::move(left), std::move(right),
                                      [this](const Exchange& exchange) { return m_model.frameOf(exchange); });
}

bool TrafficSelection::showRunMenu(const QContextMenuEvent& event) {
    const bool isByMouse = event.reason() == QContextMenuEvent::Mouse;
    const QPersistentModelIndex divider =
        isByMouse ? m_table.indexAt(m_table.viewport()->mapFromGlobal(event.globalPos())) : m_table.currentIndex();
    const TrafficRun* run = m_model.runAt(divider);
    if (run == nullptr) {
        return false;
    }
    QPersistentModelIndex previous;
    for (int row = divider.row() - 1; row >= 0 && !previous.isValid(); --row) {
        if (m_model.runAt(m_model.index(row, 0)) != nullptr) {
            previous = m_model.index(row, 0);
        }
    }
    auto* menu = new QMenu(&m_table);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(run->isFolded ? tr("Unfold") : tr("Fold"), this,
                    [this, divider, folds = !run->isFolded] { m_model.setFolded(divider, folds); });
    QAction* compare = menu->addAction(tr("Compare with previous run"), this, [this, divider, previous] {
        QItemSelection both(previous, previous);
        both.select(divider, divider);
        m_table.selectionModel()->select(both, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    });
    compare->setEnabled(previous.isValid());
    menu->popup(event.globalPos());
    return true;
}

bool TrafficSelection::foldByKey(int key) {
    const QModelIndex current = m_table.currentIndex();
    const TrafficRun* run = m_model.runAt(current);
    const bool toggles = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (run == nullptr || (!toggles && key != Qt::Key_Left && key != Qt::Key_Right)) {
        return false;
    }
    m_model.setFolded(current, toggles ? !run->isFolded : key == Qt::Key_Left);
    return true;
}

bool TrafficSelection::eventFilter(QObject* watched, QEvent* event) {
    if (const auto* key = dynamic_cast<QKeyEvent*>(event); key != nullptr && event->type() == QEvent::KeyPress) {
        return foldByKey(key->key());
    }
    if (const auto* menu = dynamic_cast<QContextMenuEvent*>(event)) {
        return showRunMenu(*menu);
    }
    const bool isDoubleClick = event->type() == QEvent::MouseButtonDblClick;
    const auto* mouse = dynamic_cast<QMouseEvent*>(event);
    if (watched != m_table.viewport() || mouse == nullptr || mouse->button() != Qt::LeftButton ||
        (event->type() != QEvent::MouseButtonPress && !isDoubleClick)) {
        return QStackedWidget::eventFilter(watched, event);
    }
    const QModelIndex index = m_table.indexAt(mouse->pos());
    const TrafficRun* run = m_model.runAt(index);
    if (run == nullptr || (!isDoubleClick && mouse->pos().x() > TrafficDelegate::foldArrowWidth())) {
        return false;
    }
    m_model.setFolded(index, !run->isFolded);
    return true;
}

}  // namespace brokerscope

#include "ui/pages/traffic/traffic_tools.h"
#include "ui/pages/traffic/traffic_tabs.h"

#include "ui/pages/traffic/colour_rules_dialog.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/statistics_panel.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/tables/end_follower.h"
#include "ui/widgets/tables/plain_table.h"

#include <QHeaderView>
#include <QInputDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QTableView>
#include <QUndoStack>

#include <utility>

namespace brokerscope {
namespace {

constexpr int kMinInfoLetters = 90;
constexpr int kFieldColumnLetters = 18;

// Exchanges the marks of a row for others, and back.
class MarkChange : public QUndoCommand {
public:
    MarkChange(TrafficModel& model, ExchangeId id, bool togglesPin, QString note)
        : m_model(model), m_id(id), m_togglesPin(togglesPin), m_note(std::move(note)) {}

    void undo() override { redo(); }
    void redo() override {
        const QModelIndex row = m_model.indexOf(m_id);
        setObsolete(!row.isValid());  // evicted: there is nothing left to mark
        m_model.setNote(row, std::exchange(m_note, m_model.note(m_id)));
        m_model.setPinned(row, row.data(TrafficModel::PinnedRole).toBool() != m_togglesPin);
    }

private:
    TrafficModel& m_model;
    ExchangeId m_id;
    bool m_togglesPin;
    QString m_note;
};

// From one state() of the list to another.
class ViewChange : public QUndoCommand {
public:
    ViewChange(TrafficTools& tools, const QByteArray& before)
        : m_tools(tools)
        , m_before(QJsonDocument::fromJson(before).object())
        , m_after(QJsonDocument::fromJson(tools.state()).object()) {}

    void undo() override { go(m_after, m_before); }
    void redo() override { go(m_before, m_after); }

private:
    // What else has changed since, such as a column that was dragged, stays.
    void go(const QJsonObject& from, const QJsonObject& to) const {
        QJsonObject now = QJsonDocument::fromJson(m_tools.state()).object();
        for (const QString& key : from.keys() + to.keys()) {
            if (from[key] != to[key]) {
                now.insert(key, to[key]);  // what is undefined is removed
            }
        }
        m_tools.restoreState(QJsonDocument(now).toJson());
    }

    TrafficTools& m_tools;
    QJsonObject m_before;
    QJsonObject m_after;
};

}  // namespace

TrafficTools::TrafficTools(const SchemaRegistry& registry, TrafficModel& model, QTableView& table, TrafficTabs& tabs,
                           QWidget* parent)
    : QPushButton(tr("View"), parent)
    , m_registry(registry)
    , m_model(model)
    , m_table(table)
    , m_tabs(tabs)
    , m_delegate(new TrafficDelegate(registry, model, table))
    , m_fitter(growColumns(table))
    , m_follower(new EndFollower(table))
    , m_changes(new QUndoStack(this)) {
    connect(&model, &TrafficModel::modelReset, m_changes, &QUndoStack::clear);
    setToolTip(tr("Background requests, colours, columns and the chart"));
    table.setItemDelegate(m_delegate);
    setUpMenu();
    setUpHeader();
    followFont(*this, [this] { chooseColumns(); });
}

void TrafficTools::setUpMenu() {
    m_rowMenu = new QMenu(this);
    m_rowMenu->addAction(brokerscope::icon(QStringLiteral("pin")), tr("Toggle pin"), this, &TrafficTools::togglePin);
    m_rowMenu->addAction(brokerscope::icon(QStringLiteral("note")), tr("Note…"), this, &TrafficTools::askForNote);
    auto* all = new QMenu(this);
    all->setToolTipsVisible(true);
    m_background = all->addAction(tr("Show background requests"));
    m_background->setCheckable(true);
    m_background->setToolTip(
        tr("Include requests that Brokerscope sends automatically: ApiVersions, Metadata, FindCoordinator"));
    connect(m_background, &QAction::toggled, &m_model, &TrafficModel::setShowInternal);
    m_following = all->addAction(tr("Auto-scroll"), this, &TrafficTools::setFollowing);
    m_following->setCheckable(true);
    m_following->setChecked(true);
    m_grouping = all->addAction(tr("Group by connection"));
    m_grouping->setCheckable(true);
    connect(m_grouping, &QAction::toggled, &m_model, &TrafficModel::setGrouped);
    all->addAction(tr("Colour rules…"), this, &TrafficTools::askForRules);
    m_showsChart = all->addAction(tr("Chart"));
    m_showsChart->setCheckable(true);
    m_showsChart->setChecked(true);
    connect(m_showsChart, &QAction::triggered, this, [this](bool isShown) { m_chartChoice = isShown; });
    setMenu(all);
}

void TrafficTools::setRoomForChart(bool hasRoom) {
    m_showsChart->setChecked(m_chartChoice.value_or(hasRoom));
}

void TrafficTools::setUpHeader() {
    m_columns = menu()->addMenu(brokerscope::icon(QStringLiteral("table")), tr("Columns"));
    connect(m_columns, &QMenu::aboutToShow, this, [this] { fillColumns(*m_columns); });
    QHeaderView* header = m_table.horizontalHeader();
    for (int column = 0; const TrafficColumn& spec : trafficColumns()) {
        if (spec.position >= 0) {
            header->moveSection(column, spec.position);
        }
        ++column;
    }
    header->setSortIndicator(TrafficModel::TimeColumn, Qt::AscendingOrder);
    header->setSortIndicatorShown(true);
    m_table.setSortingEnabled(true);
    connect(header, &QHeaderView::sortIndicatorChanged, this, [this] {
        setFollowing(false);
        m_table.scrollToTop();
    });
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, this,
            [this, header](QPoint at) { m_columns->popup(header->mapToGlobal(at)); });
}

void TrafficTools::addFieldColumn(const QString& path) {
    changeView([&] { setFieldColumns(m_model.fieldColumns() + QStringList{path}); });
}

void TrafficTools::setFieldColumns(QStringList paths) {
    QHeaderView* header = m_table.horizontalHeader();
    paths.removeDuplicates();
    if (paths == m_model.fieldColumns()) {
        return;
    }
    if (header->sortIndicatorSection() >= TrafficModel::ColumnCount) {
        // The reset clears the undo stack, whose command may be running.
        QMetaObject::invokeMethod(
            this, [this] { m_table.sortByColumn(TrafficModel::TimeColumn, Qt::AscendingOrder); }, Qt::QueuedConnection);
    }
    m_model.setFieldColumns(paths);
    header->moveSection(header->visualIndex(TrafficModel::SummaryColumn), header->count() - 1);
}

void TrafficTools::askForColumns() {
    m_columns->popup(mapToGlobal(rect().bottomLeft()));
}

void TrafficTools::fillColumns(QMenu& menu) {
    menu.clear();
    for (int column = 0; column < TrafficModel::SummaryColumn; ++column) {
        QAction* action =
            menu.addAction(m_model.headerData(column, Qt::Horizontal).toString(), this,
                           [this, column](bool isShown) { changeView([&] { m_chosen[column] = isShown; }); });
        action->setCheckable(true);
        action->setChecked(!m_table.isColumnHidden(column));
    }
    for (const QString& path : m_model.fieldColumns()) {
        QStringList others = m_model.fieldColumns();
        others.removeAll(path);
        QAction* action = menu.addAction(path, this, [this, others] { changeView([&] { setFieldColumns(others); }); });
        action->setCheckable(true);
        action->setChecked(true);
    }
    menu.addSeparator();
    menu.addAction(tr("Reset columns"), this, &TrafficTools::resetColumns);
}

void TrafficTools::resetColumns() {
    changeView([this] {
        m_chosen.clear();
        setFieldColumns({});
        m_fitter.setDraggedWidths({});
    });
}

void TrafficTools::changeView(const std::function<void()>& change) {
    const QByteArray before = state();
    change();
    m_changes->push(new ViewChange(*this, before));
}

void TrafficTools::setRoom(int width) {
    m_room = width;
    chooseColumns();
}

void TrafficTools::setShowsClients(bool shown) {
    m_showsClients = shown;
    chooseColumns();
}

// By estimates, so that no column comes or goes with the rows.
void TrafficTools::chooseColumns() {
    const std::map<int, int> dragged = m_fitter.draggedWidths();
    const QFontMetrics metrics = m_table.fontMetrics();
    std::vector<int> wished(TrafficModel::ColumnCount);
    wished.back() = (kMinInfoLetters + kFieldColumnLetters * static_cast<int>(m_model.fieldColumns().size())) *
                    metrics.averageCharWidth();
    for (int column = 0; column < TrafficModel::SummaryColumn; ++column) {
        const auto at = static_cast<std::size_t>(column);
        const int width =
            dragged.contains(column)
                ? dragged.at(column)
                : metrics.horizontalAdvance(QLatin1String(trafficColumns()[at].usualText)) + Metrics::CellRoom;
        const TrafficColumn& spec = trafficColumns()[at];
        const bool isUsual = !spec.isOptional && (!spec.isOfClient || m_showsClients);
        wished[at] = (m_chosen.contains(column) ? m_chosen[column] : isUsual) ? width : 0;
    }
    const std::vector<int> fitted = fitTrafficColumns(wished, m_room);
    for (int column = 0; column < TrafficModel::SummaryColumn; ++column) {
        const auto at = static_cast<std::size_t>(column);
        m_table.setColumnHidden(column, wished[at] == 0 || (fitted[at] == 0 && !m_chosen.contains(column)));
    }
}

void TrafficTools::setFollowing(bool following) {
    m_following->setChecked(following);
    m_follower->setEnabled(following);
    if (following) {
        m_table.scrollToBottom();
    }
}

void TrafficTools::togglePin() {
    if (const auto exchange = m_model.exchange(m_table.currentIndex())) {
        m_changes->push(new MarkChange(m_model, exchange->id, true, m_model.note(exchange->id)));
    }
}

void TrafficTools::askForNote() {
    const auto exchange = m_model.exchange(m_table.currentIndex());
    if (exchange == nullptr) {
        return;
    }
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Note"));
    dialog->setLabelText(tr("Note (shown before the summary, matched by the filter, saved in recordings):"));
    dialog->setTextValue(m_model.note(exchange->id));
    connect(dialog, &QInputDialog::textValueSelected, this, [this, id = exchange->id](const QString& note) {
        m_changes->push(new MarkChange(m_model, id, false, note.trimmed()));
    });
    dialog->open();
}

void TrafficTools::askForRules() {
    auto* dialog = new ColourRulesDialog(m_registry, m_delegate->rules(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &ColourRulesDialog::rulesChosen, this,
            [this](const std::vector<ColourRule>& rules) { changeView([&] { m_delegate->setRules(rules); }); });
    dialog->open();
}

void TrafficTools::stepToProblem(bool backwards) {
    if (const QModelIndex next = m_model.nextProblem(m_table.currentIndex(), backwards); next.isValid()) {
        m_table.selectionModel()->setCurrentIndex(next.siblingAtColumn(TrafficModel::SummaryColumn),
                                                  QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
}

StatisticsPanel& TrafficTools::statistics() const {
    return m_tabs.statistics();
}

void TrafficTools::showStatistics() {
    if (m_tabs.selector().currentIndex() == TrafficTabs::StatisticsTab) {
        statistics().count();
    }
    m_tabs.selector().setCurrentIndex(TrafficTabs::StatisticsTab);
}

QByteArray TrafficTools::state() const {
    QJsonObject all;
    for (const auto& [column, isShown] : m_chosen) {
        all[QStringLiteral("shown%1").arg(column)] = isShown;
    }
    for (const auto& [column, width] : m_fitter.draggedWidths()) {
        if (column < TrafficModel::SummaryColumn) {
            all[QStringLiteral("width%1").arg(column)] = width;
        }
    }
    QJsonArray rules;
    for (const ColourRule& rule : m_delegate->rules()) {
        rules.append(QJsonArray{rule.text, rule.tint});
    }
    all[u"rules"] = rules;
    if (!m_model.fieldColumns().isEmpty()) {
        all[u"fields"] = QJsonArray::fromStringList(m_model.fieldColumns());
    }
    all[u"grouped"] = m_model.isGrouped();
    if (m_chartChoice) {
        all[u"chart"] = *m_chartChoice;
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact);
}

void TrafficTools::restoreState(const QByteArray& state) {
    const QJsonObject all = QJsonDocument::fromJson(state).object();
    m_chosen.clear();
    std::map<int, int> widths = m_fitter.draggedWidths();
    std::erase_if(widths, [](const auto& dragged) { return dragged.first < TrafficModel::SummaryColumn; });
    for (int column = 0; column < TrafficModel::SummaryColumn; ++column) {
        if (const QJsonValue shown = all[QStringLiteral("shown%1").arg(column)]; shown.isBool()) {
            m_chosen[column] = shown.toBool();
        }
        if (const int width = all[QStringLiteral("width%1").arg(column)].toInt(); width > 0) {
            widths[column] = width;
        }
    }
    std::vector<ColourRule> rules;
    for (const QJsonValue stored : all[u"rules"].toArray()) {
        if (auto rule = ColourRule::parse(m_registry, stored[0].toString(), stored[1].toInt())) {
            rules.push_back(std::move(*rule));
        }
    }
    setFieldColumns(all[u"fields"].toVariant().toStringList());
    m_fitter.setDraggedWidths(widths);
    m_delegate->setRules(rules);
    m_grouping->setChecked(all[u"grouped"].toBool());
    m_chartChoice = all[u"chart"].isBool() ? std::optional(all[u"chart"].toBool()) : std::nullopt;
    m_showsChart->setChecked(m_chartChoice.value_or(m_showsChart->isChecked()));
    chooseColumns();
}

}  // namespace brokerscope

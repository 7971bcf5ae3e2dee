#include "ui/pages/compose/history/history_panel.h"

#include "core/capture/exchange_fields.h"
#include "core/capture/history_search.h"
#include "core/capture/identify/exchange_cause.h"
#include "ui/models/base/local_zone.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/two_line_delegate.h"
#include "ui/parts/unknown_results_bar.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/row_keys.h"

#include <QAction>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include <tuple>

namespace brokerscope {
namespace {

constexpr int kHistoryTypingMs = 250;
constexpr int kHistoryTickMs = 200;

class HistoryDelegate : public TwoLineDelegate {
public:
    using TwoLineDelegate::TwoLineDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyleOptionViewItem indented = option;
        if (index.data(HistoryModel::InSeriesRole).toBool()) {
            indented.rect.setLeft(option.rect.left() + Metrics::IconSize);
        }
        TwoLineDelegate::paint(painter, indented, index);
    }
};

QString removalText(std::size_t count) {
    return HistoryPanel::tr("%1 removed.")
        .arg(countText(count, HistoryPanel::tr("request"), HistoryPanel::tr("requests")));
}

}  // namespace

HistoryPanel::HistoryPanel(const ReadingContext& context, RequestHistory& history, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_history(history)
    , m_model(new HistoryModel(context.registry(), this))
    , m_list(new QListView(this))
    , m_filter(new FilterField(tr("Filter: api:Fetch error!=NONE…"), exchangeVocabulary(context.registry()), this))
    , m_messages(new MessageBar(this))
    , m_unknown(new UnknownResultsBar(this)) {
    m_messages->setNarrow();
    m_unknown->setNarrow();
    connect(m_unknown, &UnknownResultsBar::filterRequested, this, &HistoryPanel::setFilterText);
    setUpList();
    m_typing.setSingleShot(true);
    m_typing.setInterval(kHistoryTypingMs);
    m_ticking.setInterval(kHistoryTickMs);
    connect(m_filter, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(m_filter, &FilterField::resultsWanted, m_list, [this] { m_list->setFocus(Qt::ShortcutFocusReason); });
    connect(&m_typing, &QTimer::timeout, this, &HistoryPanel::search);
    connect(&m_ticking, &QTimer::timeout, this, &HistoryPanel::updateStatus);
    connect(&m_history, &RequestHistory::changed, this, &HistoryPanel::takeHistory);
    connect(m_messages, &MessageBar::cleared, this, &HistoryPanel::finishRemovals);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    auto* margins = new QVBoxLayout;
    margins->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    margins->setSpacing(Metrics::Spacing);
    margins->addWidget(m_filter);
    margins->addWidget(m_messages);
    margins->addWidget(m_unknown);
    layout->addLayout(margins);
    layout->addWidget(m_list, 1);
    layout->addWidget(makeFooter());
    takeHistory();
}

HistoryPanel::~HistoryPanel() {
    if (!m_removals.empty()) {
        std::ignore = m_removedFrom->remove(removedIds());  // nobody is left to tell; they are listed again next time
    }
}

void HistoryPanel::setUpList() {
    m_list->setModel(m_model);
    m_list->setAccessibleName(tr("History"));
    m_list->setItemDelegate(new HistoryDelegate(
        {HistoryModel::WhenRole, HistoryModel::InfoRole, HistoryModel::OutcomeRole, HistoryModel::OutcomeKindRole},
        m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformItemSizes(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    connect(m_list, &QListView::clicked, this, [this] {
        if (m_list->selectionModel()->selectedIndexes().size() == 1) {
            openChosen();
        }
    });
    m_nothing = new ListPlaceholder(*m_list, {});
    connect(m_list, &QListView::activated, this, [this](const QModelIndex& index) {
        // The first click of a double click has expanded it.
        if (!m_model->isSeries(index) || QGuiApplication::mouseButtons() == Qt::NoButton) {
            openChosen();
        }
    });
    m_list->installEventFilter(this);
}

bool HistoryPanel::eventFilter(QObject* watched, QEvent* event) {
    const auto* press = event->type() == QEvent::KeyPress ? dynamic_cast<QKeyEvent*>(event) : nullptr;
    if (press == nullptr || press->modifiers().testFlag(Qt::AltModifier) ||
        (press->key() != Qt::Key_Left && press->key() != Qt::Key_Right)) {
        return QWidget::eventFilter(watched, event);
    }
    QModelIndex row = m_list->currentIndex();
    while (press->key() == Qt::Key_Left && row.data(HistoryModel::InSeriesRole).toBool()) {
        row = row.siblingAtRow(row.row() - 1);
    }
    if (m_model->isSeries(row)) {
        m_list->setCurrentIndex(row);
        m_model->setExpanded(row, press->key() == Qt::Key_Right);
    }
    return true;
}

QWidget* HistoryPanel::makeFooter() {
    auto* footer = new QWidget(this);
    m_status = new ElidedLabel({}, ElidedLabel::Rank::Muted, footer);
    m_more = new QToolButton(footer);
    m_more->setIcon(icon(QStringLiteral("more")));
    m_more->setAutoRaise(true);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setToolTip(tr("History actions"));
    m_more->setAccessibleName(m_more->toolTip());
    auto* menu = new QMenu(m_more);
    menu->addAction(icon(QStringLiteral("compose")), tr("Open in Compose"), this, &HistoryPanel::openChosen);
    QAction* remove =
        menu->addAction(icon(QStringLiteral("delete")), tr("Remove from history"), this, &HistoryPanel::removeChosen);
    remove->setShortcutContext(Qt::WidgetShortcut);
    RowKeys::follow(*remove, RowCommand::Remove, *m_list);
    menu->addAction(icon(QStringLiteral("save")), tr("Save to collection"), this, &HistoryPanel::saveSelected);
    menu->addSeparator();
    menu->addAction(tr("Clear history"), this, &HistoryPanel::removeAll);
    m_more->setMenu(menu);
    m_list->addActions(menu->actions());
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
    auto* layout = new QHBoxLayout(footer);
    layout->setContentsMargins(Metrics::Margin, 0, Metrics::Spacing, Metrics::Spacing);
    layout->addWidget(m_status, 1);
    layout->addWidget(m_more);
    return footer;
}

void HistoryPanel::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void HistoryPanel::setFilterText(const QString& text) {
    m_filter->setText(text);
    search();
}

void HistoryPanel::setCluster(const std::shared_ptr<const ClusterSnapshot>& cluster) {
    m_model->setCluster(cluster);
    if (cluster != nullptr && m_history.learnTopicNames(*cluster)) {
        m_model->forgetInfos();
        m_list->viewport()->update();
        search();
    }
}

void HistoryPanel::takeHistory() {
    const auto& file = m_history.file();
    m_model->setInfoSource([load = m_history.loader(), context = m_context.frozen()](HistoryId id) {
        const auto exchange = load(id);
        if (!exchange) {
            return QString();
        }
        return visibleText(
            QString::fromStdString(infoWithCause(context.registry(), **exchange, SchemaChoice(), context.limits()).text)
                .simplified());
    });
    m_model->setList(file ? file->list() : nullptr);
    const QString problem = m_history.problem();
    if (!problem.isEmpty() && problem != m_messages->cause()) {
        tell(problem);
    }
    m_more->setEnabled(file != nullptr);
    // What came meanwhile may pass the filter as well.
    if (!m_filter->text().trimmed().isEmpty() && !m_searching.isRunning() && newest() != m_newest) {
        search();
    }
    updateStatus();
}

// By count alone a full history never has a new one.
HistoryId HistoryPanel::newest() const {
    const auto list = m_history.file() ? m_history.file()->list() : nullptr;
    return list && !list->empty() ? list->back().id : HistoryId::None;
}

void HistoryPanel::tell(const QString& problem) {
    m_messages->showMessage(StatusKind::Warning, problem);
    if (!m_history.file() && !m_history.path().isEmpty()) {
        connect(m_messages->addAction(tr("Retry")), &QPushButton::clicked, this, [this] {
            m_messages->clear();
            m_history.retryOpening();
            updateStatus();
        });
    }
}

void HistoryPanel::search() {
    m_typing.stop();
    m_ticking.stop();
    m_searching.cancel();
    FilterVocabulary vocabulary = exchangeVocabulary(m_context.registry());
    vocabulary.zone = localZone();
    auto filter = Filter::parse(m_filter->text().toStdString(), vocabulary);
    m_filter->setProblem(filter ? nullptr : &filter.error());
    const auto& file = m_history.file();
    if (!filter || !file) {
        updateStatus();
        return;
    }
    m_searched = m_model->keptCount();
    m_newest = newest();
    if (m_filter->text().trimmed().isEmpty()) {
        m_model->setFound(std::nullopt);
        m_unknown->report(*filter, {});
        updateStatus();
        return;
    }
    m_looked = std::make_shared<Looked>();
    m_ticking.start();
    m_searching.start(
        this,
        [context = m_context.frozen(), file, filter = *filter, looked = m_looked,
         names = m_history.topicNames()](const CancelToken& cancel) {
            const auto progress = [&looked](std::uint64_t count) { looked->count = count; };
            return searchHistory(*file, context.registry(), filter, {}, context.limits(), cancel, progress, names);
        },
        [this, filter = *filter](const HistorySearch& found) { takeFound(filter, found); });
    updateStatus();
}

void HistoryPanel::takeFound(const Filter& filter, const HistorySearch& found) {
    m_unknown->report(filter, found.tally.unknownText("request"));
    m_emptyResult = emptyResultText(filter, found.tally, "request");
    m_ticking.stop();
    m_model->setFound(std::set<HistoryId>(found.found.begin(), found.found.end()));
    takeHistory();
}

QString HistoryPanel::status() const {
    return m_status->text();
}

QString HistoryPanel::placeholderText() const {
    if (m_filter->text().trimmed().isEmpty()) {
        return tr("Sent requests and their responses appear here and are saved between sessions.");
    }
    return m_emptyResult;
}

void HistoryPanel::updateStatus() {
    const auto& file = m_history.file();
    tellJob(*this, m_searching.isRunning() ? tr("searching history") : QString(), [this] { setFilterText({}); });
    m_nothing->setText(m_searching.isRunning() || !file ? QString() : placeholderText());
    if (!file) {
        m_status->setText(m_history.isOpening() ? tr("Loading history…") : tr("History is not being saved."));
        return;
    }
    const HistoryStatus kept = file->status();
    QString text = tr("%1 of max %2 · %3 of %4")
                       .arg(grouped(static_cast<std::int64_t>(kept.count)),
                            countText(kept.limits.count, tr("request"), tr("requests")), bytesCountText(kept.bytes),
                            bytesCountText(kept.limits.bytes));
    if (kept.evicted > 0) {
        text += tr(" · %1 oldest dropped").arg(grouped(static_cast<std::int64_t>(kept.evicted)));
    }
    if (m_searching.isRunning()) {
        text = tr("searched %1 of %2")
                   .arg(grouped(static_cast<std::int64_t>(m_looked->count)),
                        countText(m_searched, tr("request"), tr("requests")));
    } else if (!m_filter->problem().isEmpty()) {
        text = tr("Invalid filter");
    } else if (!m_filter->text().trimmed().isEmpty()) {
        text = tr("%1 of %2")
                   .arg(grouped(static_cast<std::int64_t>(m_model->listedCount())),
                        countText(kept.count, tr("request"), tr("requests")));
    }
    const QString path =
        m_history.file() != nullptr ? QString::fromStdString(m_history.file()->path()) : m_history.path();
    QString tip = tr("%1\nStored in %2, with secrets masked.").arg(text, path);
    if (path != m_history.path()) {
        text = tr("%1 of this process").arg(text);
        tip += tr("\nAnother Brokerscope has the main history open. The two histories are merged at the next start.");
    }
    m_status->setText(text);
    m_status->setToolTip(tip);
}

void HistoryPanel::openChosen() {
    const QModelIndex current = m_list->currentIndex();
    m_model->setExpanded(current, !m_model->isExpanded(current));
    const HistoryId id = m_model->idAt(current);
    if (id == HistoryId::None) {
        return;
    }
    m_loading.start(
        this, [load = m_history.loader(), id](const CancelToken& /*cancel*/) { return load(id); },
        [this](const Result<std::shared_ptr<const Exchange>>& loaded) {
            if (loaded) {
                Q_EMIT exchangeWanted(*loaded, (*loaded)->isRequestMasked);
            } else {
                tell(QString::fromStdString(loaded.error().text()));
            }
        });
}

std::vector<HistoryId> HistoryPanel::selectedIds() const {
    std::set<HistoryId> ids;
    for (const QModelIndex& index : m_list->selectionModel()->selectedIndexes()) {
        const std::vector<HistoryId> ofRow = m_model->idsAt(index);
        ids.insert(ofRow.begin(), ofRow.end());
    }
    return {ids.begin(), ids.end()};
}

void HistoryPanel::saveSelected() {
    std::vector<HistoryId> ids = selectedIds();
    if (ids.empty()) {
        return;
    }
    // The history has them in the order of their responses.
    std::ranges::stable_sort(ids, {}, [this](HistoryId id) { return m_model->summaryOf(id)->wallMs; });
    const auto load = [ids, read = m_history.loader()](std::size_t position) {
        return read(ids[position]).value_or(nullptr);
    };
    Q_EMIT saveRequested({QStringLiteral("history"), ids.size(), load, true});
}

void HistoryPanel::removeChosen() {
    remove(selectedIds());
}

void HistoryPanel::removeAll() {
    remove(m_model->unhidden());
}

void HistoryPanel::remove(std::vector<HistoryId> ids) {
    if (ids.empty()) {
        return;
    }
    if (m_removals.empty()) {
        m_messages->showMessage(StatusKind::Info, removalText(ids.size()),
                                tr("Removal becomes permanent when this message or the history is closed."));
        connect(m_messages->addUndo(), &QPushButton::clicked, this, &HistoryPanel::undoRemoval);
    }
    m_removedFrom = m_history.file();
    m_model->setHidden(ids, true);
    m_removals.push_back(std::move(ids));
    m_list->setFocus();
    tellRemovals();
}

void HistoryPanel::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!m_removals.empty()) {
        m_messages->clear();
    }
}

void HistoryPanel::undoRemoval() {
    m_model->setHidden(m_removals.back(), false);
    m_removals.pop_back();
    tellRemovals();
}

void HistoryPanel::tellRemovals() {
    if (m_removals.empty()) {
        m_messages->clear();
    } else {
        m_messages->setCause(removalText(removedIds().size()));
    }
    updateStatus();
}

std::vector<HistoryId> HistoryPanel::removedIds() const {
    std::vector<HistoryId> ids;
    for (const auto& removal : m_removals) {
        ids.insert(ids.end(), removal.begin(), removal.end());
    }
    return ids;
}

void HistoryPanel::finishRemovals() {
    const std::vector<HistoryId> ids = removedIds();
    if (ids.empty()) {
        return;
    }
    m_removals.clear();
    whenDone(onPool([file = m_removedFrom, ids] { return file->remove(ids); }), this,
             [this, ids](const Result<void>& removed) {
                 if (!removed) {
                     m_model->setHidden(ids, false);
                     tell(QString::fromStdString(removed.error().text()));
                 }
                 takeHistory();
             });
}

}  // namespace brokerscope

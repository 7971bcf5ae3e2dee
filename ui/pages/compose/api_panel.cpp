#include "ui/pages/compose/api_panel.h"

#include "ui/models/base/roles.h"
#include "ui/parts/api_delegate.h"
#include "ui/style/metrics.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QTreeView>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

constexpr int kLeastWidth = 210;

}  // namespace

ApiPanel::ApiPanel(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent), m_model(new ApiListModel(registry, this)), m_filtered(new ApiFilterModel(this)) {
    m_filtered->setSourceModel(m_model);
    setUpFilter();
    setUpView();
    setMinimumWidth(kLeastWidth);
    m_view->installEventFilter(this);
    m_filter->installEventFilter(this);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    auto* margins = new QHBoxLayout;
    margins->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    margins->addWidget(m_filter);
    layout->addLayout(margins);
    layout->addWidget(m_view, 1);
}

void ApiPanel::setUpFilter() {
    m_filter = new SearchField(tr("Name, key or field…"), this);
    m_filter->setAccessibleName(tr("Filter APIs by name, key or field"));
    connect(m_filter, &QLineEdit::textChanged, this,
            [this](const QString& text) { keepChoice([this, &text] { m_filtered->setFilterText(text); }); });
    connect(m_filter, &SearchField::resultsWanted, this, &ApiPanel::goToList);
}

void ApiPanel::setUpView() {
    m_view = new QTreeView(this);
    m_view->setModel(m_filtered);
    m_view->setAccessibleName(tr("API list"));
    m_view->setHeaderHidden(true);
    m_view->setRootIsDecorated(false);
    m_view->setIndentation(0);
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setItemDelegate(new ApiDelegate(m_view));
    m_view->setUniformRowHeights(true);
    m_view->setExpandsOnDoubleClick(true);
    m_view->header()->setStretchLastSection(false);
    m_view->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_view->hideColumn(1);  // the tooltip has the key and the versions
    m_view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_view->expandAll();
    connect(m_view, &QTreeView::clicked, this, &ApiPanel::apiClicked);
    new ListPlaceholder(*m_view, tr("No matching APIs."));
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& current) {
        const QVariant key = current.data(Role::ApiKeyRole);
        if (key.isValid() && !m_isKeepingChoice) {
            m_chosen = key.toInt();
            Q_EMIT apiChosen(*m_chosen);
        }
    });
}

void ApiPanel::markResponse(int apiKey, bool hasFailed) {
    QSet<int>& failures = static_cast<ApiDelegate*>(m_view->itemDelegate())->failures();
    if (hasFailed) {
        failures.insert(apiKey);
    } else {
        failures.remove(apiKey);
    }
    m_view->viewport()->update();
}

void ApiPanel::clearMarks() {
    static_cast<ApiDelegate*>(m_view->itemDelegate())->failures().clear();
    m_view->viewport()->update();
}

QSize ApiPanel::sizeHint() const {
    const int longName = fontMetrics().horizontalAdvance(QStringLiteral("AlterPartitionReassignments"));
    return {longName + Metrics::CellRoom + style()->pixelMetric(QStyle::PM_ScrollBarExtent),
            QWidget::sizeHint().height()};
}

void ApiPanel::setVersions(const BrokerVersions* versions) {
    if (!versions) {
        keepChoice([this] { m_model->setBroker(std::nullopt); });
        return;
    }
    ApiListModel::BrokerRanges ranges;
    for (const AdvertisedApi& api : versions->apis) {
        ranges.emplace(api.key, api.versions);
    }
    keepChoice([this, &ranges] { m_model->setBroker(std::move(ranges)); });
}

// A view whose current row goes takes another one, which nobody chose: what is chosen stays, in the list or not.
void ApiPanel::keepChoice(const std::function<void()>& change) {
    m_isKeepingChoice = true;
    change();
    m_view->expandAll();
    const QModelIndex kept = m_chosen ? m_filtered->mapFromSource(m_model->indexOfKey(*m_chosen)) : QModelIndex();
    if (kept.isValid()) {
        m_view->setCurrentIndex(kept);
    } else {
        m_view->selectionModel()->clear();
    }
    m_isKeepingChoice = false;
    showWithHeading(m_view->currentIndex());
    m_view->viewport()->update();
}

// Brings the heading of its family into view as well, where there is room for both.
void ApiPanel::showWithHeading(const QModelIndex& index) {
    if (!index.isValid()) {
        return;
    }
    m_view->scrollTo(index);
    const QModelIndex heading = index.parent();
    const int top = heading.isValid() ? m_view->visualRect(heading).top() : 0;
    if (top < 0 && m_view->visualRect(index).bottom() - top < m_view->viewport()->height()) {
        m_view->scrollTo(heading, QAbstractItemView::PositionAtTop);
    }
}

void ApiPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showWithHeading(m_view->currentIndex());
}

void ApiPanel::choose(int apiKey) {
    const QModelIndex source = m_model->indexOfKey(apiKey);
    if (!source.isValid()) {
        return;
    }
    if (!m_filtered->mapFromSource(source).isValid()) {
        m_filter->clear();
    }
    m_chosen = apiKey;
    const QModelIndex index = m_filtered->mapFromSource(source);
    if (m_view->currentIndex() == index) {
        return;  // chosen in the list itself, which stays where it is
    }
    m_view->setCurrentIndex(index);
    showWithHeading(index);
}

void ApiPanel::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void ApiPanel::goToList() {
    // The filter also finds the names of fields, but an API whose name starts with the text is meant first.
    const QModelIndex family = m_filtered->index(0, 0);
    QModelIndex best = m_view->currentIndex().isValid() ? m_view->currentIndex() : m_filtered->index(0, 0, family);
    if (const QString text = m_filter->text().trimmed(); !text.isEmpty()) {
        for (const Qt::MatchFlag kind : {Qt::MatchStartsWith, Qt::MatchFixedString}) {
            QModelIndexList named = m_filtered->match(family, Qt::DisplayRole, text, -1, kind | Qt::MatchRecursive);
            named.removeIf([](const QModelIndex& index) { return !index.parent().isValid(); });
            best = named.value(0, best);
        }
    }
    m_view->setCurrentIndex(best);
    m_view->setFocus(Qt::ShortcutFocusReason);
}

bool ApiPanel::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Return && key != Qt::Key_Enter) {
        return QWidget::eventFilter(watched, event);
    }
    if (watched == m_filter) {
        goToList();
    }
    if (!m_view->currentIndex().data(Role::ApiKeyRole).isValid()) {
        return false;
    }
    Q_EMIT formRequested();
    return true;
}

}  // namespace brokerscope

#include "ui/pages/cluster/attention_panel.h"

#include "ui/models/base/column_model.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/tables/plain_table.h"

#include <QApplication>
#include <QDateTime>
#include <QHeaderView>
#include <QScrollBar>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

constexpr int kMaxAttentionRows = 6;
constexpr int kMaxEarlierRows = 2;  // the brokers need the room
constexpr int kAttentionTextColumn = 1;

QVariant attentionIcon(const AttentionItem* item, int role) {
    if (role == Qt::DecorationRole && item->kind != StatusKind::Neutral) {
        return icon(statusIconName(item->kind), statusIconRole(item->kind));
    }
    return role == Qt::AccessibleDescriptionRole ? statusName(item->kind) : QVariant();
}

QString attentionTime(const AttentionItem* item) {
    return item->timeMs > 0 ? QDateTime::fromMSecsSinceEpoch(item->timeMs).toString(u"HH:mm") : QString();
}

QString attentionLink(const AttentionItem* item) {
    const QStringList texts{QString(), AttentionPanel::tr("Open in Topics"), AttentionPanel::tr("Open timeline"),
                            AttentionPanel::tr("Open Groups"), AttentionPanel::tr("Open in Traffic")};
    return texts.at(static_cast<int>(item->link));
}

std::vector<TableColumn<const AttentionItem*>> attentionColumns() {
    return {
        {.title = AttentionPanel::tr("Subject"), .text = &AttentionItem::subject, .other = attentionIcon},
        {.title = AttentionPanel::tr("Problem"),
         .text = &AttentionItem::text,
         .other = [](const AttentionItem* item,
                     int role) { return role == Qt::ToolTipRole ? item->details.trimmed() : QVariant(); }},
        {.title = AttentionPanel::tr("Time"), .text = attentionTime, .other = nullptr},
        {.title = AttentionPanel::tr("Link"),
         .text = attentionLink,
         .other =
             [](const AttentionItem*, int role) {
                 return role == Qt::ForegroundRole ? QVariant(QApplication::palette().link()) : QVariant();
             }},
    };
}

}  // namespace

class AttentionPanel::Model : public ColumnModel<const AttentionItem*> {
public:
    explicit Model(QObject* parent) : ColumnModel(attentionColumns(), parent) {}

    const std::vector<AttentionItem>& items() const { return m_items; }
    void setItems(std::vector<AttentionItem> items) {
        beginResetModel();
        m_items = std::move(items);
        endResetModel();
    }

    std::size_t rowTotal() const override { return m_items.size(); }
    const AttentionItem* rowAt(int row) const override { return &m_items.at(static_cast<std::size_t>(row)); }

private:
    std::vector<AttentionItem> m_items;
};

AttentionPanel::AttentionPanel(QWidget* parent)
    : QWidget(parent)
    , m_model(new Model(this))
    , m_table(makePlainTable(*m_model, nullptr, tr("Needs attention"), this))
    , m_panel(new TitledPanel(tr("Needs attention"), m_table, this)) {
    m_table->horizontalHeader()->hide();
    growColumns(*m_table).setStretchedColumn(kAttentionTextColumn);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_panel);
    followFont(*this, [this] { fitToItems(); });
    const auto follow = [this](const QModelIndex& index) {
        // A copy, since following the link may replace the items.
        Q_EMIT linkActivated(AttentionItem(*m_model->rowAt(index.row())));
    };
    connect(m_table, &QTableView::activated, this, follow);
    connect(m_table, &QTableView::clicked, this, follow);
}

void AttentionPanel::setItems(std::vector<AttentionItem> items) {
    if (items == m_model->items()) {
        return;
    }
    const QModelIndex current = m_table->currentIndex();
    const AttentionItem selected = current.isValid() ? *m_model->rowAt(current.row()) : AttentionItem();
    const auto same = std::ranges::find_if(items,
                                           [&selected](const AttentionItem& item) {
                                               return item.subject == selected.subject && item.link == selected.link;
                                           }) -
                      items.begin();
    const auto problems =
        std::ranges::count_if(items, [](const AttentionItem& item) { return item.kind >= StatusKind::Warning; });
    const int scrolled = m_table->verticalScrollBar()->value();
    m_model->setItems(std::move(items));
    m_table->setCurrentIndex(m_model->index(static_cast<int>(same), 0));
    m_table->verticalScrollBar()->setValue(scrolled);
    m_panel->setRemark(problems > 0 ? QString::number(problems) : QString());
    fitToItems();
}

void AttentionPanel::fitToItems() {
    const auto earlier =
        static_cast<int>(std::ranges::count(m_model->items(), StatusKind::Neutral, &AttentionItem::kind));
    const int rows = m_model->rowCount() - std::max(0, earlier - kMaxEarlierRows);
    m_table->setFixedHeight((std::clamp(rows, 1, kMaxAttentionRows) * rowHeight()) + (2 * m_table->frameWidth()));
}

}  // namespace brokerscope

#include "ui/pages/topics/state/key_history_panel.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/search_summary.h"
#include "ui/pages/topics/state/change_delegate.h"
#include "ui/pages/topics/state/key_record_model.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <optional>

namespace brokerscope {

// What is worked out for one record.
struct KeyHistoryPanel::MadeHistory {
    std::optional<KeyRecords> records;  // nothing: it is about nothing, or there is a failure
    QString failure;
    QString faults;
};

KeyHistoryPanel::MadeHistory KeyHistoryPanel::historyOf(SharedHistory& shared, std::int64_t offset,
                                                        const TopicNameOf& nameOf, const CancelToken& cancel) {
    MadeHistory made;
    const auto history = shared.get(cancel);
    if (!history) {
        made.failure = QString::fromStdString(history.error().text());
        return made;
    }
    made.faults = faultsText(**history);
    auto records = keyRecordsOf(**history, offset, nameOf, cancel);
    if (records) {
        made.records = std::move(*records);
    } else {
        made.failure = QString::fromStdString(records.error().text());
    }
    return made;
}

KeyHistoryPanel::KeyHistoryPanel(QWidget* parent)
    : QWidget(parent)
    , m_bar(new TitleBar({}, TitleBar::Height::Panel, this))
    , m_offer(new QPushButton(m_bar))
    , m_model(new KeyRecordModel(this)) {
    setUpTable();
    m_bar->addAfter(m_offer);
    m_offer->hide();
    connect(m_offer, &QPushButton::clicked, this, &KeyHistoryPanel::historyRequested);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_table, 1);
}

void KeyHistoryPanel::setUpTable() {
    m_table = makePlainTable(*m_model, "records-with-this-key", tr("Records with this key"), this);
    m_table->setItemDelegate(new ChangeDelegate(KeyRecordModel::ChosenRole, m_table));
    growColumns(*m_table);
    m_table->setColumnHidden(KeyRecordModel::HolderColumn, true);
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& index) {
        if (m_place.isValid()) {
            Q_EMIT recordWanted(m_place.batch().partition, index.data(KeyRecordModel::OffsetRole).toLongLong());
        }
    });
}

void KeyHistoryPanel::say(const QString& sentence) {
    m_model->clear();
    m_bar->setHeading({});
    m_bar->setFacts(sentence);
}

void KeyHistoryPanel::setCoverage(const RowCoverage& coverage, bool hasDroppedRows) {
    m_coverage = coverage;
    m_hasDroppedRows = hasDroppedRows;
}

QString KeyHistoryPanel::coverageText() const {
    if (!m_coverage.hasStart) {
        return m_hasDroppedRows ? tr(" · earlier records were dropped at the row limit")
                                : tr(" · earlier records were not read");
    }
    return m_coverage.hasEnd ? QString() : tr(" · later records were not read");
}

void KeyHistoryPanel::show(const TopicRowsModel::Place& place, std::shared_ptr<SharedHistory> history) {
    m_work.cancel();
    m_place = place;
    m_history = std::move(history);
    const bool isStopped = m_coverage.progress == RowProgress::Done && !m_coverage.hasEnd;
    m_offer->setVisible(m_history != nullptr && (!m_coverage.hasHistory() || isStopped) &&
                        (!m_hasDroppedRows || m_coverage.hasOnlyMatches));
    m_offer->setText(withSize(tr("Read the whole history"), m_coverage.partition ? m_coverage.partitionBytes : -1));
    if (m_history != nullptr && (m_coverage.hasOnlyMatches || m_coverage.hasOnlyLatest)) {
        m_history.reset();
        m_isDue = false;
        say(m_coverage.hasOnlyLatest ? tr("Only the latest record of each key was kept.")
                                     : tr("Only the records that match the filter were kept."));
        return;
    }
    if (m_history != nullptr && m_coverage.omittedRecords > 0) {
        m_history.reset();
        m_isDue = false;
        say(tr("Most commits were only counted."));
        return;
    }
    if (m_history == nullptr) {
        m_isDue = false;
        say(place.isValid() ? tr("Key history is available for internal topics only.")
                            : tr("Select a record to see the history of its key."));
        return;
    }
    work();
}

void KeyHistoryPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (m_isDue) {
        work();
    }
}

void KeyHistoryPanel::work() {
    m_isDue = m_history != nullptr && !isVisible();
    if (m_history == nullptr || m_isDue) {
        return;
    }
    m_bar->setFacts(tr("computing…"));
    m_work.start(
        this,
        [history = m_history, offset = m_place.row->offset, nameOf = m_nameOf](const CancelToken& cancel) {
            return historyOf(*history, offset, nameOf, cancel);
        },
        [this](const MadeHistory& made) { take(made); });
}

void KeyHistoryPanel::take(const MadeHistory& made) {
    if (!made.records) {
        const QString why = !made.failure.isEmpty()     ? made.failure
                            : m_place.batch().isControl ? tr("A transaction marker has no key history.")
                                                        : tr("Cannot decode this record's key.");
        say(made.faults.isEmpty() ? why : why + QStringLiteral(" · ") + made.faults);
        return;
    }
    const KeyRecords& records = *made.records;
    QString facts = countText(records.records.size() + records.earlier, tr("record"), tr("records"));
    facts += coverageText();
    if (records.earlier > 0) {
        facts += tr(" · showing the latest %1").arg(grouped(static_cast<std::int64_t>(records.records.size())));
    }
    if (records.isOfCommits) {
        facts += tr(" · assignments from the group's records");
    }
    facts += made.faults.isEmpty() ? QString() : QStringLiteral(" · ") + made.faults;
    m_bar->setHeading(QString::fromStdString(deletionText(records.object, records.path)));
    m_bar->setFacts(facts);
    m_model->setRecords(records, m_place.row->offset, m_history->context());
    m_table->setColumnHidden(KeyRecordModel::HolderColumn, !records.isOfCommits);
    const QModelIndex chosen = m_model->indexOf(m_place.row->offset);
    m_table->setCurrentIndex(chosen);
    m_table->scrollTo(chosen, QAbstractItemView::PositionAtCenter);
}

}  // namespace brokerscope

#include "ui/pages/topics/state/state_panel.h"

#include "ui/models/base/local_zone.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/search_summary.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/state/change_delegate.h"
#include "ui/pages/topics/state/folded_state.h"
#include "ui/pages/topics/state/moment_bar.h"
#include "ui/pages/topics/state/state_models.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSlider>
#include <QSplitter>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kStateObjectsHeight = 130;
constexpr int kStateFactsHeight = 390;

// What is worked out for one request.
struct MadeMoment {
    std::shared_ptr<PartitionHistory> history;
    std::shared_ptr<const RecordedState> moment;
    QString failure;
};

enum class ComparedWith : int { RecordBefore, Beginning, Mark };

}  // namespace

StatePanel::StatePanel(QWidget* parent)
    : QWidget(parent)
    , m_bar(new TitleBar({}, TitleBar::Height::Panel, this))
    , m_comparison(new SegmentedControl({tr("Previous record"), tr("Start"), tr("Bookmark")}, m_bar))
    , m_moments(new MomentBar(this))
    , m_offer(new QPushButton(m_bar))
    , m_objects(new StateObjectModel(this))
    , m_facts(new StateFactModel(this)) {
    setUpTables();
    m_comparison->setAccessibleName(tr("Compare with"));
    m_comparison->setItemEnabled(static_cast<int>(ComparedWith::Mark), false);
    m_bar->addAfter(m_offer);
    m_bar->addAfter(m_comparison);
    m_offer->hide();
    auto* tables = new QSplitter(Qt::Vertical, this);
    tables->addWidget(m_objectTable);
    tables->addWidget(m_factTable);
    tables->setChildrenCollapsible(false);
    keepSizes(*tables, "statePanel/rows");
    tables->setSizes({kStateObjectsHeight, kStateFactsHeight});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_moments);
    layout->addWidget(tables, 1);
    connect(m_comparison, &SegmentedControl::currentIndexChanged, this, &StatePanel::work);
    connect(m_moments, &MomentBar::offsetWanted, this, [this](std::int64_t offset) {
        m_moments->field().clear();
        goTo(offset, std::abs(offset - m_offset) != 1);
    });
    connect(m_moments, &MomentBar::textWanted, this, &StatePanel::goToText);
    connect(m_moments, &MomentBar::markWanted, this, &StatePanel::mark);
    connect(m_offer, &QPushButton::clicked, this, &StatePanel::takeOffer);
    connect(&m_fold, &TopicFold::progressed, this, &StatePanel::showFoldProgress);
    connect(&m_fold, &TopicFold::finished, this, &StatePanel::finishFold);
}

void StatePanel::setUpTables() {
    m_objectTable = makePlainTable(*m_objects, "objects-of-the-state", tr("Objects of the state"), this);
    m_factTable = makePlainTable(*m_facts, "fields-of-the-selected-object", tr("Fields of the selected object"), this);
    m_objectTable->setItemDelegate(new ChangeDelegate(StateObjectModel::ChangedRole, m_objectTable));
    m_factTable->setItemDelegate(new ChangeDelegate(StateFactModel::ChangedRole, m_factTable));
    growColumns(*m_objectTable).setStretchedColumn(StateObjectModel::ObjectColumn);
    growColumns(*m_factTable).setStretchedColumn(StateFactModel::ValueColumn);
    // Values have the whole width unless there is an earlier one to show.
    connect(m_facts, &QAbstractItemModel::modelReset, this, [this] {
        bool hasBefore = false;
        for (int row = 0; row < m_facts->rowCount() && !hasBefore; ++row) {
            hasBefore = !m_facts->index(row, StateFactModel::BeforeColumn).data().toString().isEmpty();
        }
        m_factTable->setColumnHidden(StateFactModel::BeforeColumn, !hasBefore);
    });
    connect(m_objectTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &StatePanel::showObject);
    connect(m_factTable, &QTableView::activated, this, [this](const QModelIndex& fact) {
        const qint64 offset = fact.data(StateFactModel::OffsetRole).toLongLong();
        if (offset >= 0 && m_place.isValid()) {
            Q_EMIT recordWanted(m_place.batch().partition, offset);
        }
    });
}

void StatePanel::clear(const QString& sentence) {
    m_work.cancel();
    m_objectWork.cancel();
    endFold();
    m_place = {};
    m_shared.reset();
    m_history.reset();
    m_moment.reset();
    m_objects->setMoment({});
    m_facts->setFacts({}, nullptr);
    m_bar->setHeading({});
    m_bar->setFacts(sentence);
    m_moments->setEnabled(false);
    showOffer();
}

void StatePanel::setCoverage(const RowCoverage& coverage, bool hasDroppedRows) {
    m_coverage = coverage;
    m_hasDroppedRows = hasDroppedRows;
}

void StatePanel::show(const TopicRowsModel::Place& place, const TopicRowContext& context,
                      std::shared_ptr<SharedHistory> history) {
    if (!place.isValid() && m_coverage.progress == RowProgress::Reading) {
        clear(tr("Reading the records…"));
        return;
    }
    if (history == nullptr && !m_coverage.hasStart && !m_coverage.group.isEmpty()) {
        clear(tr("The state needs the earlier records of this group."));
        return;
    }
    if (history == nullptr) {
        clear(place.isValid() ? tr("State is available for internal topics only.")
                              : tr("Select a record to see the state after it."));
        return;
    }
    const bool isOfOther =
        !m_place.isValid() || context.topic != m_context.topic || m_place.batch().partition != place.batch().partition;
    if (isOfOther) {
        m_mark.reset();
        m_moments->setMark(m_mark);
        m_comparison->setCurrentIndex(static_cast<int>(ComparedWith::RecordBefore));
        m_comparison->setItemEnabled(static_cast<int>(ComparedWith::Mark), false);
    }
    if (m_folded != nullptr && m_place.row == place.row) {
        return;
    }
    // What is under way, and what is listed, is of the history before.
    m_work.cancel();
    m_objectWork.cancel();
    if (history != m_shared) {
        m_history.reset();
        m_moment.reset();
        m_shared = std::move(history);
    }
    m_place = place;
    m_context = context;
    m_moments->field().clear();
    goTo(place.row->offset, false);
}

void StatePanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (m_isDue) {
        work();
    }
}

std::int64_t StatePanel::comparedOffset() const {
    switch (static_cast<ComparedWith>(m_comparison->currentIndex())) {
        case ComparedWith::RecordBefore:
            return m_offset - 1;
        case ComparedWith::Mark:
            return m_mark.value_or(-1);
        case ComparedWith::Beginning:
            break;
    }
    return -1;
}

// The index is made once; a moment out of it is quick.
void StatePanel::work() {
    m_isDue = m_place.isValid() && !isVisible();
    if (!m_place.isValid() || m_isDue) {
        return;
    }
    endFold();
    if (!m_coverage.hasHistory()) {
        offerHistory();
        return;
    }
    showOffer();
    m_bar->setFacts(tr("computing…"));
    m_work.start(
        this,
        [shared = m_shared, offset = m_offset, before = comparedOffset()](const CancelToken& cancel) {
            MadeMoment made;
            const auto history = shared->get(cancel);
            if (!history) {
                made.failure = QString::fromStdString(history.error().text());
                return made;
            }
            made.history = *history;
            const auto moment = made.history->at(offset, before, cancel);
            if (moment) {
                made.moment = std::make_shared<const RecordedState>(*moment);
            } else {
                made.failure = QString::fromStdString(moment.error().text());
            }
            return made;
        },
        [this](const MadeMoment& made) {
            m_history = made.history;
            take(made.moment, made.failure);
        });
}

void StatePanel::take(const std::shared_ptr<const RecordedState>& moment, const QString& failure) {
    m_objectWork.cancel();
    m_moment = moment;
    m_moments->setEnabled(moment != nullptr);
    if (moment == nullptr) {
        m_objects->setMoment({});
        m_facts->setFacts({}, nullptr);
        m_bar->setHeading({});
        m_bar->setFacts(failure);
        return;
    }
    m_moments->setMoment(m_history->firstOffset(), m_history->lastOffset(), m_offset);
    showObjects(*moment);
    showMomentFacts();
}

void StatePanel::showObjects(RecordedState moment) {
    // A batch may also hold records of other groups, whose earlier records were not kept.
    if (const std::string group = m_coverage.group.toStdString(); !group.empty()) {
        std::erase_if(moment.objects, [&group](const StateObjectId& object) { return object.id != group; });
        std::erase_if(moment.differences, [&group](const ObjectDifference& change) { return change.id.id != group; });
    }
    m_moment = std::make_shared<const RecordedState>(std::move(moment));
    const std::optional<StateObjectId> kept = m_chosen;
    m_objects->setMoment(*m_moment);
    QModelIndex again = kept ? m_objects->indexOf(*kept) : QModelIndex();
    // A step shows what its record changed. After a jump, another object could be mistaken for the chosen one.
    if (!kept || !m_coverage.group.isEmpty() ||
        (!m_hasJumped && (!again.isValid() || !m_moment->differences.empty()))) {
        again = m_objects->index(0, 0);
    }
    m_objectTable->setCurrentIndex(again);
    showObject();
}

void StatePanel::showMomentFacts() {
    m_bar->setHeading(QStringLiteral("%1-%2 @ %3")
                          .arg(QString::fromStdString(m_context.topic))
                          .arg(m_history->partition())
                          .arg(m_offset));
    QStringList facts = caveats();
    const QString changed = countText(m_moment->differences.size(), tr("change"), tr("changes"));
    switch (static_cast<ComparedWith>(m_comparison->currentIndex())) {
        case ComparedWith::RecordBefore:
            facts.append(changed);
            break;
        case ComparedWith::Beginning:
            facts.append(tr("%1 since the start").arg(changed));
            break;
        case ComparedWith::Mark:
            facts.append(tr("%1 since the bookmark at %2").arg(changed, grouped(m_mark.value_or(-1))));
            break;
    }
    facts.append(countText(m_moment->objects.size(), tr("object"), tr("objects")));
    const TopicRow* row = m_history->recordAt(m_offset).row;
    if (row != nullptr && row->timestamp != -1) {
        facts.append(momentText(row->timestamp));
    }
    if (m_history->hasCheckpoint()) {
        facts.append(tr("state before offset %1 is from the snapshot").arg(grouped(m_history->firstOffset())));
    } else if (m_history->firstOffset() > 0 && m_coverage.group.isEmpty()) {
        facts.append(tr("records before offset %1 not loaded").arg(grouped(m_history->firstOffset())));
    }
    if (const QString faults = faultsText(*m_history); !faults.isEmpty()) {
        facts.append(faults);
    }
    m_bar->setFacts(facts.join(QStringLiteral(" · ")));
}

// The state after the last record is that of the end of the log, which compaction does not change.
StateMoment StatePanel::shownMoment() const {
    if (m_folded != nullptr) {
        return m_folded->moment();
    }
    StateMoment moment{m_place.batch().partition};
    if (m_enteredMs) {
        moment.timeMs = *m_enteredMs;
    } else if (!m_coverage.hasEnd || m_offset < m_history->lastOffset()) {
        moment.offset = m_offset;
    }
    return moment;
}

QStringList StatePanel::caveats() const {
    const auto gaps = m_folded != nullptr ? m_folded->gaps() : m_coverage.gaps;
    QStringList texts;
    if (gaps != nullptr && gaps->isThinnedAt(shownMoment())) {
        texts.append(tr("may be incomplete: compaction has removed records of that time"));
    }
    // Rows that are not narrowed report these themselves.
    if (gaps != nullptr && (m_folded != nullptr || !m_coverage.group.isEmpty())) {
        for (const MissingRecords& missing : gaps->missingSegments(m_place.batch().partition)) {
            texts.append(QString::fromStdString(missingText(missing)));
        }
    }
    if (m_folded == nullptr && !m_coverage.hasEnd) {
        texts.append(tr("records after offset %1 not loaded").arg(grouped(m_history->lastOffset())));
    }
    return texts;
}

void StatePanel::showProblem(const QString& problem) {
    m_moments->setProblem(problem);
    m_bar->setStatus(problem, StatusKind::Warning);
}

void StatePanel::goTo(std::int64_t offset, bool isJump) {
    showProblem({});
    m_enteredMs.reset();
    m_hasJumped = isJump;
    m_offset = offset;
    work();
}

void StatePanel::goToText(const QString& text) {
    if (!m_place.isValid() || (m_history == nullptr && m_coverage.hasHistory())) {
        return;
    }
    bool isOffset = false;
    const qlonglong offset = text.toLongLong(&isOffset);
    if (isOffset && offset >= 0 &&
        (!m_coverage.hasHistory() || (!m_coverage.hasEnd && offset > m_history->lastOffset()))) {
        fold({.partition = {}, .offset = offset});
        return;
    }
    if (isOffset && m_history != nullptr) {
        const bool isThere = offset >= m_history->firstOffset() && offset <= m_history->lastOffset();
        showProblem(isThere ? QString()
                            : tr("Offsets %1 to %2 are loaded.")
                                  .arg(grouped(m_history->firstOffset()), grouped(m_history->lastOffset())));
        if (isThere) {
            goTo(offset, true);
        }
        return;
    }
    const auto time = readTime(text.toStdString(), localZone());
    showProblem(time ? QString() : tr("Enter an offset, or a time such as 2026-11-30 10:41:07."));
    if (time) {
        goToTime(*time);
    }
}

// A clock time alone is that of the day of the moment that is shown.
void StatePanel::goToTime(const WrittenTime& time) {
    const TopicRow* shown = m_history != nullptr ? m_history->recordAt(m_offset).row : nullptr;
    const std::int64_t ms = time.momentOn(shown != nullptr ? shown->timestamp : m_place.row->timestamp, localZone());
    if (!m_coverage.hasHistory()) {
        fold({.partition = {}, .timeMs = ms});
        return;
    }
    endFold();
    m_bar->setFacts(tr("computing…"));
    m_work.start(
        this, [history = m_history, ms](const CancelToken&) { return history->offsetAt(ms).value_or(-1); },
        [this, ms](std::int64_t offset) {
            if (offset >= m_history->lastOffset() && (!m_coverage.hasEnd || ms > m_coverage.untilMs)) {
                fold({.partition = {}, .timeMs = ms});
                return;
            }
            if (offset >= m_history->firstOffset()) {
                m_hasJumped = true;
                m_offset = offset;
                m_enteredMs = ms;
            } else if (m_coverage.gaps != nullptr &&
                       m_coverage.gaps->isThinnedAt({.partition = m_history->partition(), .timeMs = ms})) {
                showProblem(tr("No record is left of that time: compaction has removed some."));
            } else {
                showProblem(tr("No loaded record is at or before that time."));
            }
            work();
        });
}

void StatePanel::mark() {
    m_mark = m_offset;
    m_moments->setMark(m_mark);
    m_comparison->setItemEnabled(static_cast<int>(ComparedWith::Mark), true);
    m_comparison->setCurrentIndex(static_cast<int>(ComparedWith::Mark));
    work();
}

void StatePanel::showObject() {
    const QModelIndex index = m_objectTable->currentIndex();
    const StateObjectId* id = m_objects->object(index);
    if (id == nullptr || m_moment == nullptr) {
        m_facts->setFacts({}, nullptr);
        return;
    }
    m_chosen = *id;
    m_objectWork.start(
        this,
        [history = m_history, folded = m_folded, moment = m_moment, id = *id, shown = shownMoment(),
         gaps = m_folded != nullptr ? m_folded->gaps() : m_coverage.gaps](const CancelToken& cancel) {
            if (cancel.isCancelled()) {
                return std::optional<StateObject>();
            }
            auto object = folded != nullptr ? folded->object(id) : history->object(*moment, id);
            if (object && gaps != nullptr) {
                gaps->addDoubts(*object, shown);
            }
            return object;
        },
        [this](const std::optional<StateObject>& object) {
            m_facts->setFacts(object, m_objects->difference(m_objectTable->currentIndex()), m_context.nameOf);
        });
}

void StatePanel::offerHistory() {
    m_work.cancel();
    m_history.reset();
    m_moments->setMoment(0, 0, 0);
    take(nullptr, tr("The state needs the earlier records of partition %1.").arg(m_place.batch().partition));
    m_moments->setEnabled(true);
    showOffer();
}

void StatePanel::showOffer() {
    const bool usesRows = m_coverage.hasHistory() && m_folded == nullptr;
    m_moments->scrubber().setEnabled(m_coverage.hasHistory());
    m_moments->mark().setEnabled(usesRows);
    m_comparison->setVisible(usesRows);
    const std::int64_t bytes = m_place.isValid() && m_partitions.bytes ? m_partitions.bytes(m_place.batch().partition)
                                                                       : m_coverage.partitionBytes;
    QString text;
    if (m_fold.isRunning()) {
        text = tr("Stop");
    } else if (!m_place.isValid() && m_coverage.progress == RowProgress::Reading) {
        text.clear();
    } else if (!m_coverage.hasHistory() && m_folded == nullptr && (m_place.isValid() || !m_coverage.group.isEmpty())) {
        text = withSize(tr("Read the partition"), bytes);
    } else if (m_place.isValid() && !m_coverage.isWhole() && (m_folded == nullptr || !m_folded->moment().isNow())) {
        text = withSize(tr("State at the end"), bytes);
    }
    m_offer->setText(text);
    m_offer->setVisible(!text.isEmpty());
}

void StatePanel::takeOffer() {
    if (m_fold.isRunning()) {
        work();
    } else if (m_coverage.hasHistory() || m_folded != nullptr) {
        fold({});
    } else if (!m_place.isValid() ||
               (!m_coverage.group.isEmpty() && !m_hasDroppedRows && m_coverage.omittedRecords == 0)) {
        Q_EMIT historyRequested();
    } else {
        fold({.partition = {}, .offset = m_offset});
    }
}

void StatePanel::fold(StateMoment moment) {
    if (!m_partitions.read) {
        return;
    }
    m_work.cancel();
    showProblem({});
    take(nullptr, {});
    m_moments->setEnabled(true);
    moment.partition = m_place.batch().partition;
    m_folded = std::make_shared<FoldedState>(m_context, moment);
    m_fold.start(*m_context.registry, m_partitions.read(*moment.partition),
                 [folded = m_folded](const TopicEntry& entry) { return folded->take(entry); });
}

void StatePanel::showFoldProgress() {
    m_bar->setFacts(tr("reading the partition %1 %").arg(m_fold.status().percent()));
    showOffer();
}

void StatePanel::finishFold() {
    const TopicReadingStatus& status = m_fold.status();
    const std::int32_t partition = m_place.batch().partition;
    QString failure = problemsText(status);
    if (failure.isEmpty() && hasUnreadEnd(status) && !m_folded->fold().isPassed(partition)) {
        failure = tr("reading ended early");
    }
    if (!failure.isEmpty()) {
        endFold();
        m_bar->setFacts(tr("Cannot read the partition: %1").arg(failure));
        showOffer();
        return;
    }
    m_hasJumped = true;
    showObjects(m_folded->finish());
    m_bar->setHeading(
        QStringLiteral("%1-%2 @ %3").arg(QString::fromStdString(m_context.topic)).arg(partition).arg(m_moment->offset));
    QStringList facts = caveats();
    facts.append(countText(m_moment->objects.size(), tr("object"), tr("objects")));
    facts.append(m_moment->offset >= 0 ? momentText(m_folded->fold().latestMs())
                                       : tr("no record is at or before that point"));
    if (const std::uint64_t faults = m_folded->fold().faults().count(); faults > 0) {
        facts.append(countText(faults, tr("error in the data"), tr("errors in the data")));
    }
    m_bar->setFacts(facts.join(QStringLiteral(" · ")));
    showOffer();
}

void StatePanel::endFold() {
    m_fold.clear();
    m_folded.reset();
}

}  // namespace brokerscope

#include "ui/pages/topics/topic_reading_bar.h"

#include "core/base/strings/epoch_time.h"
#include "core/base/strings/utc_time.h"
#include "ui/models/base/local_zone.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/elided_label.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kValueWidth = 170;
constexpr int kOffsetFieldWidth = 100;
constexpr int kStartButtonWidth = 90;            // fixed, so that Follow stays under the pointer
constexpr std::size_t kMaxMenuPartitions = 100;  // the Partitions tab has all

QString startName(FetchFrom from) {
    const QStringList names{TopicReadingBar::tr("Oldest"), TopicReadingBar::tr("End"), TopicReadingBar::tr("Offset"),
                            TopicReadingBar::tr("Time"), TopicReadingBar::tr("Newest")};
    return names.at(static_cast<int>(from));
}

bool needsStartValue(FetchFrom from) {
    return from == FetchFrom::Offset || from == FetchFrom::Timestamp;
}

void markChoice(QAction* action, bool isSelected) {
    action->setCheckable(true);
    action->setChecked(isSelected);
}

std::optional<std::int64_t> offsetOf(const QString& text) {
    bool isNumber = false;
    const qlonglong offset = text.trimmed().toLongLong(&isNumber);
    return isNumber && offset >= 0 ? std::optional<std::int64_t>(offset) : std::nullopt;
}

QString doubtAboutTime(std::int64_t ms, std::string_view name = "Start time") {
    return QString::fromStdString(doubtAboutEpochMs(name, "", ms));
}

// Local time unless it says otherwise, or ms since 1970. A clock time alone is the latest such moment.
std::optional<std::int64_t> timeOf(const QString& text) {
    bool isNumber = false;
    const qlonglong ms = text.trimmed().toLongLong(&isNumber);
    if (isNumber) {
        return ms >= 0 && doubtAboutTime(ms).isEmpty() ? std::optional<std::int64_t>(ms) : std::nullopt;
    }
    const auto time = readTime(text.trimmed().toStdString(), localZone());
    if (!time) {
        return std::nullopt;
    }
    const QDateTime now = QDateTime::currentDateTime();
    const std::int64_t todayMs = time->momentOn(now.toMSecsSinceEpoch(), localZone());
    if (todayMs <= now.toMSecsSinceEpoch()) {
        return todayMs;
    }
    return time->momentOn(now.addDays(-1).toMSecsSinceEpoch(), localZone());
}

std::optional<std::int64_t> positionIn(const QLineEdit& field, bool isTime) {
    return isTime ? timeOf(field.text()) : offsetOf(field.text());
}

// A field keeps its text if that means the same.
void showPosition(QLineEdit& field, bool isTime, std::int64_t value) {
    if (positionIn(field, isTime) != value) {
        const bool isDoubtful = isTime && !doubtAboutTime(value).isEmpty();
        field.setText(isDoubtful ? QString::fromStdString(utcTime(value)) : QString::number(value));
    }
}

void shapePositionField(QLineEdit& field, bool isTime) {
    field.setFixedWidth(scaledToFont(isTime ? kValueWidth : kOffsetFieldWidth));
    field.setPlaceholderText(isTime ? QStringLiteral("2026-11-30 10:41:07") : QStringLiteral("0"));
}

QString positionProblem(const QLineEdit& field, bool isTime, std::string_view timeName) {
    if (!isTime) {
        return TopicReadingBar::tr("Enter an offset of 0 or more, such as 1204.");
    }
    const QString doubt = doubtAboutTime(field.text().trimmed().toLongLong(), timeName);
    return doubt.isEmpty()
               ? TopicReadingBar::tr("Enter a time such as 10:41:07 or 2026-11-30 10:41:07, or epoch milliseconds.")
               : doubt + u'.';
}

}  // namespace

TopicReadingBar::TopicReadingBar(QWidget* parent)
    : QWidget(parent)
    , m_name(new ElidedLabel({}, ElidedLabel::Rank::Heading, this))
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this)) {
    m_name->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_name);
    layout->addWidget(m_facts, 1);
    addChoices();
    addButtons();
    showPlace();
    followFont(*this, [this] { showPlace(); });
}

void TopicReadingBar::addChoices() {
    m_follow = new QPushButton(icon(QStringLiteral("play")), tr("Follow"), this);
    m_follow->setCheckable(true);
    m_follow->setToolTip(tr("Show new records as they arrive"));
    m_from = new QPushButton(this);
    m_from->setAccessibleName(tr("Start position"));
    m_from->setMenu(new QMenu(m_from));
    m_from->setToolTip(tr("Where reading starts and ends"));
    followFont(*m_from, [this] { m_from->setMinimumWidth(scaledToFont(kStartButtonWidth)); });
    m_value = new QLineEdit(this);
    m_endValue = new QLineEdit(this);
    m_endValue->setToolTip(
        tr("Each partition ends before this offset, or before its first record at or after this time"));
    m_endLabel = new QLabel(tr("until"), this);
    connect(m_endValue, &QLineEdit::returnPressed, this, &TopicReadingBar::readWanted);
    connect(m_follow, &QPushButton::clicked, this, &TopicReadingBar::setFollowing);
    connect(m_from->menu(), &QMenu::aboutToShow, this, &TopicReadingBar::fillMenu);
    connect(m_value, &QLineEdit::returnPressed, this, &TopicReadingBar::readWanted);
    layout()->addWidget(m_follow);
    layout()->addWidget(m_from);
    layout()->addWidget(m_value);
    layout()->addWidget(m_endLabel);
    layout()->addWidget(m_endValue);
}

void TopicReadingBar::fillMenu() {
    QMenu& menu = *m_from->menu();
    qDeleteAll(menu.findChildren<QMenu*>());
    menu.clear();
    menu.addAction(tr("Start at"))->setEnabled(false);
    for (const FetchFrom from :
         {FetchFrom::BeforeEnd, FetchFrom::Beginning, FetchFrom::End, FetchFrom::Offset, FetchFrom::Timestamp}) {
        QAction* action = menu.addAction(needsStartValue(from) ? startName(from) + u'…' : startName(from), this,
                                         [this, from] { chooseFrom(from); });
        markChoice(action, from == m_position);
        action->setVisible(from == FetchFrom::BeforeEnd ? m_isLive && m_name->text() != u"__cluster_metadata"
                                                        : m_isLive || from != FetchFrom::End);
    }
    menu.addSeparator();
    addPartitions(*menu.addMenu(tr("Partition")));
    addEnds(*menu.addMenu(tr("End at")));
    markChoice(menu.addAction(tr("Latest record of each key"), this,
                              [this] {
                                  narrow(m_end, !m_isLatest);
                                  Q_EMIT readWanted();
                              }),
               m_isLatest);
    menu.addSeparator();
    menu.addAction(tr("Reload"), this, &TopicReadingBar::readWanted);
    menu.addAction(m_isPaused ? tr("Resume") : tr("Pause"), this, &TopicReadingBar::pauseWanted)
        ->setEnabled(m_isReading);
    menu.addAction(tr("Stop"), this, &TopicReadingBar::cancelWanted)->setEnabled(m_isReading);
}

void TopicReadingBar::addPartitions(QMenu& menu) {
    const auto add = [&](const QString& name, std::optional<std::int32_t> partition) {
        QAction* action = menu.addAction(name, this, [this, partition] {
            m_partition = partition;
            Q_EMIT readWanted();
        });
        markChoice(action, partition == m_partition);
    };
    add(tr("All"), std::nullopt);
    for (std::size_t at = 0; at < std::min(m_partitions.size(), kMaxMenuPartitions); ++at) {
        add(QString::number(m_partitions[at]), m_partitions[at]);
    }
    if (m_partitions.size() > kMaxMenuPartitions) {
        menu.addAction(tr("More in the Partitions tab"))->setEnabled(false);
    }
}

void TopicReadingBar::addEnds(QMenu& menu) {
    const auto add = [&](const QString& name, ReadingEnd::Kind end) {
        QAction* action = menu.addAction(name, this, [this, end] {
            narrow(end, m_isLatest);
            if (end == ReadingEnd::Kind::None) {
                Q_EMIT readWanted();
            } else {
                m_endValue->setFocus();
                m_endValue->selectAll();
            }
        });
        markChoice(action, end == m_end);
    };
    add(tr("End of log"), ReadingEnd::Kind::None);
    add(tr("Offset…"), ReadingEnd::Kind::Offset);
    add(tr("Time…"), ReadingEnd::Kind::Timestamp);
}

// The newest records may all be after the end, and have only some of the keys.
void TopicReadingBar::narrow(ReadingEnd::Kind end, bool isLatest) {
    if (std::exchange(m_end, end) != end) {
        m_endValue->clear();
    }
    m_isLatest = isLatest;
    if (end != ReadingEnd::Kind::None || isLatest) {
        m_follow->setChecked(false);
        m_position = needsStartValue(m_position) ? m_position : FetchFrom::Beginning;
    }
    showPlace();
}

void TopicReadingBar::chooseFrom(FetchFrom from) {
    m_position = from;
    m_follow->setChecked(m_follow->isChecked() || from == FetchFrom::End);
    if (m_follow->isChecked()) {
        narrow(ReadingEnd::Kind::None, false);
    }
    showPlace();
    if (needsStartValue(from)) {
        m_value->setFocus();
        m_value->selectAll();
    } else {
        Q_EMIT readWanted();
    }
}

// New records must not wait until a long log has been read again.
void TopicReadingBar::setFollowing(bool isFollowing) {
    if (isFollowing) {
        chooseFrom(m_position == FetchFrom::BeforeEnd ? m_position : m_firstPosition);
    } else {
        Q_EMIT cancelWanted();
    }
}

void TopicReadingBar::addButtons() {
    m_export = new QPushButton(tr("Export"), this);
    auto* menu = new QMenu(m_export);
    m_exports = {menu->addAction(tr("Shown records as JSON lines…")), menu->addAction(tr("Shown records as CSV…"))};
    connect(m_exports[0], &QAction::triggered, this, [this] { Q_EMIT exportWanted(TopicExportForm::JsonLines); });
    connect(m_exports[1], &QAction::triggered, this, [this] { Q_EMIT exportWanted(TopicExportForm::Csv); });
    m_cancelExport = menu->addAction(tr("Cancel export"));
    m_cancelExport->setToolTip(tr("Stop exporting and keep the partial file"));
    connect(m_cancelExport, &QAction::triggered, this, &TopicReadingBar::exportCancelWanted);
    m_export->setMenu(menu);
    showExporting(false);
    layout()->addWidget(m_export);
    m_overviewAction = new QPushButton(this);
    layout()->addWidget(m_overviewAction);
}

void TopicReadingBar::setTopic(const ListedTopic* topic) {
    m_isLive = topic != nullptr && topic->isOfCluster();
    m_name->setText(topic != nullptr ? topic->name : QString());
    m_partitions = topic != nullptr ? topic->partitionNumbers() : std::vector<int>();
    m_partition.reset();
    narrow(ReadingEnd::Kind::None, false);
    m_position = m_firstPosition = topic != nullptr ? firstStartOf(*topic) : FetchFrom::Beginning;
    m_follow->setChecked(false);
    m_readingFacts.clear();
    showSize(topic);
    setEnabled(topic != nullptr);
    showPlace();
}

void TopicReadingBar::showSize(const ListedTopic* topic) {
    QString facts;
    if (topic != nullptr) {
        facts = countText(static_cast<std::uint64_t>(topic->partitions), tr("partition"), tr("partitions"));
        if (topic->bytes >= 0) {
            facts += QStringLiteral(" · ") + bytesCountText(static_cast<std::uint64_t>(topic->bytes));
        }
    }
    m_size = facts;
    showFacts();
}

void TopicReadingBar::showOverview(const QString& facts, const QString& action) {
    m_overviewFacts = facts;
    m_overviewAction->setText(action);
    showPlace();
    showFacts();
}

void TopicReadingBar::showFacts() {
    if (!m_overviewAction->text().isEmpty()) {
        m_facts->setText(m_size + QStringLiteral(" · ") + m_overviewFacts);
    } else {
        m_facts->setText(m_readingFacts.isEmpty() ? m_size : m_readingFacts);
    }
}

void TopicReadingBar::setStart(const ReadingStart& start) {
    m_partition = start.partition;
    narrow(start.until.kind, start.isLatest);
    m_position = start.from;
    if (needsStartValue(start.from)) {
        showPosition(*m_value, start.from == FetchFrom::Timestamp, start.value);
    } else {
        m_value->clear();
    }
    if (start.until.isSet()) {
        showPosition(*m_endValue, m_end == ReadingEnd::Kind::Timestamp, start.until.value);
    }
    showPlace();
    m_follow->setChecked(start.follow);
}

std::optional<ReadingStart> TopicReadingBar::start() const {
    if (!problem().isEmpty()) {
        return std::nullopt;
    }
    ReadingStart start{m_partition, m_position, 0, m_follow->isChecked() && m_isLive, {m_end}, m_isLatest};
    if (needsStartValue(m_position)) {
        start.value = positionIn(*m_value, m_position == FetchFrom::Timestamp).value_or(0);
    }
    start.until.value = positionIn(*m_endValue, m_end == ReadingEnd::Kind::Timestamp).value_or(0);
    return start;
}

QString TopicReadingBar::problem() const {
    const bool isStartTime = m_position == FetchFrom::Timestamp;
    const auto start = positionIn(*m_value, isStartTime);
    if (needsStartValue(m_position) && !start) {
        return positionProblem(*m_value, isStartTime, "Start time");
    }
    if (m_end == ReadingEnd::Kind::None) {
        return {};
    }
    const bool isEndTime = m_end == ReadingEnd::Kind::Timestamp;
    const auto end = positionIn(*m_endValue, isEndTime);
    if (!end) {
        return positionProblem(*m_endValue, isEndTime, "End time");
    }
    return ReadingEnd{m_end, *end}.isBefore(m_position, start.value_or(0)) ? tr("The end is before the start.")
                                                                           : QString();
}

void TopicReadingBar::showPlace() {
    const bool isTime = m_position == FetchFrom::Timestamp;
    const bool isEndTime = m_end == ReadingEnd::Kind::Timestamp;
    m_from->setText(m_isLatest ? tr("%1, latest by key").arg(startName(m_position)) : startName(m_position));
    shapePositionField(*m_value, isTime);
    shapePositionField(*m_endValue, isEndTime);
    const bool isOverview = !m_overviewAction->text().isEmpty();
    m_overviewAction->setVisible(isOverview);
    m_from->setVisible(!isOverview);
    m_export->setVisible(!isOverview);
    m_value->setVisible(needsStartValue(m_position) && !isOverview);
    m_endLabel->setVisible(m_end != ReadingEnd::Kind::None && !isOverview);
    m_endValue->setVisible(m_end != ReadingEnd::Kind::None && !isOverview);
    m_endValue->setAccessibleName(isEndTime ? tr("End time") : tr("End offset"));
    m_value->setAccessibleName(isTime ? tr("Start time") : tr("Start offset"));
    m_follow->setVisible(m_isLive && !isOverview);
}

void TopicReadingBar::showStatus(const TopicReadingStatus* status, const ReadingStart& start) {
    m_isReading = status != nullptr && !status->isOver;
    if (status != nullptr) {
        m_readingFacts = progressText(*status, start);
        showFacts();
        m_follow->setChecked(start.follow && m_isReading && !status->isCancelled);
    }
    m_isPaused = m_isReading && status->isPaused;
    tellJob(*this,
            m_isReading && !m_isPaused && status->done < status->wanted
                ? tr("reading the topic %1 %").arg(status->percent())
                : QString(),
            [this] { Q_EMIT cancelWanted(); });
    m_hasRecords = status != nullptr && status->records > 0;
    m_export->setEnabled(m_hasRecords || m_cancelExport->isEnabled());
}

void TopicReadingBar::showExporting(bool isExporting) {
    for (QAction* action : m_exports) {
        action->setEnabled(!isExporting);
    }
    m_cancelExport->setEnabled(isExporting);
    m_export->setText(isExporting ? tr("Exporting…") : tr("Export"));
    m_export->setEnabled(m_hasRecords || isExporting);
}

const QString& TopicReadingBar::facts() const {
    return m_facts->text();
}

}  // namespace brokerscope

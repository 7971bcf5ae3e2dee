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

QString doubtAboutStartTime(std::int64_t ms) {
    return QString::fromStdString(doubtAboutEpochMs("Start time", "", ms));
}

// Local time unless it says otherwise, or ms since 1970. A clock time alone is the latest such moment.
std::optional<std::int64_t> timeOf(const QString& text) {
    bool isNumber = false;
    const qlonglong ms = text.trimmed().toLongLong(&isNumber);
    if (isNumber) {
        return ms >= 0 && doubtAboutStartTime(ms).isEmpty() ? std::optional<std::int64_t>(ms) : std::nullopt;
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
    m_from->setToolTip(tr("Where reading starts"));
    followFont(*m_from, [this] { m_from->setMinimumWidth(scaledToFont(kStartButtonWidth)); });
    m_value = new QLineEdit(this);
    connect(m_follow, &QPushButton::clicked, this, &TopicReadingBar::setFollowing);
    connect(m_from->menu(), &QMenu::aboutToShow, this, &TopicReadingBar::fillMenu);
    connect(m_value, &QLineEdit::returnPressed, this, &TopicReadingBar::readWanted);
    layout()->addWidget(m_follow);
    layout()->addWidget(m_from);
    layout()->addWidget(m_value);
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

void TopicReadingBar::chooseFrom(FetchFrom from) {
    m_position = from;
    m_follow->setChecked(m_follow->isChecked() || from == FetchFrom::End);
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
    m_position = start.from;
    m_value->setText(needsStartValue(start.from) ? QString::number(start.value) : QString());
    if (start.from == FetchFrom::Timestamp && !doubtAboutStartTime(start.value).isEmpty()) {
        m_value->setText(QString::fromStdString(utcTime(start.value)));
    }
    showPlace();
    m_follow->setChecked(start.follow);
}

std::optional<ReadingStart> TopicReadingBar::start() const {
    ReadingStart start;
    start.partition = m_partition;
    start.from = m_position;
    start.follow = m_follow->isChecked() && m_isLive;
    const bool isOffset = start.from == FetchFrom::Offset;
    if (isOffset || start.from == FetchFrom::Timestamp) {
        const auto value = isOffset ? offsetOf(m_value->text()) : timeOf(m_value->text());
        if (!value) {
            return std::nullopt;
        }
        start.value = *value;
    }
    return start;
}

QString TopicReadingBar::problem() const {
    if (start()) {
        return {};
    }
    if (m_position == FetchFrom::Offset) {
        return tr("Enter an offset of 0 or more, such as 1204.");
    }
    const QString doubt = doubtAboutStartTime(m_value->text().trimmed().toLongLong());
    return doubt.isEmpty() ? tr("Enter a time such as 10:41:07 or 2026-11-30 10:41:07, or epoch milliseconds.")
                           : doubt + u'.';
}

void TopicReadingBar::showPlace() {
    const bool isTime = m_position == FetchFrom::Timestamp;
    m_from->setText(startName(m_position));
    m_value->setFixedWidth(scaledToFont(isTime ? kValueWidth : kOffsetFieldWidth));
    const bool isOverview = !m_overviewAction->text().isEmpty();
    m_overviewAction->setVisible(isOverview);
    m_from->setVisible(!isOverview);
    m_export->setVisible(!isOverview);
    m_value->setVisible(needsStartValue(m_position) && !isOverview);
    m_value->setPlaceholderText(isTime ? QStringLiteral("2026-11-30 10:41:07") : QStringLiteral("0"));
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

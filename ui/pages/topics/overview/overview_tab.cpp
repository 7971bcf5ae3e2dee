#include "ui/pages/topics/overview/overview_tab.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/state/offsets_retention.h"
#include "core/workbench/state/topic_existence.h"
#include "core/workbench/topics/log_bounds.h"
#include "ui/models/base/pool_release.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/search_summary.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/overview/offsets_overview_panel.h"
#include "ui/pages/topics/state/topic_answer_models.h"
#include "ui/pages/topics/state/topic_answers_panel.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/empty_page.h"

#include <QDateTime>

namespace brokerscope {

OverviewTab::OverviewTab(Workbench& workbench, ReadingContext context, TopicDirectory& directory, QWidget* parent)
    : QStackedWidget(parent)
    , m_workbench(workbench)
    , m_context(std::move(context))
    , m_directory(directory)
    , m_offsets(new OffsetsOverviewPanel(this))
    , m_checks(new TopicAnswersPanel(this))
    , m_placeholder(new EmptyPage(QStringLiteral("topics"), {}, {}, {}, this)) {
    for (QWidget* page : QWidgetList{m_placeholder, m_offsets, m_checks}) {
        addWidget(page);
    }
    for (EmptyPage* placeholder : {m_placeholder, &m_offsets->placeholder()}) {
        connect(placeholder, &EmptyPage::actionWanted, this, &OverviewTab::act);
    }
    for (TopicAnswersPanel* checks : {m_checks, &m_offsets->checks()}) {
        connect(checks, &TopicAnswersPanel::recordWanted, this, &OverviewTab::recordRequested);
        connect(checks, &TopicAnswersPanel::filterWanted, this, &OverviewTab::filterRequested);
    }
    connect(m_offsets, &OffsetsOverviewPanel::groupRequested, this, &OverviewTab::groupRequested);
    connect(m_offsets, &OffsetsOverviewPanel::recordRequested, this, &OverviewTab::recordRequested);
    connect(&m_fold, &TopicFold::progressed, this, &OverviewTab::showStatus);
    connect(&m_fold, &TopicFold::finished, this, &OverviewTab::finishReading);
    connect(&directory, &TopicDirectory::transactionNamed, this, &OverviewTab::showSentences);
    connect(&directory, &TopicDirectory::hangingFound, this, [this](const HangingFound& found) {
        if (m_folding != nullptr && m_survey != nullptr && !isOffsetsTopic()) {
            m_hanging = found;
            m_checks->setHangingStatus(found.problem);
            conclude();
        }
    });
}

OverviewTab::~OverviewTab() = default;

bool OverviewTab::isOffsetsTopic() const {
    return m_topic && internalTopicOf(m_context.registry(), m_topic->name.toStdString()) == kOffsetsTopic;
}

bool OverviewTab::isResumable() const {
    return isOffsetsTopic() && m_topic->isOfCluster();
}

void OverviewTab::forget() {
    if (m_earlier) {
        releaseOnPool(std::move(m_earlier->folding));
    }
    m_earlier.reset();
}

void OverviewTab::clear() {
    m_fold.clear();
    if (m_survey != nullptr && m_survey->problems.isEmpty() && isOffsetsTopic()) {
        forget();
        m_earlier = Earlier{m_topic->name, m_topic->origin(), m_survey, std::move(m_folding)};
    }
    m_checking.cancel();
    m_concluding.cancel();
    m_askingBounds.cancel();
    releaseOnPool(std::move(m_folding));
    m_topic.reset();
    m_startedMs = -1;
    m_failure.clear();
    m_hasAskedBounds = false;
    m_offsets->clearFilters();
    m_offsets->setSizes({}, PartitionBars::Unit::Bytes);
    takeSurvey(nullptr);
}

void OverviewTab::load(const ListedTopic& topic, std::shared_ptr<const ClusterSnapshot> cluster) {
    m_topic = topic;
    m_cluster = std::move(cluster);
    if (isOffsetsTopic()) {
        loadSizes();
    }
    if (m_startedMs < 0 && m_earlier && m_earlier->topic == topic.name && m_earlier->origin == topic.origin()) {
        m_startedMs = std::max<std::int64_t>(m_earlier->survey->nowMs, 0);
        m_folding = std::move(m_earlier->folding);
        takeSurvey(m_earlier->survey);
        forget();
    } else if (m_startedMs < 0 && (!topic.isOfCluster() || !isKnownToBeLarge(topic, std::nullopt))) {
        read(false);
    }
    showStatus();
}

void OverviewTab::loadSizes() {
    std::vector<PartitionBars::Bar> bars;
    const auto sizes = m_topic->bytesByPartition();
    for (const int partition : m_topic->partitionNumbers()) {
        bars.push_back({partition, sizes.contains(partition) ? sizes.at(partition) : -1});
    }
    const TopicInfo* info = m_cluster != nullptr ? m_cluster->topic(m_topic->name.toStdString()) : nullptr;
    const bool asksBounds = sizes.empty() && info != nullptr;
    if (asksBounds && std::exchange(m_hasAskedBounds, true)) {
        return;
    }
    m_askingBounds.cancel();
    m_offsets->setSizes(bars, PartitionBars::Unit::Bytes);
    if (!asksBounds) {
        return;
    }
    m_askingBounds.start(
        this,
        [&workbench = m_workbench, topic = *info, bars](const CancelToken& cancel) mutable {
            TopicBounds bounds = readTopicBounds(workbench, {&topic}, cancel);
            for (PartitionBars::Bar& bar : bars) {
                if (const LogBounds& log = bounds.partitions[{topic.name, bar.partition}]; log.start && log.end) {
                    bar.size = *log.end - *log.start;
                }
            }
            return bars;
        },
        [this](const std::vector<PartitionBars::Bar>& offsets) {
            m_offsets->setSizes(offsets, PartitionBars::Unit::Offsets);
        });
}

void OverviewTab::reload() {
    if (m_startedMs >= 0) {
        read(true);
    }
}

void OverviewTab::stop() {
    m_fold.setPaused(true);
}

void OverviewTab::act() {
    if (m_fold.isRunning()) {
        m_fold.setPaused(!m_fold.status().isPaused);
    } else if (m_topic && !m_checking.isRunning()) {
        read(true);
    }
}

void OverviewTab::read(bool isAsked) {
    m_fold.clear();
    m_concluding.cancel();
    m_failure.clear();
    m_hanging = {};
    m_startedMs = QDateTime::currentMSecsSinceEpoch();
    m_needsConfirmation = m_folding != nullptr && isResumable();
    if (m_needsConfirmation) {
        checkLog(false);
        return;
    }
    const std::string decodedAs = internalTopicOf(m_context.registry(), m_topic->name.toStdString());
    releaseOnPool(
        std::exchange(m_folding, std::make_shared<ResumableFold>(m_context.registry(), decodedAs, m_context.limits())));
    startFold({}, isAsked);
    takeSurvey(nullptr);
}

void OverviewTab::checkLog(bool isConfirming) {
    m_checking.start(
        this,
        [folding = m_folding, isConfirming, &workbench = m_workbench,
         topic = m_topic->name.toStdString()](const CancelToken& cancel) {
            const auto fetch = batchFetcher(workbench, topic, cancel);
            return isConfirming ? folding->confirm(fetch, cancel) : folding->resume(fetch, cancel);
        },
        [this, isConfirming](const ResumableFold::Resumption& resumption) {
            if (m_failure.isEmpty()) {
                m_failure = QString::fromStdString(resumption.problem);
            }
            if (!isConfirming || resumption.hasDropped) {
                startFold(resumption.startOffsets, true);
            } else {
                conclude();
            }
            showStatus();
        });
    showStatus();
}

void OverviewTab::startFold(const std::map<std::int32_t, std::int64_t>& startOffsets, bool isAsked) {
    const auto take = [folding = m_folding](const TopicEntry& entry) {
        folding->take(entry);
        return true;
    };
    const bool mayBeLarge = m_topic->isOfCluster() && !isKnownToBeSmall(*m_topic, std::nullopt);
    ReadingStart start;
    start.startOffsets = startOffsets;
    m_fold.start(m_context.registry(), topicSource(m_workbench, m_context, *m_topic, start, KeptResponses::Small), take,
                 !isAsked && mayBeLarge ? kUnaskedPauseBytes : 0);
}

void OverviewTab::finishReading() {
    if (m_failure.isEmpty()) {
        m_failure = problemsText(m_fold.status());
    }
    if (m_failure.isEmpty() && hasUnreadEnd(m_fold.status())) {
        m_failure = tr("the connection ended");
    }
    if (std::exchange(m_needsConfirmation, false)) {
        checkLog(true);
    } else if (m_failure.isEmpty() || m_fold.status().records > 0 || m_survey != nullptr) {
        m_checks->setHangingStatus(m_cluster != nullptr ? tr("querying brokers…") : QString());
        conclude();
    }
    showStatus();
}

void OverviewTab::conclude() {
    AnswerOptions options;
    options.hanging = m_hanging.hanging;
    options.nowMs = m_cluster != nullptr ? m_startedMs : -1;
    // What could not be continued must not look idle or blocked since.
    if (m_survey != nullptr && !m_failure.isEmpty()) {
        options.nowMs = m_survey->nowMs;
    }
    options.isOfCluster = m_topic->isOfCluster();
    // A mirrored copy was written under another cluster's settings.
    const bool hasRetention = m_cluster != nullptr && m_topic->name.toStdString() == kOffsetsTopic;
    m_concluding.start(
        this,
        [folding = m_folding, options, hasRetention, &workbench = m_workbench, cluster = m_cluster,
         problems = m_failure, faults = m_fold.status().faults](const CancelToken& cancel) mutable {
            TopicExistence existence(workbench, cluster);
            if (cluster != nullptr) {
                options.isTopicThere = [&](std::string_view name, const Uuid& id) {
                    return cancel.isCancelled() || existence.mayExist(name, id);
                };
            }
            if (hasRetention) {
                options.retention = offsetsRetentionReader(workbench, cluster, cancel);
            }
            auto [answers, offsets] = folding->conclude(options);
            answers.topicsCaveat = existence.caveat();
            answers.unread = std::max(answers.unread, faults);
            folding.reset();  // a large state is freed here, not in the GUI thread
            return std::make_shared<TopicSurvey>(
                TopicSurvey{std::move(answers), std::move(offsets), options.nowMs, problems});
        },
        [this](const std::shared_ptr<TopicSurvey>& survey) {
            const bool isFirst = m_survey == nullptr;
            takeSurvey(survey);
            const bool needsBrokers = m_checks->questions().indexOf(TopicQuestion::HangingTransactions).isValid();
            if (isFirst && needsBrokers && m_cluster != nullptr) {
                m_directory.askHanging();
            }
        });
    // Corrupt batches are counted by the reading, so a fold that has some is not continued.
    if (isOffsetsTopic() && (!isResumable() || m_fold.status().faults > 0)) {
        m_folding.reset();
    }
}

void OverviewTab::takeSurvey(std::shared_ptr<const TopicSurvey> survey) {
    m_survey = std::move(survey);
    m_offsets->setSurvey(isOffsetsTopic() ? m_survey : nullptr);
    m_checks->setAnswers(m_survey != nullptr && !isOffsetsTopic() ? m_survey->answers : TopicAnswers());
    showSentences();
    showStatus();
}

// A cluster can only name its own producers.
void OverviewTab::showSentences() {
    m_offsets->updateSentences([this](std::int64_t producerId) {
        return m_cluster != nullptr ? m_directory.transactionalId(producerId) : QString();
    });
}

const GroupOverview* OverviewTab::groupOf(const QString& group, int partition) const {
    if (m_survey == nullptr) {
        return nullptr;
    }
    for (const GroupOverview& found :
         std::ranges::equal_range(m_survey->offsets.groups, group.toStdString(), {}, &GroupOverview::id)) {
        if (partition < 0 || found.partition == partition) {
            return &found;
        }
    }
    return nullptr;
}

QString OverviewTab::statusText() const {
    const TopicReadingStatus& status = m_fold.status();
    if (m_fold.isRunning()) {
        const QString pattern = status.isPaused ? tr("%1 read · stopped at %2 %") : tr("%1 read · %2 %");
        return pattern.arg(bytesCountText(status.bytes), QString::number(status.percent()));
    }
    if (isBusy()) {
        return m_checking.isRunning() ? tr("checking the log…") : tr("computing…");
    }
    if (m_survey == nullptr) {
        return tr("not read");
    }
    const QString records = countText(m_survey->answers.records, tr("record"), tr("records"));
    if (!m_failure.isEmpty()) {
        return tr("only %1 read: %2").arg(records, m_failure);
    }
    if (m_survey->nowMs >= 0) {
        return tr("all %1 read, until %2").arg(records, clockOrDateText(m_survey->nowMs));
    }
    return tr("all %1 of the source read").arg(records);
}

QString OverviewTab::actionText() const {
    if (m_fold.isRunning()) {
        return m_fold.status().isPaused ? tr("Continue") : tr("Stop");
    }
    if (m_startedMs >= 0) {
        return tr("Reload");
    }
    return withSize(tr("Read all"), m_topic ? m_topic->bytes : -1);
}

QString OverviewTab::placeholderText() const {
    if (m_fold.isRunning() && m_fold.status().isPaused) {
        return tr("Reading is stopped at %1 %. The overview needs every record.").arg(m_fold.status().percent());
    }
    if (isBusy()) {
        const QString problems = problemsText(m_fold.status());
        return tr("Reading… %1 %").arg(m_fold.status().percent()) + (problems.isEmpty() ? QString() : u'\n' + problems);
    }
    if (!m_failure.isEmpty()) {
        return tr("Cannot read the topic: %1").arg(m_failure);
    }
    return tr("The overview needs every record of the topic. It reads them once and keeps only the results.");
}

void OverviewTab::showStatus() {
    if (isOffsetsTopic()) {
        setCurrentWidget(m_offsets);
    } else {
        setCurrentWidget(m_survey != nullptr ? static_cast<QWidget*>(m_checks) : m_placeholder);
    }
    const bool isReading = m_fold.isRunning() && !m_fold.status().isPaused;
    for (EmptyPage* placeholder : {m_placeholder, &m_offsets->placeholder()}) {
        placeholder->setNextStep(placeholderText());
        placeholder->setAction(m_concluding.isRunning() ? QString() : actionText());
    }
    tellJob(*this, isReading ? tr("reading the overview %1 %").arg(m_fold.status().percent()) : QString(),
            [this] { stop(); });
    Q_EMIT statusChanged();
}

}  // namespace brokerscope

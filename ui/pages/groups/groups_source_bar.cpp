#include "ui/pages/groups/groups_source_bar.h"

#include "core/investigation/cluster_source.h"
#include "core/workbench/groups/group_watch.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/metrics.h"
#include "ui/widgets/job_marker.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace brokerscope {

GroupsSourceBar::GroupsSourceBar(QWidget* parent)
    : QWidget(parent)
    , m_record(new QPushButton(tr("Stop recording"), this))
    , m_reset(new QAction(tr("Reset offsets…"), this))
    , m_history(new QMenu(this))
    , m_polling(new QMenu(tr("Polling"), this))
    , m_state(new QLabel(this))
    , m_stop(new QAction(this))
    , m_metered(new QAction(tr("Metered connection"), this)) {
    m_metered->setCheckable(true);
    m_metered->setToolTip(
        tr("Read only a little of the past, and start no watch for starred groups. Saved with the profile."));
    connect(m_metered, &QAction::toggled, this, &GroupsSourceBar::showButtons);
    connect(m_record, &QPushButton::clicked, this, &GroupsSourceBar::recordWanted);
    connect(m_reset, &QAction::triggered, this, &GroupsSourceBar::resetRequested);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(makeReading());
    makeWatch();
    connect(m_stop, &QAction::triggered, this, [this] { Q_EMIT watchingWanted(!m_isWatching); });
    m_state->setForegroundRole(QPalette::PlaceholderText);
    m_state->setToolTip(tr("How far back the timelines are rebuilt from __consumer_offsets"));
    layout->addWidget(m_state);
    m_allHistory = new QPushButton(this);
    m_allHistory->setToolTip(
        tr("To save traffic, history is read only for some groups, such as the selected one and those that may have "
           "a problem. This reads the rest, and then follows all of __consumer_offsets."));
    connect(m_allHistory, &QPushButton::clicked, this, &GroupsSourceBar::allHistoryWanted);
    layout->addWidget(m_allHistory);
    setWatching(true);
    m_logZone = new QPushButton(this);
    m_logZone->setToolTip(tr("Set the zone of log times that have none"));
    connect(m_logZone, &QPushButton::clicked, this, &GroupsSourceBar::logZoneWanted);
    layout->addWidget(m_logZone);
    setLogZone({});
    layout->addWidget(m_record);
    setRecording(false);
    setProgress(100);
    showButtons();
}

QList<QAction*> GroupsSourceBar::watchActions() const {
    return {m_history->menuAction(), m_polling->menuAction(), m_metered, m_stop};
}

void GroupsSourceBar::makeWatch() {
    using namespace std::chrono_literals;
    const auto add = [this](QMenu* menu, QActionGroup* among, const QString& text, bool isChosen, auto handler) {
        QAction* action = among->addAction(menu->addAction(text, this, handler));
        action->setCheckable(true);
        action->setChecked(isChosen);
    };
    auto* pasts = new QActionGroup(this);
    for (const auto& [past, text] : {std::pair{0s, tr("History: none")},
                                     {10min, tr("History: 10 min")},
                                     {1h, tr("History: 1 h")},
                                     {24h, tr("History: 24 h")}}) {
        add(m_history, pasts, text, past == kDefaultPast, [this, past = past, text = text] {
            m_history->setTitle(text);
            showButtons();
            Q_EMIT pastWanted(past);
        });
    }
    m_history->setTitle(pasts->checkedAction()->text());
    auto* paces = new QActionGroup(this);
    for (const std::chrono::seconds pace : {1s, 2s, 10s, 60s}) {
        add(m_polling, paces, tr("Poll stable groups every %1 s").arg(pace.count()),
            pace == std::chrono::milliseconds(GroupPollOptions().calmMs), [this, pace] { Q_EMIT paceWanted(pace); });
    }
}

QWidget* GroupsSourceBar::makeReading() {
    m_reading = new QWidget(this);
    m_progress = new QProgressBar(m_reading);
    m_progress->setAccessibleName(tr("File reading progress"));
    auto* cancel = new QPushButton(tr("Cancel"), m_reading);
    cancel->setToolTip(tr("Stop reading and keep the data read so far"));
    connect(cancel, &QPushButton::clicked, this, &GroupsSourceBar::cancelWanted);
    new JobMarker(tr("reading groups"), *m_progress, *cancel);
    auto* layout = new QHBoxLayout(m_reading);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_progress, 1);
    layout->addWidget(cancel);
    return m_reading;
}

void GroupsSourceBar::setFile(const QString& name) {
    m_isFile = !name.isEmpty();
    setLogZone({});
    m_progress->setFormat(name + QStringLiteral("  %p %"));
    setProgress(m_isFile ? 0 : 100);
    showButtons();
}

void GroupsSourceBar::setProgress(int percent) {
    m_progress->setValue(percent);
    m_reading->setVisible(percent < 100);
}

void GroupsSourceBar::setLogZone(const QString& zone) {
    m_logZone->setText(tr("Log zone: %1").arg(zone));
    m_logZone->setVisible(!zone.isEmpty());
}

void GroupsSourceBar::setLive(bool isThere) {
    m_isLiveThere = isThere;
    showButtons();
}

void GroupsSourceBar::showButtons() {
    const bool isLive = m_isLiveThere && !m_isFile;
    m_reset->setVisible(isLive);
    for (QAction* action : watchActions()) {
        action->setVisible(isLive);
    }
    m_state->setVisible(isLive);
    const QString running = m_metered->isChecked() ? tr("Metered · %1") : tr("Live · %1");
    m_state->setText((m_isWatching ? running : tr("Paused · %1"))
                         .arg(m_historyState.isEmpty() ? m_history->title() : m_historyState));
    m_allHistory->setVisible(isLive && m_isWatching && !m_allHistory->text().isEmpty());
}

void GroupsSourceBar::setHistory(const PastRecordsStatus& history) {
    const bool isPartial = history.isDeferred && !history.isComplete;
    if (history.isThrottled) {
        m_historyState = tr("Throttled: polling only");
    } else if (history.isLoading && history.isRequested && history.missingBytes > 0) {
        m_historyState =
            tr("%1 of %2")
                .arg(bytesCountText(history.readBytes), bytesCountText(history.readBytes + history.missingBytes));
    } else if (history.isLoading) {
        m_historyState = tr("Loading history…");
    } else if (isPartial) {
        m_historyState = history.commitsSinceMs.empty() ? tr("Polling only") : tr("History: partial");
    } else {
        m_historyState.clear();
    }
    if (history.isThrottled) {
        m_allHistory->setText(tr("Continue reading"));
    } else if (!isPartial || history.isRequested || history.missingBytes == 0) {
        m_allHistory->setText({});
    } else if (!history.isLoading) {
        m_allHistory->setText(tr("Load all history (%1)").arg(bytesCountText(history.missingBytes)));
    }
    showButtons();
}

void GroupsSourceBar::setWatching(bool isWatching) {
    m_isWatching = isWatching;
    m_stop->setText(isWatching ? tr("Pause watching") : tr("Resume watching"));
    showButtons();
}

void GroupsSourceBar::setRecording(bool isRecording, const QString& tip) {
    m_record->setVisible(isRecording);
    m_record->setToolTip(tip);
}

}  // namespace brokerscope

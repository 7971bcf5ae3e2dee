#include "ui/pages/groups/groups_source_bar.h"

#include "core/workbench/groups/group_watch.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/job_marker.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace brokerscope {

GroupsSourceBar::GroupsSourceBar(QWidget* parent)
    : QWidget(parent)
    , m_open(new QPushButton(icon(QStringLiteral("open")), tr("Open…"), this))
    , m_record(new QPushButton(this))
    , m_live(new QPushButton(icon(QStringLiteral("play")), tr("Live"), this)) {
    m_open->setToolTip(tr("Load groups from text logs, a recording, a packet capture or __consumer_offsets segments"));
    auto* menu = new QMenu(m_open);
    connect(menu->addAction(tr("Text logs, recording, capture or segment…")), &QAction::triggered, this,
            &GroupsSourceBar::fileWanted);
    connect(menu->addAction(tr("Log folder…")), &QAction::triggered, this, &GroupsSourceBar::folderWanted);
    menu->addAction(tr("Add files to this timeline…"), this, &GroupsSourceBar::addWanted);
    m_open->setMenu(menu);
    m_record->setCheckable(true);
    m_live->setToolTip(tr("Return to the cluster's live groups"));
    connect(m_record, &QPushButton::clicked, this, &GroupsSourceBar::recordWanted);
    connect(m_live, &QPushButton::clicked, this, &GroupsSourceBar::liveWanted);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(0, 0, 0, 0);
    buttons->setSpacing(Metrics::Spacing);
    buttons->addWidget(m_open, 1);
    buttons->addWidget(m_live, 1);
    buttons->addWidget(m_record);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(makeReading());
    auto* watch = new QHBoxLayout;
    watch->addWidget(makeWatch(), 1);
    m_stop = new QPushButton(this);
    connect(m_stop, &QPushButton::clicked, this, [this] { Q_EMIT watchingWanted(!m_isWatching); });
    watch->addWidget(m_stop);
    layout->addLayout(watch);
    setWatching(true);
    m_logZone = new QPushButton(this);
    m_logZone->setToolTip(tr("Set the zone of log times that have none"));
    connect(m_logZone, &QPushButton::clicked, this, &GroupsSourceBar::logZoneWanted);
    layout->addWidget(m_logZone);
    setLogZone({});
    layout->addLayout(buttons);
    setRecording(false);
    setProgress(100);
    showButtons();
}

QPushButton* GroupsSourceBar::makeWatch() {
    using namespace std::chrono_literals;
    m_watch = new QPushButton(icon(QStringLiteral("history")), {}, this);
    m_watch->setToolTip(tr("How far back the timelines are rebuilt from __consumer_offsets, and the polling interval"));
    auto* menu = new QMenu(m_watch);
    const auto add = [this, menu](QActionGroup* among, const QString& text, bool isChosen, auto handler) {
        QAction* action = among->addAction(menu->addAction(text, this, handler));
        action->setCheckable(true);
        action->setChecked(isChosen);
        return action;
    };
    auto* pasts = new QActionGroup(menu);
    for (const auto& [past, text] : {std::pair{0s, tr("History: none")},
                                     {10min, tr("History: 10 min")},
                                     {1h, tr("History: 1 h")},
                                     {24h, tr("History: 24 h")}}) {
        m_pasts[past] = add(pasts, text, past == kDefaultPast, [this, past = past, text = text] {
            m_watch->setText(text);
            Q_EMIT pastWanted(past);
        });
    }
    m_watch->setText(m_pasts.at(kDefaultPast)->text());
    menu->addSeparator();
    auto* paces = new QActionGroup(menu);
    for (const std::chrono::seconds pace : {1s, 2s, 10s, 60s}) {
        add(paces, tr("Poll stable groups every %1 s").arg(pace.count()),
            pace == std::chrono::milliseconds(GroupPollOptions().calmMs), [this, pace] { Q_EMIT paceWanted(pace); });
    }
    m_watch->setMenu(menu);
    return m_watch;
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
    m_live->setVisible(m_isFile && m_isLiveThere);
    m_record->setVisible(m_isLiveThere && !m_isFile);
    m_watch->setVisible(m_isLiveThere && !m_isFile);
    m_stop->setVisible(m_isLiveThere && !m_isFile);
}

void GroupsSourceBar::setWatching(bool isWatching) {
    m_isWatching = isWatching;
    m_stop->setIcon(icon(isWatching ? QStringLiteral("stop") : QStringLiteral("play")));
    m_stop->setToolTip(isWatching ? tr("Stop watching") : tr("Resume watching"));
    m_stop->setAccessibleName(m_stop->toolTip());
}

void GroupsSourceBar::setRecording(bool isRecording, const QString& tip) {
    const QSignalBlocker quiet(m_record);
    m_record->setChecked(isRecording);
    m_record->setText(isRecording ? tr("Stop recording") : tr("Record…"));
    m_record->setIcon(icon(isRecording ? QStringLiteral("stop") : QStringLiteral("save")));
    m_record->setToolTip(
        tip.isEmpty()
            ? tr("Record from now on to a file, with secrets masked. Open it here or with bscope groups watch --file")
            : tip);
}

void GroupsSourceBar::choosePast(std::chrono::seconds past) {
    m_pasts.at(past)->trigger();
}

void GroupsSourceBar::offerFiles(QPoint globalPosition) {
    m_open->menu()->popup(globalPosition);
}

}  // namespace brokerscope

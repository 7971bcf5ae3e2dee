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
    , m_record(new QPushButton(tr("Stop recording"), this))
    , m_reset(new QPushButton(tr("Reset offsets…"), this)) {
    auto* save = new QPushButton(icon(QStringLiteral("save")), tr("Save…"), this);
    save->setToolTip(tr("Save the timelines, findings and evidence in one file"));
    connect(save, &QPushButton::clicked, this, &GroupsSourceBar::saveRequested);
    connect(m_record, &QPushButton::clicked, this, &GroupsSourceBar::recordWanted);
    connect(m_reset, &QPushButton::clicked, this, &GroupsSourceBar::resetRequested);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(0, 0, 0, 0);
    buttons->setSpacing(Metrics::Spacing);
    buttons->addWidget(save, 1);
    buttons->addWidget(m_reset);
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
    layout->addWidget(m_record);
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
    m_reset->setVisible(m_isLiveThere && !m_isFile);
    m_watch->setVisible(m_isLiveThere && !m_isFile);
    m_stop->setVisible(m_isLiveThere && !m_isFile);
}

void GroupsSourceBar::setWatching(bool isWatching) {
    m_isWatching = isWatching;
    m_stop->setIcon(icon(isWatching ? QStringLiteral("pause") : QStringLiteral("play")));
    m_stop->setToolTip(isWatching ? tr("Pause watching") : tr("Resume watching"));
    m_stop->setAccessibleName(m_stop->toolTip());
}

void GroupsSourceBar::setRecording(bool isRecording, const QString& tip) {
    m_record->setVisible(isRecording);
    m_record->setToolTip(tip);
}

void GroupsSourceBar::choosePast(std::chrono::seconds past) {
    m_pasts.at(past)->trigger();
}

}  // namespace brokerscope

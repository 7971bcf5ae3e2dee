#include "ui/pages/groups/timeline_bar.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/timeline/time_view.h"
#include "ui/parts/group_words.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include <utility>

namespace brokerscope {

TimelineBar::TimelineBar(const GroupsSourceBar& source, Scope scope, QWidget* parent)
    : QWidget(parent)
    , m_name(new ElidedLabel({}, ElidedLabel::Rank::Heading, this))
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_star(new QToolButton(this)) {
    m_star->setAutoRaise(true);
    connect(m_star, &QToolButton::clicked, this, &TimelineBar::starClicked);
    m_name->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    // The labels have tooltips of their own only while they are elided.
    auto* title = new QWidget(this);
    auto* titleLayout = new QHBoxLayout(title);
    titleLayout->setContentsMargins(0, 0, 0, 0);
    titleLayout->setSpacing(Metrics::Spacing / 2);
    titleLayout->addWidget(m_name);
    titleLayout->addWidget(m_star);
    titleLayout->addSpacing(Metrics::Spacing / 2);
    titleLayout->addWidget(m_facts, 1);
    layout->addWidget(title, 1);
    m_facts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    addSpans(source);
    addExport(source, scope);
    showStar();
}

void TimelineBar::control(TimeView& view) {
    connect(this, &TimelineBar::followWanted, &view, &TimeView::setFollowing);
    connect(this, &TimelineBar::spanWanted, &view, [&view](qint64 ms) { ms > 0 ? view.showSpan(ms) : view.showAll(); });
    connect(&view, &TimeView::followingChanged, this, &TimelineBar::setFollowing);
    connect(this, &TimelineBar::timeWanted, &view, &TimeView::askForTime);
    connect(this, &TimelineBar::selectionZoomWanted, &view, &TimeView::zoomToSelection);
    connect(&view, &TimeView::rangeChanged, this, [this, &view] {
        setSpan(view.scale().toMs() - view.scale().fromMs());
        const std::optional<TimePeriod>& selected = view.selectedPeriod();
        m_zoom->setEnabled(selected && selected->fromMs < selected->toMs);
    });
}

QPushButton* TimelineBar::addMenuButton(const QString& text) {
    auto* button = new QPushButton(text, this);
    button->setMenu(new QMenu(button));
    layout()->addWidget(button);
    return button;
}

void TimelineBar::addSpans(const GroupsSourceBar& source) {
    auto* layout = static_cast<QHBoxLayout*>(this->layout());
    m_live = new QPushButton(icon(QStringLiteral("play")), tr("Live"), this);
    m_live->setCheckable(true);
    setSources({});
    connect(m_live, &QPushButton::clicked, this, [this, &source](bool isChecked) {
        if (m_isPaused) {
            source.pauseAction()->trigger();
        }
        Q_EMIT followWanted(isChecked);
    });
    layout->addWidget(m_live);
    constexpr std::int64_t kMinuteMs = 60'000;
    m_span = addMenuButton(tr("Last 00 min"));
    m_span->setMinimumWidth(m_span->sizeHint().width());
    m_span->setToolTip(tr("Time range, history and polling"));
    QMenu* menu = m_span->menu();
    menu->setToolTipsVisible(true);
    menu->addAction(tr("Fit all\tA"), this, [this] { Q_EMIT spanWanted(0); });
    for (const std::int64_t ms : {kMinuteMs, 5 * kMinuteMs, 30 * kMinuteMs, 60 * kMinuteMs}) {
        menu->addAction(spanText(ms), this, [this, ms] { Q_EMIT spanWanted(ms); });
    }
    m_zoom = menu->addAction(tr("Zoom to selection\tZ"), this, &TimelineBar::selectionZoomWanted);
    menu->addAction(tr("Go to time…\tG"), this, &TimelineBar::timeWanted);
    menu->addSeparator();
    menu->addActions(source.watchActions());
}

void TimelineBar::addExport(const GroupsSourceBar& source, Scope scope) {
    m_records = addMenuButton(tr("Offsets"));
    m_records->setVisible(scope == Scope::OneGroup);
    m_records->menu()->addAction(tr("View in __consumer_offsets"), this, &TimelineBar::recordsWanted);
    m_deliveries =
        m_records->menu()->addAction(tr("View in __share_group_state"), this, &TimelineBar::deliveriesWanted);
    m_records->menu()->addAction(source.resetAction());
    m_export = addMenuButton(tr("Share"));
    QMenu* menu = m_export->menu();
    menu->addAction(tr("Copy summary"), this, &TimelineBar::summaryCopyWanted);
    menu->addAction(tr("Copy picture"), this, &TimelineBar::pictureCopyWanted);
    menu->addAction(tr("Copy events"), this, &TimelineBar::eventsCopyWanted);
    menu->addSeparator();
    menu->addAction(tr("Save timelines, findings and evidence…"), &source, &GroupsSourceBar::saveRequested);
    menu->addSeparator();
    const std::vector<std::pair<QString, Export>> kinds = {{tr("Report (HTML)…"), Export::Html},
                                                           {tr("PNG image…"), Export::Png},
#ifndef BROKERSCOPE_NO_SVG
                                                           {tr("SVG image…"), Export::Svg},
#endif
                                                           {tr("Timeline (JSON)…"), Export::Json},
                                                           {tr("Report (plain text)…"), Export::Report}};
    for (const auto& [text, kind] : kinds) {
        if (scope == Scope::AllGroups && kind != Export::Html && kind != Export::Png) {
            continue;
        }
        connect(menu->addAction(text), &QAction::triggered, this,
                [this, wanted = kind] { Q_EMIT exportWanted(wanted); });
    }
}

void TimelineBar::setGroup(const QString& name, const QStringList& facts, const QString& toolTip) {
    m_name->setText(visibleText(name));
    if (std::exchange(m_group, name.toStdString()) != name.toStdString()) {
        showStar();
    }
    m_facts->setText(visibleText(facts.join(QStringLiteral(" · "))));
    m_facts->parentWidget()->setToolTip(toolTip);
    m_export->setEnabled(!name.isEmpty());
    m_records->setEnabled(!name.isEmpty());
}

void TimelineBar::setStarred(std::optional<std::set<std::string>> groups) {
    m_starred = std::move(groups);
    showStar();
}

void TimelineBar::showStar() {
    const bool isStarred = m_starred && m_starred->contains(m_group);
    m_star->setVisible(m_starred && !m_group.empty());
    m_star->setIcon(isStarred ? icon(QStringLiteral("star-filled"), IconRole::Warning)
                              : icon(QStringLiteral("star"), IconRole::Muted));
    m_star->setAccessibleName(isStarred ? tr("Remove star") : tr("Star group"));
    m_star->setToolTip(isStarred ? tr("Remove star")
                                 : tr("Star group: list it first, notify of its problems, and store its events"));
}

void TimelineBar::setShareGroup(bool isShare) {
    m_deliveries->setVisible(isShare);
}

void TimelineBar::setLive(bool isLive) {
    m_live->setVisible(isLive);
}

void TimelineBar::setPaused(bool isPaused) {
    if (std::exchange(m_isPaused, isPaused) != isPaused) {
        m_live->setText(isPaused ? tr("Resume") : tr("Live"));
        setFollowing(m_isFollowing);
    }
}

void TimelineBar::setFollowing(bool following) {
    m_isFollowing = following;
    m_live->setChecked(following && !m_isPaused);
    setSpan(m_spanMs);
}

void TimelineBar::setSpan(std::int64_t ms) {
    m_spanMs = ms;
    const std::int64_t span = ms + ms / 1000;  // the scale rounds down
    m_span->setText(m_live->isChecked() ? tr("Last %1").arg(briefSpanText(span)) : spanText(span));
}

void TimelineBar::setSources(const QString& text) {
    m_live->setToolTip((tr("Follow the current time (l)") + u'\n' + text).trimmed());
}

QString TimelineBar::facts() const {
    return m_facts->text();
}

}  // namespace brokerscope

#include "ui/pages/groups/timeline_bar.h"

#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/chip_row.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/shortcut_tip.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include <array>
#include <utility>

namespace brokerscope {

TimelineBar::TimelineBar(QWidget* parent)
    : QWidget(parent), m_name(new ElidedLabel({}, ElidedLabel::Rank::Heading, this)), m_facts(new ChipRow(this)) {
    m_name->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_name);
    layout->addSpacing(Metrics::Spacing / 2);
    layout->addWidget(m_facts, 1);
    addSpans();
    addExport();
}

void TimelineBar::addSpans() {
    auto* layout = static_cast<QHBoxLayout*>(this->layout());
    m_live = new QPushButton(icon(QStringLiteral("play")), tr("Live"), this);
    m_live->setCheckable(true);
    setSources({});
    connect(m_live, &QPushButton::clicked, this, &TimelineBar::followWanted);
    layout->addWidget(m_live);
    constexpr std::int64_t kMinute = 60'000;
    const std::array<std::tuple<QString, std::int64_t, QString>, 4> spans = {
        {{tr("Fit"), 0, tr("Show all data (a)")},
         {tr("1 min"), kMinute, tr("Show one minute")},
         {tr("5 min"), 5 * kMinute, tr("Show five minutes")},
         {tr("1 h"), 60 * kMinute, tr("Show one hour")}}};
    for (const auto& [text, ms, tip] : spans) {
        auto* button = new QToolButton(this);
        button->setText(text);
        button->setToolTip(tip);
        button->setAccessibleName(tip);
        button->setAutoRaise(true);
        connect(button, &QToolButton::clicked, this, [this, wanted = ms] { Q_EMIT spanWanted(wanted); });
        layout->addWidget(button);
    }
}

void TimelineBar::addExport() {
    m_records = new QPushButton(icon(QStringLiteral("topics")), tr("Offsets topic"), this);
    m_records->setToolTip(tr("View this group in __consumer_offsets"));
    addShortcutToTip(*m_records, "Ctrl+Shift+G");
    connect(m_records, &QPushButton::clicked, this, &TimelineBar::recordsWanted);
    layout()->addWidget(m_records);
    m_export = new QPushButton(icon(QStringLiteral("export")), tr("Export"), this);
    auto* menu = new QMenu(m_export);
    const std::vector<std::pair<QString, Export>> kinds = {{tr("Report (HTML)…"), Export::Html},
                                                           {tr("PNG image…"), Export::Png},
#ifndef BROKERSCOPE_NO_SVG
                                                           {tr("SVG image…"), Export::Svg},
#endif
                                                           {tr("Timeline (JSON)…"), Export::Json},
                                                           {tr("Report (plain text)…"), Export::Report}};
    for (const auto& [text, kind] : kinds) {
        connect(menu->addAction(text), &QAction::triggered, this,
                [this, wanted = kind] { Q_EMIT exportWanted(wanted); });
    }
    m_export->setMenu(menu);
    layout()->addWidget(m_export);
}

void TimelineBar::setGroup(const QString& name, const QStringList& facts) {
    m_name->setText(name);
    m_facts->setChips(facts);
    m_export->setEnabled(!name.isEmpty());
    m_records->setEnabled(!name.isEmpty());
}

void TimelineBar::setLive(bool isLive) {
    m_live->setVisible(isLive);
}

void TimelineBar::setFollowing(bool following) {
    m_live->setChecked(following);
}

void TimelineBar::setSources(const QString& text) {
    m_live->setToolTip((tr("Follow the current time (l)") + u'\n' + text).trimmed());
}

const QStringList& TimelineBar::facts() const {
    return m_facts->chips();
}

}  // namespace brokerscope

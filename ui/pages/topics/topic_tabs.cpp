#include "ui/pages/topics/topic_tabs.h"

#include "core/payloads/payload_settings.h"
#include "core/storage/history/make_topic_state.h"
#include "core/storage/state/topic_state.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/overview_export_button.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/state/state_panel.h"
#include "ui/pages/topics/tab_row.h"

#include <QPushButton>
#include <QStackedWidget>

namespace brokerscope {

TopicTabs::TopicTabs(Workbench& workbench, const ReadingContext& context, TopicDirectory& directory, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_row(new TabRow({tr("Records"), tr("Overview"), tr("State"), tr("Partitions"), tr("Groups")}, tr("Topic view"),
                       this))
    , m_decodeAs(new QPushButton(m_row))
    , m_produce(new QPushButton(tr("Produce…"), m_row))
    , m_compare(new QPushButton(tr("Compare with brokers…"), m_row))
    , m_pages(new QStackedWidget(this))
    , m_state(new StatePanel(this))
    , m_overview(new OverviewTab(workbench, context, directory, this))
    , m_export(new OverviewExportButton(*m_overview, m_row)) {
    setFrameShape(QFrame::StyledPanel);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto* partitions = new TopicOverview(TopicOverview::Kind::Partitions, workbench, context, this);
    auto* groups = new TopicOverview(TopicOverview::Kind::Groups, workbench, context, this);
    for (QWidget* page : QWidgetList{new QWidget(this), m_overview, m_state, partitions, groups}) {
        m_pages->addWidget(page);
    }
    for (QPushButton* button : {m_decodeAs, m_produce, m_compare}) {
        m_row->row().addWidget(button);
    }
    m_row->row().addWidget(m_export);
    m_decodeAs->setToolTip(tr("Set the format or schema of this topic's keys and values"));
    m_produce->setToolTip(tr("Write a record to this topic"));
    m_compare->setToolTip(tr("Compare the state built from the records with what the brokers report now"));
    connect(&m_row->tabs(), &QTabBar::currentChanged, this, &TopicTabs::showCurrent);
    connect(m_decodeAs, &QPushButton::clicked, this, &TopicTabs::formatsRequested);
    connect(m_produce, &QPushButton::clicked, this, &TopicTabs::produceRequested);
    connect(m_compare, &QPushButton::clicked, this, &TopicTabs::comparisonRequested);
    connect(partitions, &TopicOverview::activated, this, &TopicTabs::partitionActivated);
    connect(m_overview, &OverviewTab::statusChanged, partitions, [this, partitions] {
        const TopicSurvey* survey = m_overview->survey();
        partitions->setOffsetsPartitions(survey != nullptr ? survey->offsets.partitions
                                                           : std::vector<PartitionOverview>());
    });
    connect(groups, &TopicOverview::activated, this, &TopicTabs::groupActivated);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_row);
    layout->addWidget(m_pages, 1);
    showCurrent();
}

void TopicTabs::setTopic(const ListedTopic* topic) {
    const std::string name = topic != nullptr ? topic->name.toStdString() : "";
    const TopicRecordReader reader(m_context.registry());
    const InternalTopicFacts* internal = reader.topic(internalTopicOf(m_context.registry(), name));
    const bool hasState = internal != nullptr && makeTopicState(reader, *internal, 0) != nullptr;
    const bool isOrdinary = topic != nullptr && internal == nullptr;
    for (const auto& [tab, applies] : {std::pair(Tab::State, hasState), std::pair(Tab::Overview, hasState),
                                       std::pair(Tab::Groups, isOrdinary && topic->isOfCluster())}) {
        if (!applies && current() == tab) {
            setCurrent(Tab::Records);
        }
        if (applies != has(tab)) {
            m_row->tabs().setTabVisible(static_cast<int>(tab), applies);
        }
    }
    m_row->tabs().updateGeometry();
    m_row->setEnabled(topic != nullptr);
    const bool hasFormats = m_context.payloads() != nullptr && m_context.payloads()->choices(name) != PayloadChoices();
    m_decodeAs->setText(hasFormats ? tr("Decode as: custom…") : tr("Decode as…"));
    m_decodeAs->setVisible(isOrdinary);
    m_produce->setVisible(topic != nullptr && topic->acceptsRecords());
}

void TopicTabs::showCurrent() {
    m_pages->setCurrentIndex(m_row->tabs().currentIndex());
    m_compare->setVisible(current() == Tab::State || current() == Tab::Overview);
    m_export->setVisible(current() == Tab::Overview);
    Q_EMIT currentChanged();
}

void TopicTabs::setCurrent(Tab tab) {
    m_row->tabs().setCurrentIndex(static_cast<int>(has(tab) ? tab : Tab::Records));
}

TopicTabs::Tab TopicTabs::current() const {
    return static_cast<Tab>(m_row->tabs().currentIndex());
}

bool TopicTabs::has(Tab tab) const {
    return m_row->tabs().isTabVisible(static_cast<int>(tab));
}

void TopicTabs::clearOverviews() {
    for (TopicOverview* overview : m_pages->findChildren<TopicOverview*>(Qt::FindDirectChildrenOnly)) {
        overview->load(nullptr, nullptr);
    }
}

TopicOverview* TopicTabs::currentOverview() const {
    return qobject_cast<TopicOverview*>(m_pages->currentWidget());
}

QWidget& TopicTabs::records() const {
    return *m_pages->widget(static_cast<int>(Tab::Records));
}

}  // namespace brokerscope

#include "ui/pages/topics/topic_tabs.h"

#include "core/payloads/detail/payload_settings.h"
#include "ui/widgets/segmented_control.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace brokerscope {

TopicTabs::TopicTabs(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_tabs(new SegmentedControl({tr("Records"), tr("Partitions"), tr("Groups")}, this))
    , m_decodeAs(new QPushButton(this))
    , m_overviews{new TopicOverview(TopicOverview::Kind::Partitions, workbench, context, parent),
                  new TopicOverview(TopicOverview::Kind::Groups, workbench, context, parent)} {
    m_tabs->setAccessibleName(tr("Topic view"));
    m_decodeAs->setToolTip(tr("Set the format or schema of this topic's keys and values"));
    connect(m_tabs, &SegmentedControl::currentIndexChanged, this, &TopicTabs::currentChanged);
    connect(m_decodeAs, &QPushButton::clicked, this, &TopicTabs::formatsRequested);
    connect(m_overviews[0], &TopicOverview::activated, this, &TopicTabs::partitionActivated);
    connect(m_overviews[1], &TopicOverview::activated, this, &TopicTabs::groupActivated);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_tabs);
    layout->addStretch();
    layout->addWidget(m_decodeAs);
}

void TopicTabs::setTopic(const ListedTopic* topic) {
    for (TopicOverview* overview : m_overviews) {
        overview->setVisible(overview == current());
    }
    m_tabs->setEnabled(topic != nullptr);
    const bool hasFormats = topic != nullptr && m_context.payloads() != nullptr &&
                            m_context.payloads()->choices(topic->name.toStdString()) != PayloadChoices();
    m_decodeAs->setText(hasFormats ? tr("Decode as: custom…") : tr("Decode as…"));
    m_decodeAs->setEnabled(topic != nullptr && !topic->isInternal);
}

void TopicTabs::showRecords() {
    m_tabs->setCurrentIndex(0);
}

TopicOverview* TopicTabs::current() const {
    return m_tabs->currentIndex() > 0 ? m_overviews.at(static_cast<std::size_t>(m_tabs->currentIndex() - 1)) : nullptr;
}

}  // namespace brokerscope

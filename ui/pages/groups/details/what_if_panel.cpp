#include "ui/pages/groups/details/what_if_panel.h"

#include "core/groups/assignors/assignment_explanation.h"
#include "core/text/formats/assignment_text.h"
#include "ui/pages/groups/details/member_chip_delegate.h"
#include "ui/parts/group_words.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/text_table.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QSpinBox>
#include <QTableView>
#include <QTextDocument>
#include <QToolButton>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxListedPartitions = 200;  // of one member
constexpr int kTopicBoxCharacters = 20;

}  // namespace

WhatIfPanel::WhatIfPanel(QWidget* parent)
    : QWidget(parent)
    , m_explanation(new QLabel(this))
    , m_assignor(new QComboBox(this))
    , m_members(new QSpinBox(this))
    , m_topic(new QComboBox(this))
    , m_partitions(new QSpinBox(this))
    , m_reset(new QToolButton(this))
    , m_result(new QLabel(this))
    , m_table(new TextTable({{"member", tr("Member")},
                             {"count", tr("Count")},
                             {"change", tr("Change")},
                             {"would-have", tr("Would have")}},
                            1, 2, this)) {
    m_explanation->setTextFormat(Qt::PlainText);
    m_result->setTextFormat(Qt::RichText);
    for (QLabel* label : {m_explanation, m_result}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_controls = makeControls();
    auto* texts = new QWidget(this);
    texts->setBackgroundRole(QPalette::Base);
    auto* column = new QVBoxLayout(texts);
    column->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, 0);
    column->setSpacing(Metrics::Spacing);
    column->addWidget(m_result);
    column->addWidget(m_explanation);
    column->addStretch(1);
    auto* scrolled = new QScrollArea(this);
    scrolled->setWidget(texts);
    scrolled->setWidgetResizable(true);
    scrolled->setFrameShape(QFrame::NoFrame);
    scrolled->setFocusPolicy(Qt::NoFocus);
    QTableView* table = m_table->makeView("predicted-assignment", tr("Predicted assignment"), this);
    table->setFrameShape(QFrame::NoFrame);
    table->setItemDelegateForColumn(0, new MemberChipDelegate(m_shown.timeline, table));
    auto* sides = new QHBoxLayout;
    sides->setSpacing(1);
    sides->addWidget(scrolled, 1);
    sides->addWidget(table, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_controls);
    layout->addLayout(sides, 1);
    connectControls();
    clear();
}

QWidget* WhatIfPanel::makeControls() {
    m_assignor->setAccessibleName(tr("Assignor"));
    m_assignor->setPlaceholderText(tr("Assignor"));
    for (const AssignorInfo& info : kAssignors) {
        m_assignor->addItem(QString::fromUtf8(info.name));
    }
    m_members->setAccessibleName(tr("Number of members"));
    m_members->setPrefix(tr("Members: "));
    m_members->setRange(1, static_cast<int>(kMaxAssignorMembers));
    m_topic->setAccessibleName(tr("Topic"));
    m_topic->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_topic->setMinimumContentsLength(kTopicBoxCharacters);
    m_partitions->setAccessibleName(tr("Number of partitions"));
    m_partitions->setPrefix(tr("Partitions: "));
    m_partitions->setMaximum(static_cast<int>(kMaxAssignorPartitions));
    m_reset->setText(tr("Reset"));
    m_reset->setAutoRaise(true);
    auto* controls = new QWidget(this);
    auto* row = new QHBoxLayout(controls);
    row->setContentsMargins(Metrics::Margin, Metrics::Spacing / 2, Metrics::Margin, Metrics::Spacing / 2);
    row->setSpacing(Metrics::Spacing);
    row->addWidget(new QLabel(tr("What if"), controls));
    for (QWidget* control : std::initializer_list<QWidget*>{m_assignor, m_members, m_topic, m_partitions}) {
        row->addWidget(control);
    }
    row->addWidget(m_reset);
    row->addStretch(1);
    return controls;
}

void WhatIfPanel::connectControls() {
    connect(m_assignor, &QComboBox::currentIndexChanged, this, [this](int index) {
        m_change.assignor = static_cast<Assignor>(index);
        compute();
    });
    connect(m_members, &QSpinBox::valueChanged, this, [this](int count) {
        m_change.members = static_cast<std::uint32_t>(count);
        compute();
    });
    connect(m_topic, &QComboBox::currentIndexChanged, this, &WhatIfPanel::showControls);
    connect(m_partitions, &QSpinBox::valueChanged, this, [this](int count) {
        m_change.partitions[m_shown.observed->group.topics.at(static_cast<std::size_t>(m_topic->currentIndex()))] =
            static_cast<std::uint32_t>(count);
        compute();
    });
    connect(m_reset, &QToolButton::clicked, this, [this] {
        m_change = {};
        compute();
    });
}

void WhatIfPanel::clear() {
    m_work.cancel();
    m_change = {};
    m_timeline = nullptr;
    showOutcome({});
}

void WhatIfPanel::setGroup(const SharedTimeline& timeline, std::int64_t timeMs, const GroupLag& lag) {
    m_timeline = timeline;
    m_timeMs = timeMs;
    m_lag = lag;
    compute();
}

// A busy group must not cancel each computation before it ends.
void WhatIfPanel::compute() {
    m_isStale = m_work.isRunning();
    if (m_isStale || m_timeline == nullptr) {
        return;
    }
    const auto work = [timeline = m_timeline, timeMs = m_timeMs, lag = m_lag, change = m_change](const CancelToken&) {
        Outcome outcome{timeline, observedAssignment(*timeline, settledMoment(*timeline, timeMs), lag)};
        if (!outcome.observed) {
            outcome.explanation = QString::fromStdString(outcome.observed.error().text()) + u'.';
            return outcome;
        }
        outcome.explanation = QString::fromStdString(escapedName(explainAssignment(*outcome.observed).text()));
        if (outcome.observed->timeMs < timeMs) {
            outcome.explanation.prepend(tr("As of the last stable state: "));
        }
        outcome.prediction = predictAssignment(*outcome.observed, change);
        return outcome;
    };
    m_work.start(this, work, [this](const Outcome& outcome) {
        showOutcome(outcome);
        if (m_isStale) {
            compute();
        }
    });
}

void WhatIfPanel::showOutcome(const Outcome& outcome) {
    m_shown = outcome;
    m_explanation->setText(outcome.explanation);
    const bool canAsk = outcome.observed && outcome.observed->isOfConsumers && !outcome.observed->group.topics.empty();
    m_controls->setVisible(canAsk);
    m_result->setVisible(canAsk &&
                         (m_change != AssignmentChange() || !outcome.prediction || outcome.prediction->moved > 0));
    if (canAsk) {
        showControls();
    }
    if (!outcome.prediction) {
        m_result->setText(QString::fromStdString(escapedName(outcome.prediction.error().text())).toHtmlEscaped() +
                          u'.');
        m_table->setTexts({});
        return;
    }
    std::string details = outcome.prediction->pausesText();
    for (const std::string& note : outcome.prediction->notes) {
        details += ' ' + note;
    }
    m_result->setText(QStringLiteral("<b>%1</b> %2")
                          .arg(QString::fromStdString(outcome.prediction->movesText()),
                               QString::fromStdString(details).toHtmlEscaped()));
    showMembers(*outcome.prediction);
}

// A control follows the group until the user changes it. Setting an equal value would discard what is being typed.
void WhatIfPanel::showControls() {
    const std::array blockers{QSignalBlocker(m_assignor), QSignalBlocker(m_members), QSignalBlocker(m_topic),
                              QSignalBlocker(m_partitions)};
    const auto setCount = [](QSpinBox& box, std::size_t min, std::size_t count) {
        if (box.minimum() != static_cast<int>(min) || box.value() != static_cast<int>(count)) {
            box.setMinimum(static_cast<int>(min));
            box.setValue(static_cast<int>(count));
        }
    };
    const AssignorGroup& group = m_shown.observed->group;
    const std::optional<Assignor> assignor = m_change.assignor ? m_change.assignor : m_shown.observed->assignor;
    m_assignor->setCurrentIndex(assignor ? static_cast<int>(*assignor) : -1);
    setCount(*m_members, 1, m_change.members ? *m_change.members : group.members.size());
    if (group.topics != m_listedTopics) {
        m_listedTopics = group.topics;
        m_topic->clear();
        for (const std::string& topic : group.topics) {
            m_topic->addItem(QString::fromStdString(escapedName(topic)));
        }
        m_topic->view()->setMinimumWidth(m_topic->view()->sizeHintForColumn(0) + Metrics::Margin);
    }
    m_topic->setVisible(group.topics.size() > 1);
    m_topic->setToolTip(Qt::convertFromPlainText(m_topic->currentText()));
    const auto topic = static_cast<std::size_t>(m_topic->currentIndex());
    const auto changed = m_change.partitions.find(group.topics[topic]);
    const std::size_t present = group.owners[topic].size();
    setCount(*m_partitions, present, changed != m_change.partitions.end() ? changed->second : present);
    m_reset->setEnabled(m_change != AssignmentChange());
}

void WhatIfPanel::showMembers(const AssignmentPrediction& prediction) {
    std::vector<QStringList> rows;
    rows.reserve(prediction.members.size());
    for (const AssignmentPrediction::Member& member : prediction.members) {
        rows.push_back({QString::fromStdString(escapedName(member.name)),
                        QString::number(partitionCount(*member.partitions)),
                        QString::fromStdString(member.changeText()),
                        QString::fromStdString(assignmentText(member.partitions, kMaxListedPartitions))});
    }
    m_table->setTexts(rows);
    for (int row = 0; row < m_table->rowCount(); ++row) {
        m_table->item(row)->setData(static_cast<uint>(prediction.members[static_cast<std::size_t>(row)].lane),
                                    kNamedMemberRole);
    }
}

}  // namespace brokerscope

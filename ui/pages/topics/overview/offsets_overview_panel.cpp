#include "ui/pages/topics/overview/offsets_overview_panel.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/overview/overview_group_table.h"
#include "ui/pages/topics/state/topic_answer_models.h"
#include "ui/pages/topics/state/topic_answers_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/legend.h"
#include "ui/widgets/problem_list.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/title_bar.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kVisibleSentences = 6;
constexpr int kGroupFilterWidth = 200;

QLabel* makeSectionHeading(QWidget* parent) {
    auto* label = new QLabel(parent);
    QFont bold;
    bold.setBold(true);
    label->setFont(bold);
    return label;
}

}  // namespace

OffsetsOverviewPanel::OffsetsOverviewPanel(QWidget* parent)
    : QWidget(parent)
    , m_groups(new OverviewGroupModel(this))
    , m_shownGroups(new OverviewGroupFilter(*m_groups))
    , m_sentenceList(new ProblemList(this))
    , m_bars(new PartitionBars(this))
    , m_pages(new QStackedWidget(this))
    , m_placeholder(new EmptyPage(QStringLiteral("topics"), {}, {}, {}, this))
    , m_checks(new TopicAnswersPanel(this)) {
    m_sentenceList->setAccessibleName(tr("Needs attention"));
    connect(m_sentenceList, &ProblemList::heightsChanged, this,
            [this] { m_sentenceList->setFixedHeight(m_sentenceList->heightFor(kVisibleSentences)); });
    connect(m_sentenceList, &ProblemList::placeWanted, this,
            [this](const QVariant& index) { follow(m_sentences.at(index.toUInt())); });
    m_checks->questionTable().hide();
    auto* back = new QPushButton(tr("Back to groups"), m_checks);
    m_checks->titleBar().addAfter(back);
    connect(back, &QPushButton::clicked, this, [this] { m_pages->setCurrentWidget(m_groupPage); });
    for (QWidget* page : QWidgetList{m_placeholder, makeGroups(), m_checks}) {
        m_pages->addWidget(page);
    }
    connect(m_bars, &PartitionBars::selectionChanged, this, [this] {
        m_shownGroups->setPartition(m_bars->selected());
        showGroupCount();
        if (m_survey != nullptr) {
            m_pages->setCurrentWidget(m_groupPage);
        }
    });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, Metrics::Spacing / 2, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(m_sentenceList);
    layout->addLayout(makeSizesHeading());
    layout->addWidget(m_bars);
    layout->addWidget(m_pages, 1);
    setSurvey(nullptr);
}

QLayout* OffsetsOverviewPanel::makeSizesHeading() {
    m_sizesHeading = makeSectionHeading(this);
    m_legend = new Legend(this);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(Metrics::Margin, 0, 0, 0);
    row->addWidget(m_sizesHeading);
    row->addWidget(m_legend, 1);
    return row;
}

QWidget* OffsetsOverviewPanel::makeGroups() {
    m_groupPage = new QWidget(this);
    m_count = makeSectionHeading(m_groupPage);
    m_filter = new SearchField(tr("Filter groups"), m_groupPage);
    followFontWidth(*m_filter, kGroupFilterWidth);
    m_allPartitions = new QPushButton(tr("All partitions"), m_groupPage);
    auto* note = new ElidedLabel(tr("Rates are since the last compaction."), ElidedLabel::Rank::Muted, m_groupPage);
    m_checksButton = new QPushButton(tr("Checks"), m_groupPage);
    m_checksButton->setMenu(new QMenu(m_checksButton));
    m_table = makeOverviewGroupTable(*m_shownGroups, m_groupPage);
    connect(m_checksButton->menu(), &QMenu::aboutToShow, this, &OffsetsOverviewPanel::fillChecksMenu);
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_shownGroups->setFilterText(text);
        showGroupCount();
    });
    connect(m_filter, &SearchField::resultsWanted, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_allPartitions, &QPushButton::clicked, this, [this] { m_bars->select(std::nullopt); });
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& index) {
        const GroupOverview& group = m_shownGroups->group(index);
        Q_EMIT groupRequested(QString::fromStdString(group.id), group.partition);
    });
    auto* row = new QHBoxLayout;
    row->setContentsMargins(Metrics::Margin, 0, Metrics::Spacing, 0);
    row->setSpacing(Metrics::Spacing);
    row->addWidget(m_filter);
    row->addWidget(m_count);
    row->addWidget(m_allPartitions);
    row->addStretch(1);
    row->addWidget(note);
    row->addWidget(m_checksButton);
    auto* layout = new QVBoxLayout(m_groupPage);
    layout->setContentsMargins({});
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addLayout(row);
    layout->addWidget(m_table, 1);
    return m_groupPage;
}

void OffsetsOverviewPanel::setSizes(std::vector<PartitionBars::Bar> bars, PartitionBars::Unit unit) {
    m_sizes = std::move(bars);
    m_sizeUnit = unit;
    showBars();
}

void OffsetsOverviewPanel::setSurvey(std::shared_ptr<const TopicSurvey> survey) {
    m_survey = std::move(survey);
    if (m_survey != nullptr) {
        m_groups->setGroups(m_survey->offsets.groups, m_survey->nowMs);
        m_checks->setAnswers(m_survey->answers);
        m_pages->setCurrentWidget(m_groupPage);
    } else {
        m_groups->setGroups({}, -1);
        m_checks->setAnswers({});
        m_pages->setCurrentWidget(m_placeholder);
    }
    m_sentenceList->setVisible(m_survey != nullptr);
    showBars();
    showGroupCount();
}

std::vector<const GroupOverview*> OffsetsOverviewPanel::shownGroups() const {
    std::vector<const GroupOverview*> groups;
    for (int row = 0; m_survey != nullptr && row < m_shownGroups->rowCount(); ++row) {
        const int position = m_shownGroups->mapToSource(m_shownGroups->index(row, 0)).row();
        groups.push_back(&m_survey->offsets.groups.at(static_cast<std::size_t>(position)));
    }
    return groups;
}

void OffsetsOverviewPanel::clearFilters() {
    m_filter->clear();
    m_bars->select(std::nullopt);
}

void OffsetsOverviewPanel::updateSentences(const TransactionalIdOf& transactionalIdOf) {
    if (m_survey == nullptr) {
        return;
    }
    m_sentences = overviewSentences(*m_survey, transactionalIdOf);
    QList<ProblemList::Problem> problems;
    for (const OverviewSentence& sentence : m_sentences) {
        const QVariant place = sentence.link.isEmpty() ? QVariant() : QVariant(problems.size());
        problems.append({sentence.kind, sentence.text, place, sentence.link});
    }
    m_sentenceList->setProblems(problems);
}

void OffsetsOverviewPanel::follow(const OverviewSentence& sentence) {
    if (sentence.check) {
        showCheck(*sentence.check);
    } else {
        Q_EMIT recordRequested(sentence.group, sentence.record.partition, sentence.record.offset);
    }
}

void OffsetsOverviewPanel::fillChecksMenu() {
    QMenu& menu = *m_checksButton->menu();
    menu.clear();
    const TopicQuestionModel& checks = m_checks->questions();
    for (int row = 0; row < checks.rowCount(); ++row) {
        const QModelIndex found = checks.index(row, TopicQuestionModel::CountColumn);
        const TopicQuestion check = checks.answer(found)->question;
        menu.addAction(questionText(check) + u'\t' + found.data().toString(), this,
                       [this, check] { showCheck(check); });
    }
}

void OffsetsOverviewPanel::showCheck(TopicQuestion check) {
    m_checks->questionTable().setCurrentIndex(m_checks->questions().indexOf(check));
    m_pages->setCurrentWidget(m_checks);
}

// The bytes that were read take the place of the sizes that the brokers have reported, so that both parts of a bar are
// of one moment.
void OffsetsOverviewPanel::showBars() {
    std::vector<PartitionBars::Bar> bars = m_sizes;
    const bool isRead = m_survey != nullptr && m_survey->problems.isEmpty();
    Legend::Entries legend;
    if (isRead) {
        const std::vector<PartitionOverview>& partitions = m_survey->offsets.partitions;
        for (PartitionBars::Bar& bar : bars) {
            const auto read = std::ranges::find(partitions, bar.partition, &PartitionOverview::partition);
            bar.size = 0;
            if (read != partitions.end()) {
                bar.size = static_cast<std::int64_t>(read->bytes);
                bar.blocked = static_cast<std::int64_t>(read->blockedBytes);
                bar.details = tr("%1, most of them by %2\nCompacted up to: %3\nRates are since %4")
                                  .arg(countText(read->records, tr("record"), tr("records")),
                                       shownText(QString::fromStdString(read->busiestGroup)),
                                       compactionText(read->compaction), clockOrDateText(read->rateSinceMs));
            }
            if (bar.blocked > 0) {
                legend = {{tr("can be compacted"), 0}, {tr("behind an open transaction"), Legend::kErrorTint}};
            }
        }
    }
    const PartitionBars::Unit unit = isRead ? PartitionBars::Unit::Bytes : m_sizeUnit;
    m_sizesHeading->setText(unit == PartitionBars::Unit::Bytes
                                ? tr("Size of each partition")
                                : tr("Offsets in each partition (sizes are not available)"));
    m_legend->setEntries(legend);
    m_bars->setBars(std::move(bars), unit);
}

void OffsetsOverviewPanel::showGroupCount() {
    QString text = countText(m_groups->groups().size(), tr("group"), tr("groups"));
    if (m_shownGroups->rowCount() != m_groups->rowCount()) {
        text = tr("%1 of %2").arg(grouped(m_shownGroups->rowCount()), text);
    }
    if (const auto partition = m_bars->selected()) {
        text = tr("%1, in partition %2").arg(text).arg(*partition);
    }
    m_count->setText(text);
    m_allPartitions->setVisible(m_bars->selected().has_value());
}

}  // namespace brokerscope

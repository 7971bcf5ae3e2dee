#include "ui/pages/topics/state/topic_answers_panel.h"

#include "core/workbench/comparison/hanging_producers.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/state/change_delegate.h"
#include "ui/pages/topics/state/topic_answer_models.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QSplitter>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kQuestionsWidth = 370;
constexpr int kAnswersWidth = 730;

}  // namespace

TopicAnswersPanel::TopicAnswersPanel(QWidget* parent)
    : QWidget(parent)
    , m_bar(new TitleBar({}, TitleBar::Height::Panel, this))
    , m_questions(new TopicQuestionModel(this))
    , m_answers(new TopicAnswerModel(this)) {
    setUpTables();
    auto* tables = new QSplitter(Qt::Horizontal, this);
    tables->addWidget(m_questionTable);
    tables->addWidget(m_answerTable);
    tables->setChildrenCollapsible(false);
    keepSizes(*tables, "topicAnswersPanel/tables");
    tables->setSizes({kQuestionsWidth, kAnswersWidth});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(tables, 1);
}

void TopicAnswersPanel::setUpTables() {
    m_questionTable = makePlainTable(*m_questions, "checks", tr("Checks"), this);
    m_answerTable = makePlainTable(*m_answers, "check-results", tr("Check results"), this);
    m_questionTable->setItemDelegate(new ChangeDelegate(TopicQuestionModel::ProblemRole, m_questionTable));
    m_answerTable->setItemDelegate(new ChangeDelegate(TopicAnswerModel::ProblemRole, m_answerTable));
    growColumns(*m_questionTable);
    growColumns(*m_answerTable);
    connect(m_questionTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &TopicAnswersPanel::showAnswer);
    connect(m_answerTable, &QTableView::activated, this, &TopicAnswersPanel::goTo);
}

void TopicAnswersPanel::setAnswers(const TopicAnswers& answers) {
    const int selected = m_questionTable->currentIndex().row();
    m_questions->setAnswers(answers);
    const std::vector<TopicAnswer>& checks = m_questions->answers().answers;
    const auto filled = std::ranges::find_if(checks, [](const TopicAnswer& check) { return !check.rows.empty(); });
    const int first = filled != checks.end() ? static_cast<int>(filled - checks.begin()) : 0;
    m_questionTable->setCurrentIndex(m_questions->index(selected >= 0 ? selected : first, 0));
    showAnswer();
}

void TopicAnswersPanel::setHangingStatus(const QString& status) {
    m_hangingStatus = status;
    showFacts();
}

QString TopicAnswersPanel::unknownText(const TopicAnswer& answer) const {
    if (answer.question == TopicQuestion::HangingTransactions && !m_hangingStatus.isEmpty()) {
        return m_hangingStatus;
    }
    return tr("requires a connection to the cluster that these records came from");
}

void TopicAnswersPanel::showAnswer() {
    growColumns(*m_answerTable).restart();
    m_answers->setAnswer(m_questions->answer(m_questionTable->currentIndex()));
    for (int column = 0; column < m_answers->columnCount(); ++column) {
        bool isEmpty = m_answers->rowCount() > 0;
        for (int row = 0; row < m_answers->rowCount() && isEmpty; ++row) {
            isEmpty = m_answers->index(row, column).data().toString().isEmpty();
        }
        m_answerTable->setColumnHidden(column, isEmpty);
    }
    showFacts();
}

void TopicAnswersPanel::showFacts() {
    const TopicAnswer* answer = m_questions->answer(m_questionTable->currentIndex());
    m_bar->setHeading(answer != nullptr ? questionText(answer->question) : QString());
    if (answer == nullptr) {
        m_bar->setFacts({});
        return;
    }
    QStringList facts;
    if (!answer->isKnown) {
        facts.append(unknownText(*answer));
    } else if (answer->rows.empty()) {
        facts.append(tr("none"));
    }
    if (answer->question == TopicQuestion::HangingTransactions && !answer->rows.empty()) {
        facts.append(QString::fromStdString(std::string(kHangingCaveat)));
    } else if (answer->question == TopicQuestion::MissingTopics && !m_questions->answers().topicsCaveat.empty()) {
        facts.append(QString::fromStdString(m_questions->answers().topicsCaveat));
    }
    facts.append(questionMeaning(answer->question));
    if (answer->left > 0) {
        facts.append(tr("%1 more not shown").arg(grouped(static_cast<std::int64_t>(answer->left))));
    }
    facts.append(tr("based on %1").arg(countText(m_questions->answers().records, tr("record"), tr("records"))));
    if (m_questions->answers().unread > 0) {
        facts.append(
            countText(m_questions->answers().unread, tr("batch could not be read"), tr("batches could not be read")));
    }
    m_bar->setFacts(facts.join(QStringLiteral(" · ")));
}

void TopicAnswersPanel::goTo(const QModelIndex& index) {
    const AnswerRow* row = m_answers->row(index);
    const AnswerLink link = row != nullptr ? answerLink(*row) : AnswerLink();
    if (link.record.offset >= 0 || !link.group.empty()) {
        Q_EMIT recordWanted(QString::fromStdString(link.group), link.record.partition, link.record.offset);
    } else if (!link.filter.empty()) {
        Q_EMIT filterWanted(QString::fromStdString(link.filter));
    }
}

}  // namespace brokerscope

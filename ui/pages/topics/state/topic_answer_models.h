#pragma once

// First: moc cannot read <compare> where nothing of the standard library came before it.
#include <QAbstractTableModel>

#include "core/text/records/answer_text.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

// What a question is called, and what its answer means, as sentences.
QString questionText(TopicQuestion question);
QString questionMeaning(TopicQuestion question);

// The questions that a topic has, each with the number of its rows. GUI thread.
class TopicQuestionModel : public ColumnModel<const TopicAnswer&> {
    Q_OBJECT

public:
    enum Column : int { QuestionColumn, CountColumn, ColumnCount };
    enum Role : int { ProblemRole = Qt::UserRole + 1 };  // bool: some row of it is amiss

    explicit TopicQuestionModel(QObject* parent = nullptr);

    void setAnswers(TopicAnswers answers);
    const TopicAnswers& answers() const { return m_answers; }
    const TopicAnswer* answer(const QModelIndex& index) const;  // null: no such row
    QModelIndex indexOf(TopicQuestion question) const;

private:
    std::size_t rowTotal() const override { return m_answers.answers.size(); }
    const TopicAnswer& rowAt(int row) const override { return m_answers.answers[static_cast<std::size_t>(row)]; }
    QVariant rowData(const TopicAnswer& row, int role) const override;

    TopicAnswers m_answers;
};

// The rows of one answer; without rows it has no columns. GUI thread.
class TopicAnswerModel : public ColumnModel<const AnswerRow&> {
    Q_OBJECT

public:
    enum Role : int { ProblemRole = Qt::UserRole + 1 };  // bool

    explicit TopicAnswerModel(QObject* parent = nullptr);

    void setAnswer(const TopicAnswer* answer);  // null: none
    const AnswerRow* row(const QModelIndex& index) const;

private:
    std::size_t rowTotal() const override { return m_answer.rows.size(); }
    const AnswerRow& rowAt(int row) const override { return m_answer.rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const AnswerRow& row, int role) const override;

    TopicAnswer m_answer;
};

}  // namespace brokerscope

#include "ui/pages/topics/state/topic_answer_models.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/group_words.h"

#include <algorithm>

namespace brokerscope {
namespace {

QString numberText(std::int64_t number, AnswerUnit unit) {
    switch (unit) {
        case AnswerUnit::Bytes:
            return bytesCountText(static_cast<std::uint64_t>(std::max<std::int64_t>(number, 0)));
        case AnswerUnit::Time:
            return momentText(number);
        case AnswerUnit::Duration:
            return number < 0 ? QString() : spanText(number);
        case AnswerUnit::Id:
            return QString::number(number);
        default:
            return grouped(number);
    }
}

QString cellText(const AnswerField& field) {
    const auto& value = field.value;
    if (const auto* number = std::get_if<std::int64_t>(&value)) {
        return numberText(*number, field.column.unit);
    }
    if (const auto* rate = std::get_if<double>(&value)) {
        return QString::number(*rate, 'f', 1);
    }
    if (const auto* names = std::get_if<std::vector<std::string>>(&value)) {
        QStringList all;
        for (const std::string& name : *names) {
            all.append(QString::fromStdString(name));
        }
        return all.join(QStringLiteral(", "));
    }
    const auto* text = std::get_if<std::string>(&value);
    return text != nullptr ? QString::fromStdString(*text) : QString();
}

}  // namespace

QString questionText(TopicQuestion question) {
    return QString::fromStdString(std::string(questionWords(question).title));
}

QString questionMeaning(TopicQuestion question) {
    return QString::fromStdString(std::string(questionWords(question).meaning));
}

TopicQuestionModel::TopicQuestionModel(QObject* parent) : ColumnModel(parent) {
    addTextColumn("check", tr("Check"), [](const auto& row) { return questionText(row.question); });
    addNumberColumn("found", tr("Found"), [](const auto& row) {
        return row.isKnown ? grouped(static_cast<std::int64_t>(row.count())) : QStringLiteral("?");
    });
}

void TopicQuestionModel::setAnswers(TopicAnswers answers) {
    beginResetModel();
    m_answers = std::move(answers);
    std::erase_if(m_answers.answers,
                  [](const TopicAnswer& answer) { return questionWords(answer.question).title.empty(); });
    endResetModel();
}

const TopicAnswer* TopicQuestionModel::answer(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QModelIndex TopicQuestionModel::indexOf(TopicQuestion question) const {
    const auto found = std::ranges::find(m_answers.answers, question, &TopicAnswer::question);
    return found == m_answers.answers.end() ? QModelIndex()
                                            : index(static_cast<int>(found - m_answers.answers.begin()), 0);
}

QVariant TopicQuestionModel::rowData(const TopicAnswer& row, int role) const {
    switch (role) {
        case Qt::ToolTipRole:
            return questionMeaning(row.question);
        case ProblemRole:
            return std::ranges::any_of(row.rows, [](const AnswerRow& one) { return answerLink(one).isProblem; });
        default:
            return {};
    }
}

TopicAnswerModel::TopicAnswerModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {}

void TopicAnswerModel::setAnswer(const TopicAnswer* answer) {
    beginResetModel();
    m_answer = answer != nullptr ? *answer : TopicAnswer();
    clearColumns();
    const auto fields = m_answer.rows.empty() ? std::vector<AnswerField>() : answerFields(m_answer.rows.front());
    for (std::size_t at = 0; at < fields.size(); ++at) {
        const auto& [id, title, unit] = fields[at].column;
        if (id != nullptr) {
            const auto text = [at](const AnswerRow& row) { return cellText(answerFields(row).at(at)); };
            const bool isNumber = unit != AnswerUnit::Text && unit != AnswerUnit::Time;
            addColumn(
                {.id = id, .title = QString::fromUtf8(title), .text = text, .isNumber = isNumber, .other = nullptr});
        }
    }
    endResetModel();
}

const AnswerRow* TopicAnswerModel::row(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QVariant TopicAnswerModel::rowData(const AnswerRow& row, int role) const {
    return role == ProblemRole ? QVariant(answerLink(row).isProblem) : QVariant();
}

}  // namespace brokerscope

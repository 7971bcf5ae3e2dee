#include "ui/pages/topics/state/topic_answer_models.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

enum class AnswerUnit : std::uint8_t { Text, Number, Id, Bytes, Time, Rate, Duration };

struct AnswerColumn {
    const char* fact = nullptr;  // AnswerFact::name
    const char* id = nullptr;
    const char* title = nullptr;
    AnswerUnit unit = AnswerUnit::Text;
};

struct QuestionFacts {
    TopicQuestion question;
    const char* text;
    const char* meaning;
    std::array<AnswerColumn, 7> columns;  // those with a title
};

constexpr std::array kQuestionFacts{
    QuestionFacts{
        TopicQuestion::HangingTransactions,
        QT_TR_NOOP("Hanging transactions"),
        QT_TR_NOOP(
            "open on the partition leader but unknown to any coordinator, so they will never complete (KIP-664)"),
        {{{"producerId", "producer", QT_TR_NOOP("Producer"), AnswerUnit::Id},
          {"producerEpoch", "epoch", QT_TR_NOOP("Epoch"), AnswerUnit::Id},
          {"topic", "topic", QT_TR_NOOP("Topic"), AnswerUnit::Text},
          {"topicPartition", "part", QT_TR_NOOP("Part."), AnswerUnit::Number},
          {"startOffset", "start-offset", QT_TR_NOOP("Start offset"), AnswerUnit::Number},
          {"lastMs", "last-written", QT_TR_NOOP("Last written"), AnswerUnit::Time},
          {"transactionalIds", "transactional-id", QT_TR_NOOP("Transactional ID"), AnswerUnit::Text}}}},
    QuestionFacts{TopicQuestion::OpenTransactions,
                  QT_TR_NOOP("Open transactions"),
                  QT_TR_NOOP("bold: still open past the transaction timeout"),
                  {{{"transactionalId", "transactional-id", QT_TR_NOOP("Transactional ID"), AnswerUnit::Text},
                    {"state", "state", QT_TR_NOOP("State"), AnswerUnit::Text},
                    {"producerId", "producer", QT_TR_NOOP("Producer"), AnswerUnit::Id},
                    {"openMs", "open-for", QT_TR_NOOP("Open for"), AnswerUnit::Duration},
                    {"timeoutMs", "timeout", QT_TR_NOOP("Timeout"), AnswerUnit::Duration},
                    {"partitions", "partitions", QT_TR_NOOP("Partitions"), AnswerUnit::Text}}}},
    QuestionFacts{TopicQuestion::PendingOffsets,
                  QT_TR_NOOP("Pending transactional offsets"),
                  QT_TR_NOOP("committed in a transaction that is still open"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"topic", "topic", QT_TR_NOOP("Topic"), AnswerUnit::Text},
                    {"topicPartition", "part", QT_TR_NOOP("Part."), AnswerUnit::Number},
                    {"offset", "offset", QT_TR_NOOP("Offset"), AnswerUnit::Number},
                    {"producerId", "producer", QT_TR_NOOP("Producer"), AnswerUnit::Id}}}},
    QuestionFacts{TopicQuestion::LargestGroups,
                  QT_TR_NOOP("Largest groups"),
                  QT_TR_NOOP("by estimated coordinator memory use"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"members", "members", QT_TR_NOOP("Members"), AnswerUnit::Number},
                    {"partitions", "partitions", QT_TR_NOOP("Partitions"), AnswerUnit::Number},
                    {"bytes", "state-size", QT_TR_NOOP("State size"), AnswerUnit::Bytes}}}},
    QuestionFacts{TopicQuestion::OffsetsAlone,
                  QT_TR_NOOP("Groups with commits only"),
                  QT_TR_NOOP("no members or group metadata: committed manually, or left over"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"partitions", "partitions", QT_TR_NOOP("Partitions"), AnswerUnit::Number},
                    {"lastCommitMs", "last-commit", QT_TR_NOOP("Last commit"), AnswerUnit::Time}}}},
    QuestionFacts{TopicQuestion::MissingTopics,
                  QT_TR_NOOP("Offsets of deleted topics"),
                  QT_TR_NOOP("the topic no longer exists, or was recreated with the same name"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"topic", "topic", QT_TR_NOOP("Topic"), AnswerUnit::Text},
                    {"topicPartition", "part", QT_TR_NOOP("Part."), AnswerUnit::Number},
                    {"offset", "offset", QT_TR_NOOP("Offset"), AnswerUnit::Number},
                    {"commitMs", "commit-time", QT_TR_NOOP("Commit time"), AnswerUnit::Time}}}},
    QuestionFacts{TopicQuestion::BackwardCommits,
                  QT_TR_NOOP("Backward commits"),
                  QT_TR_NOOP("the offset was reset, or two consumers are committing to the same partition"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"topic", "topic", QT_TR_NOOP("Topic"), AnswerUnit::Text},
                    {"topicPartition", "part", QT_TR_NOOP("Part."), AnswerUnit::Number},
                    {"before", "from", QT_TR_NOOP("From"), AnswerUnit::Number},
                    {"after", "to", QT_TR_NOOP("To"), AnswerUnit::Number},
                    {"timestamp", "time", QT_TR_NOOP("Time"), AnswerUnit::Time}}}},
    QuestionFacts{TopicQuestion::BusiestGroups,
                  QT_TR_NOOP("Top committers"),
                  QT_TR_NOOP("a commit writes one record for each partition; rates are since the last compaction"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"commits", "commit-records", QT_TR_NOOP("Commit records"), AnswerUnit::Number},
                    {"perSecond", "records-s", QT_TR_NOOP("Records/s"), AnswerUnit::Rate},
                    {"mostInASecond", "peak-s", QT_TR_NOOP("Peak/s"), AnswerUnit::Number},
                    {"sinceMs", "rate-since", QT_TR_NOOP("Rate since"), AnswerUnit::Time},
                    {"lastMs", "last", QT_TR_NOOP("Last"), AnswerUnit::Time}}}},
    QuestionFacts{TopicQuestion::RecordTypes,
                  QT_TR_NOOP("Size by record type"),
                  QT_TR_NOOP("including what compaction would retain"),
                  {{{"type", "record-type", QT_TR_NOOP("Record type"), AnswerUnit::Text},
                    {"records", "records", QT_TR_NOOP("Records"), AnswerUnit::Number},
                    {"bytes", "size", QT_TR_NOOP("Size"), AnswerUnit::Bytes},
                    {"keptRecords", "retained", QT_TR_NOOP("Retained"), AnswerUnit::Number},
                    {"keptBytes", "retained-size", QT_TR_NOOP("Retained size"), AnswerUnit::Bytes},
                    {"tombstones", "tombstones", QT_TR_NOOP("Tombstones"), AnswerUnit::Number},
                    {"tombstoneBytes", "tombstone-size", QT_TR_NOOP("Tombstone size"), AnswerUnit::Bytes}}}},
    QuestionFacts{TopicQuestion::Resets,
                  QT_TR_NOOP("Resets"),
                  QT_TR_NOOP("offsets that were moved while the group had no members"),
                  {{{"group", "group", QT_TR_NOOP("Group"), AnswerUnit::Text},
                    {"partitionsBack", "partitions-back", QT_TR_NOOP("Partitions back"), AnswerUnit::Number},
                    {"offsetsBack", "offsets-back", QT_TR_NOOP("Offsets back"), AnswerUnit::Number},
                    {"partitionsForward", "partitions-forward", QT_TR_NOOP("Partitions forward"), AnswerUnit::Number},
                    {"offsetsForward", "offsets-forward", QT_TR_NOOP("Offsets forward"), AnswerUnit::Number},
                    {"timestamp", "time", QT_TR_NOOP("Time"), AnswerUnit::Time}}}},
};

const QuestionFacts& factsOf(TopicQuestion question) {
    return *std::ranges::find(kQuestionFacts, question, &QuestionFacts::question);
}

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

// Facts that have no column are of other types.
QString cellText(const AnswerValue& value, AnswerUnit unit) {
    if (const auto* number = std::get_if<std::int64_t>(&value)) {
        return numberText(*number, unit);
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
    return TopicAnswerModel::tr(factsOf(question).text);
}

QString questionMeaning(TopicQuestion question) {
    return TopicAnswerModel::tr(factsOf(question).meaning);
}

TopicQuestionModel::TopicQuestionModel(QObject* parent) : ColumnModel(parent) {
    addTextColumn("check", tr("Check"), [](const auto& row) { return questionText(row.question); });
    addNumberColumn("found", tr("Found"), [](const auto& row) {
        return row.isKnown ? grouped(static_cast<std::int64_t>(row.rows.size() + row.left)) : QStringLiteral("?");
    });
}

void TopicQuestionModel::setAnswers(TopicAnswers answers) {
    beginResetModel();
    m_answers = std::move(answers);
    std::erase_if(m_answers.answers, [](const TopicAnswer& answer) {
        return std::ranges::count(kQuestionFacts, answer.question, &QuestionFacts::question) == 0;
    });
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
            return std::ranges::any_of(row.rows, &AnswerRow::isProblem);
        default:
            return {};
    }
}

TopicAnswerModel::TopicAnswerModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    setAnswer(nullptr);
}

void TopicAnswerModel::setAnswer(const TopicAnswer* answer) {
    beginResetModel();
    m_answer = answer != nullptr ? *answer : TopicAnswer();
    clearColumns();
    for (const AnswerColumn& column : factsOf(m_answer.question).columns) {
        if (column.title == nullptr) {
            break;
        }
        const auto text = [column](const AnswerRow& row) {
            const AnswerValue* value = row.find(column.fact);
            return value != nullptr ? cellText(*value, column.unit) : QString();
        };
        const bool isNumber = column.unit != AnswerUnit::Text && column.unit != AnswerUnit::Time;
        addColumn({.id = column.id, .title = tr(column.title), .text = text, .isNumber = isNumber, .other = nullptr});
    }
    endResetModel();
}

const AnswerRow* TopicAnswerModel::row(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QVariant TopicAnswerModel::rowData(const AnswerRow& row, int role) const {
    return role == ProblemRole ? QVariant(row.isProblem) : QVariant();
}

}  // namespace brokerscope

#include "ui/pages/topics/overview/overview_sentences.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/group_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxListedResets = 3;
constexpr std::size_t kMaxNamedGroups = 3;

class SentenceWriter {
    Q_DECLARE_TR_FUNCTIONS(SentenceWriter)

public:
    explicit SentenceWriter(const TopicSurvey& survey) : m_survey(survey) {}

    std::vector<OverviewSentence> write(const TransactionalIdOf& transactionalIdOf) {
        addIncompleteness();
        for (const auto& transaction : m_survey.offsets.transactions) {
            if (transaction->isOverdue) {
                addTransaction(*transaction, transactionalIdOf(transaction->producerId));
            }
        }
        addResets();
        addBackwardCommits();
        addDeletedTopics();
        if (m_sentences.empty()) {
            const QString found =
                answer(TopicQuestion::MissingTopics).isKnown && m_survey.answers.topicsCaveat.empty()
                    ? tr("No overdue transactions, resets, backward commits or offsets of deleted topics.")
                    : tr("No overdue transactions, resets or backward commits. Not all topics could be "
                         "checked for deletion.");
            m_sentences.push_back({StatusKind::Ok, found});
        }
        addRemovals();
        addRecentTransactions();
        return std::move(m_sentences);
    }

private:
    static QString name(const std::string& group) { return shownText(QString::fromStdString(group)); }

    const TopicAnswer& answer(TopicQuestion question) const {
        return *std::ranges::find(m_survey.answers.answers, question, &TopicAnswer::question);
    }

    void addIncompleteness() {
        if (!m_survey.problems.isEmpty()) {
            m_sentences.push_back({StatusKind::Error, tr("This overview is incomplete: %1").arg(m_survey.problems)});
        }
        if (m_survey.answers.unread > 0) {
            const QString batches = countText(m_survey.answers.unread, tr("batch"), tr("batches"));
            m_sentences.push_back(
                {StatusKind::Warning, tr("This overview is incomplete: %1 could not be read.").arg(batches)});
        }
    }

    static QString namesOf(const std::vector<std::string>& groups) {
        QStringList names;
        for (std::size_t i = 0; i < std::min(groups.size(), kMaxNamedGroups); ++i) {
            names.append(name(groups[i]));
        }
        const QString listed = names.join(QStringLiteral(", "));
        if (groups.size() <= kMaxNamedGroups) {
            return listed;
        }
        return tr("%1 and %2")
            .arg(listed, countText(groups.size() - kMaxNamedGroups, tr("more group"), tr("more groups")));
    }

    void addTransaction(const OffsetsTransaction& transaction, const QString& transactionalId) {
        const QString producer =
            transactionalId.isEmpty() ? tr("producer %1").arg(transaction.producerId) : shownText(transactionalId);
        const QString pattern = m_survey.nowMs >= 0
                                    ? tr("A transaction of %1 has been open for %2.")
                                    : tr("A transaction of %1 had been open for %2 at the last record.");
        const QString open = pattern.arg(producer, briefSpanText(transaction.openMs));
        const QString compaction = tr("%1 of partition %2 cannot be compacted")
                                       .arg(bytesCountText(transaction.blockedBytes))
                                       .arg(transaction.first.partition);
        OverviewSentence sentence{StatusKind::Error, QStringLiteral("%1 %2.").arg(open, compaction), tr("Show record"),
                                  transaction.first};
        if (!transaction.groups.empty()) {
            sentence.text = tr("%1 It blocks %2, and %3.").arg(open, namesOf(transaction.groups), compaction);
        }
        if (transaction.groups.size() == 1) {
            sentence.group = QString::fromStdString(transaction.groups.front());
        }
        m_sentences.push_back(std::move(sentence));
    }

    void addRecentTransactions() {
        std::uint64_t count = 0;
        std::int64_t maxOpenMs = 0;
        for (const auto& transaction : m_survey.offsets.transactions) {
            if (!transaction->isOverdue) {
                ++count;
                maxOpenMs = std::max(maxOpenMs, transaction->openMs);
            }
        }
        if (count > 0) {
            const QString text =
                tr("%1 open at the end of the log, for up to %2.")
                    .arg(countText(count, tr("transaction was"), tr("transactions were")), briefSpanText(maxOpenMs));
            addCheck(StatusKind::Info, text, tr("Show offsets"), TopicQuestion::PendingOffsets);
        }
    }

    void addResets() {
        const TopicAnswer& resets = answer(TopicQuestion::Resets);
        const std::size_t listed = std::min(resets.rows.size(), kMaxListedResets);
        for (std::size_t i = 0; i < listed; ++i) {
            const auto& reset = std::get<GroupReset>(resets.rows[i]);
            const QString text = tr("%1 was reset at %2. %3.")
                                     .arg(name(reset.group), clockOrDateText(reset.timestampMs), resetMovesText(reset));
            m_sentences.push_back(
                {StatusKind::Warning, text, tr("Show records"), reset.first, QString::fromStdString(reset.group)});
        }
        if (const std::uint64_t earlier = resets.count() - listed; earlier > 0) {
            addCheck(StatusKind::Warning, countText(earlier, tr("earlier reset."), tr("earlier resets.")),
                     tr("Show resets"), TopicQuestion::Resets);
        }
    }

    void addBackwardCommit(const GroupOverview& group) {
        const BackwardCommit& commit = *group.lastBackwardCommit;
        QString text = tr("%1 moved %2-%3 back from %4 to %5 at %6, without a reset.")
                           .arg(name(group.id), name(commit.topic), QString::number(commit.partition),
                                QString::number(commit.offsetBefore), QString::number(commit.offsetAfter),
                                clockOrDateText(commit.timestampMs));
        if (group.otherBackwardCommits > 1) {
            text += u' ' + countText(group.otherBackwardCommits - 1, tr("earlier commit also moved back."),
                                     tr("earlier commits also moved back."));
        }
        m_sentences.push_back(
            {StatusKind::Warning, text, tr("Show record"), commit.after, QString::fromStdString(group.id)});
    }

    void addBackwardCommits() {
        std::vector<const GroupOverview*> groups;
        for (const GroupOverview& group : m_survey.offsets.groups) {
            if (group.otherBackwardCommits > 0) {
                groups.push_back(&group);
            }
        }
        std::ranges::stable_sort(groups, std::ranges::greater(), [](const GroupOverview* group) {
            return group->lastBackwardCommit ? group->lastBackwardCommit->timestampMs : -1;
        });
        std::vector<std::string> others;
        for (std::size_t i = 0; i < groups.size(); ++i) {
            if (i < kMaxNamedGroups && groups[i]->lastBackwardCommit) {
                addBackwardCommit(*groups[i]);
            } else {
                others.push_back(groups[i]->id);
            }
        }
        if (!others.empty()) {
            addCheck(StatusKind::Warning, tr("%1 moved offsets back without a reset.").arg(namesOf(others)),
                     tr("Show all backward commits"), TopicQuestion::BackwardCommits);
        }
    }

    void addRemovals() {
        std::map<RemovalCause, std::vector<std::string>> groups;
        for (const GroupOverview& group : m_survey.offsets.groups) {
            if (group.lastRemoval) {
                groups[group.lastRemoval->cause].push_back(group.id);
            }
        }
        for (const auto& [cause, pattern] :
             {std::pair(RemovalCause::Expired, tr("Offsets of %1 expired (inferred).")),
              std::pair(RemovalCause::Deleted, tr("Offsets of %1 were deleted before they could expire (inferred).")),
              std::pair(RemovalCause::Unknown, tr("Offsets of %1 were removed (cause unknown)."))}) {
            if (groups.contains(cause)) {
                addCheck(StatusKind::Info, pattern.arg(namesOf(groups[cause])), tr("Show removals"),
                         TopicQuestion::Removals);
            }
        }
    }

    void addDeletedTopics() {
        const TopicAnswer& missing = answer(TopicQuestion::MissingTopics);
        std::set<std::string_view> groups;
        for (const AnswerRow& row : missing.rows) {
            groups.insert(std::get<MissingTopicCommit>(row).group);
        }
        QString text = countText(groups.size(), tr("group has offsets of deleted topics."),
                                 tr("groups have offsets of deleted topics."));
        if (missing.left > 0) {
            text = tr("At least %1").arg(text);
        }
        if (missing.count() > 0) {
            addCheck(StatusKind::Info, text, tr("Show offsets"), TopicQuestion::MissingTopics);
        }
    }

    void addCheck(StatusKind kind, const QString& text, const QString& link, TopicQuestion check) {
        m_sentences.push_back({.kind = kind, .text = text, .link = link, .check = check});
    }

    const TopicSurvey& m_survey;
    std::vector<OverviewSentence> m_sentences;
};

}  // namespace

QString compactionText(const PartitionCompaction& compaction) {
    if (compaction.state == PartitionCompaction::State::Compacted) {
        return clockOrDateText(compaction.sinceMs);
    }
    return compaction.state == PartitionCompaction::State::Uncompacted ? SentenceWriter::tr("never")
                                                                       : SentenceWriter::tr("unknown");
}

std::vector<OverviewSentence> overviewSentences(const TopicSurvey& survey, const TransactionalIdOf& transactionalIdOf) {
    return SentenceWriter(survey).write(transactionalIdOf);
}

}  // namespace brokerscope

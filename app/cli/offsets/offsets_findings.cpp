#include "app/cli/offsets/offsets_findings.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/utc_time.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/records/answer_text.h"
#include "core/value/json_object.h"
#include "core/workbench/comparison/hanging_producers.h"
#include "core/workbench/comparison/state_reads.h"
#include "core/workbench/state/answer_collector.h"
#include "core/workbench/state/object_history.h"
#include "core/workbench/state/offsets_retention.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <ostream>

namespace brokerscope {
namespace {

constexpr std::string_view kSecret = "***";
constexpr std::size_t kMostRows = 20;  // of one answer
constexpr std::array<std::string_view, 3> kChangeWords{"added", "removed", "changed"};

std::string_view changeWord(const ObjectDifference& difference) {
    return kChangeWords[static_cast<std::size_t>(difference.change)];
}

std::int64_t nowMs() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

// Nothing: not every broker answered, which is said.
std::optional<std::vector<ProducerTransaction>> hangingOf(const CommandContext& context, LiveCluster& cluster,
                                                          int& status) {
    const auto& snapshot = cluster.view().snapshot;
    if (snapshot == nullptr || snapshot->fromController) {
        status = context.fail(kDataError,
                              "finding hanging transactions requires a broker: use --bootstrap with a broker listener");
        return std::nullopt;
    }
    const auto search = std::make_shared<HangingProducers>(*snapshot);
    ToldState told;
    readStateQuestions(ClusterClient(cluster.workbench(), {.retryPeriod = kBriefRetryPeriod}), context.registry(),
                       HangingProducers::questions(*snapshot, search), told);
    for (const std::string& sentence : told.unanswered()) {
        status = context.fail(kDataError, sentence);
    }
    auto found = search->found();
    if (found && !found->empty()) {
        context.remark("bscope: " + std::string(kHangingCaveat));
    }
    return found;
}

class HistoryPrinter {
public:
    HistoryPrinter(const CommandContext& context, bool isJson) : m_context(context), m_isJson(isJson) {}

    void print(const HistoryChange& change) {
        m_out.clear();
        m_isJson ? printJson(change) : printText(change);
        m_context.streams.out << m_out;
    }

private:
    std::string side(const std::optional<StateFact>& fact) const {
        if (!fact) {
            return "nothing";
        }
        return fact->isSecret && !m_context.global.unmask ? std::string(kSecret) : fact->json;
    }

    void printText(const HistoryChange& change) {
        const StateObjectId& id = change.difference.id;
        m_out += fmt::format("{} {} {} {} {}", placeText(change.record), utcTime(change.timestampMs),
                             objectKindName(id.kind), escapedName(id.id),
                             change.isChange ? changeWord(change.difference) : "pending until a transaction ends");
        m_out += change.operation.empty() ? std::string() : fmt::format(", {}", escapedName(change.operation));
        m_out += change.isMarker ? ", by a transaction marker\n" : "\n";
        std::size_t width = 0;
        for (const FactDifference& fact : change.difference.facts) {
            width = std::max(width, factName(fact.path()).size());
        }
        for (const StateFact& fact : change.waiting) {
            m_out += fmt::format("  {}  {}\n", escapedName(factName(fact.path)), fact.json);
        }
        for (const FactDifference& fact : change.difference.facts) {
            const bool hasOrigin = fact.before && fact.before->from.offset >= 0;
            m_out += fmt::format("  {:<{}}  {}{} -> {}\n", escapedName(factName(fact.path())), width, side(fact.before),
                                 hasOrigin ? fmt::format(" from {}", placeText(fact.before->from)) : std::string(),
                                 side(fact.after));
        }
    }

    void printJson(const HistoryChange& change) {
        appendDifferenceJson(m_out, change.difference, m_context.global.unmask);
        m_out.pop_back();
        m_out += ',';
        std::string rest;
        {
            JsonObject object(rest);
            object.add("record", placeText(change.record));
            object.add("timestamp", change.timestampMs);
            object.add("marker", change.isMarker);
            if (change.operation.empty()) {
                object.addNull("operation");
            } else {
                object.add("operation", shownName(change.operation));
            }
            if (!change.waiting.empty()) {
                object.addKey("waiting");
                JsonObject waiting(rest);
                for (const StateFact& fact : change.waiting) {
                    waiting.addJson(shownName(factName(fact.path)), fact.json);
                }
            }
        }
        m_out += rest.substr(1) + '\n';
    }

    const CommandContext& m_context;
    bool m_isJson;
    std::string m_out;
};

int printHistoryWith(const TopicNameOf& names, const CommandContext& context, OffsetsSource& source,
                     const StatePrinting& printing, const std::string& object, const std::vector<std::string>& facts) {
    const TopicRecordReader reader(context.registry(), context.choice());
    const InternalTopicFacts& topic = *reader.topic(printing.decodedAs);
    ObjectHistory history(reader, topic, {object, facts}, names, context.limits);
    OffsetsState state(context, printing,
                       {[&history](const TopicState& folded, const RecordView& view, const BatchContext& batch) {
                            history.take(folded, view, batch);
                        },
                        [&history](const TopicState& folded) { history.begin(folded); }},
                       [&history](std::int32_t partition) { return history.makeState(partition); });
    int status = source.readState(printing.moment, StateBeginning::WholeLog,
                                  [&state](const TopicEntry& entry) { return state.take(entry); });
    state.finish();
    if (const TopicNameOf better = history.betterNames()) {
        context.remark("bscope: the topic ID was found only in a commit: reading again to find the earlier owners");
        return printHistoryWith(better, context, source, printing, object, facts);
    }
    HistoryPrinter printer(context, printing.isJson);
    std::vector<HistoryChange> changes = history.changes();
    std::erase_if(changes, [](const HistoryChange& change) { return !change.isChange && change.waiting.empty(); });
    std::ranges::for_each(changes, [&printer](const HistoryChange& change) { printer.print(change); });
    context.streams.out.flush();
    if (!history.isSeen()) {
        status =
            std::max(status, context.fail(kDataError, fmt::format("no records found for {}", escapedName(object))));
        source.suggestGroups({object});
    } else if (changes.empty() && !facts.empty()) {
        status = std::max(
            status, context.fail(kDataError,
                                 fmt::format("{} never had {}: use --state to see the field names", escapedName(object),
                                             escapedName(fmt::format("{}", fmt::join(facts, ", "))))));
    } else {
        context.remark(
            fmt::format("{}: {}", escapedName(object),
                        counted(static_cast<std::uint64_t>(std::ranges::count(changes, true, &HistoryChange::isChange)),
                                "change")));
    }
    state.tellCounts();
    return std::max(status, state.status());
}

}  // namespace

int printAnswers(const CommandContext& context, OffsetsSource& source, const StatePrinting& printing) {
    const TopicRecordReader reader(context.registry(), context.choice());
    AnswerCollector collector(reader, *reader.topic(printing.decodedAs), context.limits);
    OffsetsState state(context, printing,
                       {[&collector](const TopicState& folded, const RecordView& view, const BatchContext& batch) {
                            collector.take(folded.partition(), view, batch);
                        },
                        {}},
                       [&collector](std::int32_t partition) { return collector.makeState(partition); });
    const std::int64_t startedMs = nowMs();  // the reading ends where the log ends now
    const int status = source.readState(printing.moment, StateBeginning::WholeLog, [&](const TopicEntry& entry) {
        collector.beginBatch(entry, state.fold());
        return state.take(entry);
    });
    state.finish();
    AnswerOptions options;
    options.groups = printing.groups;
    options.mostRows = kMostRows;
    if (source.knowsTopics()) {
        options.isTopicThere = [&source](std::string_view name, const Uuid& id) {
            return source.isTopicThere(name, id);
        };
    } else if (printing.decodedAs == kOffsetsTopic) {
        context.remark("bscope: the topic list is unknown (no copy of __cluster_metadata next to the files): skipping "
                       "the check for offsets of missing topics");
    }
    // What was copied has no now of its own but its last record.
    const bool isNow = !source.isOfFiles() && printing.moment.isNow();
    options.nowMs = isNow ? startedMs : -1;
    options.isOfCluster = !source.isOfFiles();
    // A mirrored copy was written under another cluster's settings.
    if (options.isOfCluster && printing.topic == kOffsetsTopic) {
        options.retention = offsetsRetentionReader(source.cluster().workbench(), source.cluster().view().snapshot);
    }
    int asked = kDone;
    if (isNow && collector.isOfTransactions()) {
        options.hanging = hangingOf(context, source.cluster(), asked);
    }
    for (const TopicAnswer& answer : collector.answers(state.fold(), options).answers) {
        for (const std::string& line : answerOutput(answer, printing.isJson)) {
            context.line(line);
        }
    }
    context.streams.out.flush();
    if (const std::string caveat = source.topicsCaveat(); !caveat.empty()) {
        context.remark("bscope: " + caveat);
    }
    state.tellCounts();
    return std::max({status, asked, state.status()});
}

int printHistory(const CommandContext& context, OffsetsSource& source, const StatePrinting& printing,
                 const std::string& object, const std::vector<std::string>& facts) {
    return printHistoryWith(source.topicNames(), context, source, printing, object, facts);
}

}  // namespace brokerscope

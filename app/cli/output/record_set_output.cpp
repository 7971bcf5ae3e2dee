#include "app/cli/output/record_set_output.h"

#include "app/cli/support/payload_session.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/record_sets.h"
#include "core/exchange/document/records_remarks.h"
#include "core/exchange/document/records_topic.h"
#include "core/exchange/topic_names.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <vector>

namespace brokerscope {
namespace {

std::string topicNameOf(const CommandContext& context, const NodeRef& records, const TopicNames* names) {
    const auto nameOf = [names](const Uuid& id) { return names != nullptr ? names->name(id) : std::nullopt; };
    return toldTopicOf(context.registry(), records, nameOf).value_or(ToldTopic()).name;
}

// Of the partition that the records are in; none where its message has no such list.
std::vector<AbortedTransaction> abortedIn(const NodeRef& partition) {
    std::vector<AbortedTransaction> aborted;
    for (const NodeRef& entry : elementsField(partition, "abortedTransactions")) {
        aborted.push_back({integerField(entry, "producerId", -1), integerField(entry, "firstOffset", 0)});
    }
    return aborted;
}

}  // namespace

void RecordSetOutput::printSet(const NodeRef& records, const NodeRef& parent, const TopicNames* names,
                               const NodeRef& request) {
    m_context.line(records.path() + ':');
    for (const Diagnostic& remark : recordsRemarks(request, records)) {
        m_context.line("  ! " + diagnosticLine(remark));
    }
    const auto& layouts = records.tree().layouts;
    const bool isProduce = !layouts.empty() && layouts.back()->spec->name == "ProduceRequest";
    std::optional<SegmentPrinter>& printer = isProduce ? m_producePrinter : m_printer;
    if (!printer) {
        SegmentOptions options;
        options.mayBeCompacted = !isProduce;
        printer.emplace(m_context, std::move(options), 0);
    }
    const auto nameOf = [names](const Uuid& id) { return names != nullptr ? names->name(id) : std::nullopt; };
    printer->begin(topicOfRecords(m_context.registry(), printer->topicRecords(), records, nameOf),
                   topicNameOf(m_context, records, names));
    printer->printSet(records.content(), abortedIn(parent));
}

void RecordSetOutput::print(const NodeRef& message, const TopicNames* names, const NodeRef& request) {
    forEachRecordSet(message,
                     [&](const NodeRef& records, const NodeRef& parent) { printSet(records, parent, names, request); });
}

bool printRecordSets(const CommandContext& context, const NodeRef& message, const TopicNames* names,
                     const NodeRef& request) {
    RecordSetOutput sets(context);
    sets.print(message, names, request);
    const auto wrong = loneBatchRemark(message);
    if (wrong) {
        context.line("! " + diagnosticLine(*wrong));
    }
    return !sets.hasError() && !wrong;
}

bool addDecodedRecords(const CommandContext& context, std::string& object, std::initializer_list<NodeRef> messages,
                       const TopicNames* names) {
    std::string list;
    bool fits = true;
    const auto add = [&](const NodeRef& records, const NodeRef& /*parent*/) {
        const std::string topic = topicNameOf(context, records, names);
        PlainRecordOutput output(
            context, {&context.registry(), topic, {}, context.limits, {}, {}, context.payloads->settings()}, {});
        RecordReader reader(context.limits);
        const bool isInternal =
            topic.starts_with("__") || (context.recordSecrets() != nullptr && context.recordSecrets()->areIn(records));
        BatchIterator entries(isInternal ? ByteView() : records.content());
        for (BatchEntry entry; entries.next(entry);) {
            for (reader.open(entry); !reader.header().isControl() && reader.next();) {
                appendJsonString(list += R"(,{"path":)", records.path());
                appendJsonString(list += R"(,"topic":)", topic);
                fits = output.appendMembers(list += ',', reader.record(), {}) && fits;
            }
        }
    };
    for (const NodeRef& message : messages) {
        if (decodesPayloads(*context.payloads->settings())) {
            forEachRecordSet(message, add);
        }
    }
    if (!list.empty()) {
        object.insert(object.size() - 1, R"(,"records":[)" + list.substr(1) + ']');
    }
    return fits;
}

CheckedRecords checkRecordSets(const CommandContext& context, const NodeRef& message) {
    CheckedRecords checked{recordSetsRemarks(message, context.limits)};
    checked.isGood = std::none_of(checked.remarks.begin(), checked.remarks.end(),
                                  [](const Diagnostic& remark) { return remark.severity == Severity::Error; });
    return checked;
}

}  // namespace brokerscope

#include "app/cli/offsets/offsets_differences.h"

#include "core/base/strings/counted.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"
#include "core/workbench/comparison/broker_comparison.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <ostream>
#include <thread>

namespace brokerscope {
namespace {

std::string orNothing(const std::string& text) {
    return text.empty() ? "nothing" : escapedName(text);
}

}  // namespace

int OffsetsDifferences::run(const Read& read) {
    Look first = look(read);
    if (!first.isRead || first.status == kNoAnswer || first.status == kUsageError) {
        return first.status;
    }
    StateComparison* last = &first.found;
    Look second;
    if (!first.found.differences.empty()) {
        std::this_thread::sleep_for(kBetweenLooks);
        second = look(read);
        if (!second.isRead) {
            return std::max(first.status, second.status);
        }
        last = &second.found;
        keepLasting(second.found, first.found);
    }
    const std::vector<StateDifference>& lasting = last->differences;
    for (const StateDifference& difference : lasting) {
        print(difference);
    }
    m_context.streams.out.flush();
    int status = std::max(first.status, second.status);
    for (const std::string& sentence : last->unanswered) {
        status = std::max(status, m_context.fail(kDataError, sentence));
    }
    m_context.remark(
        fmt::format("{} compared, {}", counted(last->facts, "field"), counted(lasting.size(), "difference")));
    return lasting.empty() ? status : std::max<int>(status, kDataError);
}

OffsetsDifferences::Look OffsetsDifferences::look(const Read& read) {
    Look look;
    OffsetsState state(m_context, m_printing);
    const int status = read(state);
    look.status = std::max(status, state.status());
    look.isRead = status == kDone || !state.states().empty();
    if (!look.isRead || look.status == kNoAnswer || look.status == kUsageError) {
        return look;
    }
    BrokerAsking asking{m_cluster.workbench(), m_context.registry(), m_cluster.view().snapshot, m_context.limits, {}};
    asking.survey.choice = m_context.choice();
    asking.survey.groups = m_printing.groups;
    asking.survey.patience = m_cluster.workbench().settings().timeout;
    asking.isWanted = [this](const StateObjectId& id) { return m_printing.isWanted(id); };
    if (auto found = compareWithBrokers(asking, state.topic(), state.states())) {
        look.found = std::move(*found);
    } else {
        look.status = std::max(look.status, m_cluster.fail(m_context, found.error()));
    }
    return look;
}

void OffsetsDifferences::print(const StateDifference& difference) {
    std::ostream& out = m_context.streams.out;
    if (!m_printing.isJson) {
        out << fmt::format("{} {}{}{}: the log has {}{}, {} reports {}\n", objectKindName(difference.object.kind),
                           escapedName(difference.object.id), difference.fact.empty() ? "" : " ",
                           escapedName(difference.fact), orNothing(difference.logged),
                           difference.from.offset < 0 ? "" : fmt::format(" ({})", placeText(difference.from)),
                           escapedName(difference.source), orNothing(difference.told));
        return;
    }
    std::string line;
    {
        JsonObject object(line);
        const auto addText = [&object](std::string_view key, const std::string& text) {
            if (text.empty()) {
                object.addNull(key);
            } else {
                object.add(key, text);
            }
        };
        // The key "broker" is taken by the reported value.
        const StateObjectKind kind = difference.object.kind;
        object.add(kind == StateObjectKind::Broker ? "brokerId" : objectKindName(kind), difference.object.id);
        addText("fact", difference.fact);
        addText("log", difference.logged);
        addText("from", difference.from.offset < 0 ? std::string() : placeText(difference.from));
        addText("broker", difference.told);
        object.add("source", difference.source);
    }
    out << line << '\n';
}

}  // namespace brokerscope

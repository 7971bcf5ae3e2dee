#include "app/cli/captures/delivery_output.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/support/input_files.h"
#include "core/investigation/investigation.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::array kDeliveryCounts{
    std::pair{"lost", &DeliveryRow::lost}, std::pair{"duplicated", &DeliveryRow::duplicated},
    std::pair{"reordered", &DeliveryRow::reordered}, std::pair{"refused", &DeliveryRow::refused},
    std::pair{"unconfirmed", &DeliveryRow::unknown}};
// The JSON key and the label.
constexpr std::array kDeliveryStages{std::pair{"producer", "in the producer"}, std::pair{"write", "write"},
                                     std::pair{"noFetch", "no Fetch open"}, std::pair{"fetchHeld", "Fetch held"}};

template <typename Ids>
std::string frameList(const Ids& exchanges, std::string_view separator) {
    std::set<std::uint64_t> frames;
    for (const ExchangeId id : exchanges) {
        if (id != ExchangeId::None) {
            frames.insert(exchangeNumber(id));
        }
    }
    return fmt::format("{}", fmt::join(frames, separator));
}

void appendDeliveryJson(std::string& out, const DeliveryRow& row) {
    JsonObject object(out);
    object.add("topic", row.topic);
    object.add("producer", row.producer);
    if (row.consumer) {
        object.add("consumer", *row.consumer);
    } else {
        object.addJson("consumer", "null");
    }
    object.add("acknowledged", row.acknowledged);
    std::vector<std::string> means;
    std::vector<std::string> possible;
    std::vector<std::string> evidence;
    for (const auto& [key, member] : kDeliveryCounts) {
        const auto count = (row.*member).value();
        object.addJson(key, count ? std::to_string(*count) : "null");
        possible.push_back(fmt::format(R"("{}":{})", key, (row.*member).possible));
        evidence.push_back(fmt::format(R"("{}":[{}])", key, frameList((row.*member).exchanges, ",")));
    }
    for (std::size_t index = 0; const auto& [key, label] : kDeliveryStages) {
        const DeliveryStage& stage = row.stages.at(index++);
        const auto mean = stage.meanMs();
        means.push_back(fmt::format(R"("{}":{})", key, mean ? fmt::format("{:.1f}", *mean) : "null"));
        evidence.push_back(fmt::format(R"("{}":[{}])", key, frameList(stage.slowest, ",")));
    }
    object.addJson("meanMs", fmt::format("{{{}}}", fmt::join(means, ",")));
    object.addJson("possible", fmt::format("{{{}}}", fmt::join(possible, ",")));
    object.addJson("evidence", fmt::format("{{{}}}", fmt::join(evidence, ",")));
    object.add("message", row.headline() + ". " + row.explanation());
}

void printDeliveryText(const CommandContext& context, const DeliveryRow& row) {
    const auto print = [&context](std::string_view label, const std::string& value, const std::string& note) {
        context.line(fmt::format("  {:<16}{:>10}{}", label, value, note.empty() ? "" : "  " + note));
    };
    context.line(
        escapedName(fmt::format("{}: {} -> {}", row.topic, row.producer, row.consumer.value_or("no consumer seen"))));
    print("acknowledged", std::to_string(row.acknowledged), "");
    for (const auto& [label, member] : kDeliveryCounts) {
        const DeliveryCount& count = row.*member;
        const std::string more = count.proven > 0 && count.possible > 0 ? "or more; " : "";
        print(label, count.value() ? std::to_string(count.proven) : "unknown",
              count.exchanges.empty() ? "" : more + "frames " + frameList(count.exchanges, ", "));
    }
    for (std::size_t index = 0; const auto& [key, label] : kDeliveryStages) {
        const DeliveryStage& stage = row.stages.at(index++);
        const auto mean = stage.meanMs();
        print(label, mean ? fmt::format("{:.0f} ms", *mean) : "unknown",
              stage.maxMs >= 1
                  ? fmt::format("max {:.0f} ms in frame {}", stage.maxMs, frameList(stage.slowest, " and "))
                  : "");
    }
    context.line("  " + row.headline() + ". " + row.explanation());
}

}  // namespace

int printDelivery(const CommandContext& context, const std::vector<std::string>& files, bool isJson) {
    PipeCopies copies(context);
    const auto paths = copies.replacePipes(files);
    if (!paths) {
        return context.fail(paths.error());
    }
    int status = kDone;
    const SourceFiles sources = classifyFiles(*paths, context.limits);
    Investigation investigation(
        context.registry(), {.files = sources},
        {.options = investigationOptions(context), .problems = printFileProblems(context, status)});
    investigation.run({});
    const DeliveryReport& report = *investigation.finish()->delivery;
    for (const DeliveryRow& row : report.rows) {
        if (isJson) {
            std::string json;
            appendDeliveryJson(json, row);
            context.line(json);
        } else {
            printDeliveryText(context, row);
        }
        if (row.lost.proven + row.duplicated.proven + row.reordered.proven > 0) {
            status = std::max<int>(status, kDataError);
        }
    }
    if (report.skippedBatches > 0) {
        status = std::max(status, context.fail(kDataError, report.skippedText()));
    } else if (report.rows.empty() && status == kDone) {
        context.remark("no Produce request with records was found, so nothing is known about delivery");
    }
    return status;
}

}  // namespace brokerscope

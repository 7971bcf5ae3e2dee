#include "app/cli/messages/apis_command.h"

#include "app/cli/live/live_apis.h"
#include "core/schema/definition_choice.h"
#include "core/text/reference/schema_json.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr const char* kApisFooter =
    R"(Shows the versions of all known releases; --release R selects one. --bootstrap adds each broker's version range.

Examples:
  bscope apis
  bscope apis --format json
  bscope apis --bootstrap 127.0.0.1:9092)";

std::string rangeText(const VersionRange& range) {
    return range.isEmpty() ? "-" : range.toString();
}

std::string nameText(const ApiInfo& api) {
    return api.name.empty() ? std::string("?") : api.name + (api.unstable ? " *" : "");
}

std::string brokersText(const std::vector<BrokerRange>& brokers) {
    std::string text;
    for (const BrokerRange& broker : brokers) {
        const VersionRange& range = broker.range;
        // A range that ends before it begins is shown as it was told.
        text += fmt::format("{}{}:{}", text.empty() ? "" : " ", broker.broker,
                            range.isEmpty() ? fmt::format("{}..{}", range.min, range.max) : range.toString());
    }
    return text;
}

// With those that brokers list and no definition has, under their keys.
std::vector<ApiInfo> withUnknown(std::vector<ApiInfo> apis, const BrokerRanges& ranges) {
    for (const auto& [key, brokers] : ranges) {
        if (std::ranges::find(apis, key, &ApiInfo::key) == apis.end()) {
            ApiInfo unknown;
            unknown.key = key;
            apis.push_back(std::move(unknown));
        }
    }
    std::ranges::stable_sort(apis, {}, &ApiInfo::key);
    return apis;
}

void printTable(const CommandContext& context, const std::vector<ApiInfo>& apis, const BrokerRanges& ranges) {
    context.line(fmt::format("{:>3} {:<36} {:<8} {:<8} {:<8} {:<18} {:<12}{}", "key", "name", "request", "response",
                             "flexible", "listeners", "releases", ranges.empty() ? "" : " broker:versions"));
    for (const ApiInfo& api : apis) {
        const auto brokers = ranges.find(api.key);
        std::string line =
            fmt::format("{:>3} {:<36} {:<8} {:<8} {:<8} {:<18} {:<12}", api.key, nameText(api), rangeText(api.request),
                        rangeText(api.response), api.flexibleSince ? std::to_string(*api.flexibleSince) + '+' : "-",
                        fmt::to_string(fmt::join(api.listeners, ",")), fmt::to_string(fmt::join(api.releases, ",")));
        if (brokers != ranges.end()) {
            line += ' ' + brokersText(brokers->second);
        }
        while (line.back() == ' ') {
            line.pop_back();
        }
        context.line(line);
    }
    context.remark("* the newest version is unstable or unreleased, and is never selected by default");
}

void printJson(const CommandContext& context, const std::vector<ApiInfo>& apis, const BrokerRanges& ranges) {
    std::string json = "[";
    for (const ApiInfo& api : apis) {
        json += json.size() > 1 ? "," : "";
        const auto brokers = ranges.find(api.key);
        json += apiJson(api, brokers != ranges.end() ? brokers->second : std::vector<BrokerRange>());
    }
    context.line(json + ']');
}

int runApis(const CommandContext& context) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    BrokerRanges ranges;
    int status = kDone;
    if (!context.connection.bootstrap.empty()) {
        status = readBrokerRanges(context, ranges);
        if (status > kDataError || (status != kDone && ranges.empty())) {
            return status;
        }
    }
    const auto apis = withUnknown(apisWithin(context.registry(), context.choice()), ranges);
    if (*format == "json") {
        printJson(context, apis, ranges);
    } else {
        printTable(context, apis, ranges);
    }
    return status;
}

}  // namespace

void addApisCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    CLI::App* command =
        app.add_subcommand("apis", "List API keys with their versions, flexible versions and listeners");
    command->footer(kApisFooter);
    command->callback([&context, &action] { action = [&context] { return runApis(context); }; });
}

}  // namespace brokerscope

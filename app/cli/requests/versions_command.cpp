#include "app/cli/requests/versions_command.h"

#include "app/cli/live/live_cluster.h"
#include "app/cli/requests/versions_output.h"

#include <CLI/CLI.hpp>

namespace brokerscope {
namespace {

constexpr const char* kVersionsFooter =
    R"(Shows each broker's likely Kafka release, its features and its versions of each API. "removed" lists the versions that
the newest known release no longer supports, the last known release that did, and the brokers that still advertise them.
Clients that use these versions must be upgraded before the cluster.

Examples:
  bscope --bootstrap 127.0.0.1:9092 versions
  bscope --bootstrap 127.0.0.1:9092 versions --format json)";

int runVersions(const CommandContext& context) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    LiveCluster cluster;
    std::vector<std::shared_ptr<const BrokerVersions>> versions;
    if (const int status = cluster.readVersions(context, versions); status != kDone) {
        return status;
    }
    if (*format == "json") {
        context.line(versionsJson(context, cluster.view().snapshot.get(), versions));
    } else {
        printVersions(context, cluster.view().snapshot.get(), versions);
    }
    return cluster.tellUnasked(context, cluster.tellRefusals(context, versions, kDone));
}

}  // namespace

void addVersionsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    CLI::App* command =
        app.add_subcommand("versions", "Show each broker's API versions, features and likely Kafka release");
    command->footer(kVersionsFooter);
    command->callback([&context, &action] { action = [&context] { return runVersions(context); }; });
}

}  // namespace brokerscope

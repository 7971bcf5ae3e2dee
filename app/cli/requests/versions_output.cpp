#include "app/cli/requests/versions_output.h"

#include "core/exchange/brokers/release_guess.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace brokerscope {
namespace {

// Only telemetry is.
constexpr std::string_view kHiddenBecause = "supported but not advertised: the broker has no telemetry receiver";

using Brokers = std::vector<std::shared_ptr<const BrokerVersions>>;

std::optional<std::int64_t> optionalNumber(bool known, std::int64_t number) {
    return known ? std::optional(number) : std::nullopt;
}

void addFeatures(std::string& out, const SchemaRegistry& registry, const BrokerVersions& broker) {
    JsonArray array(out);
    for (const BrokerFeature& feature : broker.features) {
        array.next();
        JsonObject object(out);
        object.add("name", feature.name);
        const bool isTold = !feature.supported.isEmpty();
        object.add("min", isTold ? std::optional<std::int64_t>(feature.supported.min) : std::nullopt);
        object.add("max", isTold ? std::optional<std::int64_t>(feature.supported.max) : std::nullopt);
        object.add("finalized", feature.finalized ? std::optional<std::int64_t>(*feature.finalized) : std::nullopt);
        const auto level =
            feature.finalized ? registry.featureLevelName(feature.name, *feature.finalized) : std::nullopt;
        if (level) {
            object.add("level", *level);
        } else {
            object.addNull("level");
        }
    }
}

void addApis(std::string& out, const CommandContext& context, const BrokerVersions& broker) {
    JsonArray array(out);
    for (const ApiUsability& api : apiUsabilities(context.registry(), broker, context.choice())) {
        array.next();
        JsonObject object(out);
        object.add("key", int{api.key});
        object.add("name", api.name);
        object.add("min", optionalNumber(!api.advertised.isEmpty(), api.advertised.min));
        object.add("max", optionalNumber(!api.advertised.isEmpty(), api.advertised.max));
        object.add("usable", optionalNumber(api.highest >= 0, api.highest));
        object.add("state", apiStateText(api));
        if (api.state == ApiState::Hidden) {
            object.add("hiddenBecause", kHiddenBecause);
        }
    }
}

void addBroker(std::string& out, const CommandContext& context, const BrokerInfo* info, const BrokerVersions& broker) {
    JsonObject object(out);
    object.add("id", int{broker.brokerId});
    object.add("host", broker.endpoint.host);
    object.add("port", int{broker.endpoint.port});
    if (info != nullptr && info->rack) {
        object.add("rack", *info->rack);
    } else {
        object.addNull("rack");
    }
    object.add("fenced", info != nullptr && info->fenced);
    object.add("release",
               isOtherImplementation(broker) ? "not Apache Kafka" : guessRelease(context.registry(), broker));
    if (broker.errorCode != 0) {
        object.add("error", context.registry().errorName(broker.errorCode));
    } else {
        object.addNull("error");
    }
    object.addKey("features");
    addFeatures(out, context.registry(), broker);
    object.add("finalizedFeaturesEpoch", broker.finalizedFeaturesEpoch);
    object.addKey("apis");
    addApis(out, context, broker);
}

void addRemoved(std::string& out, const std::vector<RemovedVersions>& removed) {
    JsonArray array(out);
    for (const RemovedVersions& api : removed) {
        array.next();
        JsonObject object(out);
        object.add("key", int{api.key});
        object.add("name", api.name);
        object.add("min", int{api.versions.min});
        object.add("max", int{api.versions.max});
        object.add("lastRelease", api.lastRelease);
        object.addKey("brokers");
        JsonArray brokers(out);
        for (const std::int32_t broker : api.brokers) {
            brokers.next();
            out += std::to_string(broker);
        }
    }
}

const BrokerInfo* infoOf(const ClusterSnapshot* snapshot, const BrokerVersions& broker) {
    return snapshot != nullptr ? snapshot->broker(broker.brokerId) : nullptr;
}

// Controllers have a listener of their own, which serves other APIs (KIP-919).
bool isOfControllers(const ClusterSnapshot* snapshot) {
    return snapshot != nullptr && snapshot->fromController;
}

void printBroker(const CommandContext& context, const ClusterSnapshot* snapshot, const BrokerVersions& broker) {
    const BrokerInfo* info = infoOf(snapshot, broker);
    const std::string release = guessRelease(context.registry(), broker);
    const std::string kafka = release.empty() ? "Kafka release unknown" : "Kafka " + release + " (inferred)";
    context.line(
        fmt::format("{} {} {}{}{}: {}", isOfControllers(snapshot) ? "controller endpoint" : "broker", broker.brokerId,
                    escapedName(broker.endpoint.toString()),
                    info != nullptr && info->rack ? ", rack " + escapedName(*info->rack) : "",
                    info != nullptr && info->fenced ? ", fenced" : "",
                    isOtherImplementation(broker) ? "not Apache Kafka (no release has these API versions)" : kafka));
    for (const BrokerFeature& feature : broker.features) {
        const VersionRange& supported = feature.supported;
        std::string line =
            fmt::format("  {:<32} {}", escapedName(feature.name),
                        supported.isEmpty() ? "not reported" : fmt::format("{}-{}", supported.min, supported.max));
        if (feature.finalized) {
            const auto level = context.registry().featureLevelName(feature.name, *feature.finalized);
            line += fmt::format(", finalized {}{}", *feature.finalized, level ? " (" + *level + ')' : "");
        }
        context.line(line);
    }
    if (!broker.featuresComplete) {
        context.line("  features with a minimum level of 0 are not reported in this response");
    }
}

// The matrix is read by key first: one row an API, one column a broker.
void printMatrix(const CommandContext& context, const Brokers& brokers, const char* kind) {
    std::string head = fmt::format("{:>3} {:<36}", "key", "name");
    std::map<std::int16_t, std::string> rows;
    bool isAnyHidden = false;
    for (std::size_t column = 0; column < brokers.size(); ++column) {
        head += fmt::format(" {:<24}", fmt::format("{} {}", kind, brokers[column]->brokerId));
        for (const ApiUsability& api : apiUsabilities(context.registry(), *brokers[column], context.choice())) {
            isAnyHidden = isAnyHidden || api.state == ApiState::Hidden;
            std::string& row = rows[api.key];
            if (row.empty()) {
                row = fmt::format("{:>3} {:<36}", api.key, api.name.empty() ? "?" : api.name);
            }
            row.resize(std::max(row.size(), 40 + column * 25), ' ');
            const std::string range = api.advertised.isEmpty() ? "-" : api.advertised.toString();
            const std::string state = api.state == ApiState::Usable ? "" : ' ' + apiStateText(api);
            row += fmt::format(" {:<24}",
                               api.state == ApiState::RefusedBelow
                                   ? fmt::format("{}-{} (advertises {})", api.servedFrom, api.advertised.max, range)
                                   : range + state);
        }
    }
    context.line(head);
    for (const auto& [key, row] : rows) {
        context.line(row.substr(0, row.find_last_not_of(' ') + 1));
    }
    if (isAnyHidden) {
        context.line(fmt::format("hidden: {}", kHiddenBecause));
    }
}

// Versions below those that the newest release has, apart by the release that had them last. Of Kafka: definitions that
// were loaded beside are no release that could have removed something.
std::vector<RemovedVersions> versionsGone(const SchemaRegistry& registry, const ApiInfo& api) {
    std::vector<RemovedVersions> gone;
    const std::string definition = api.name + "Request";
    std::optional<std::int16_t> least;  // that a newer release has
    for (const std::string& release : SchemaRegistry::embedded().releases()) {
        const VersionRange had = registry.versionsOf(definition, {release, false});
        const bool isNewest = release == SchemaRegistry::embedded().releases().front();
        const VersionRange below = least ? had.intersect({0, static_cast<std::int16_t>(*least - 1)}) : had;
        if (!isNewest && !below.isEmpty()) {
            gone.insert(gone.begin(), {api.key, api.name, below, release, {}});
        }
        least = below.isEmpty() ? least : std::optional(below.min);
    }
    return gone;
}

}  // namespace

std::vector<RemovedVersions> removedVersions(const SchemaRegistry& registry, const Brokers& brokers) {
    std::vector<RemovedVersions> removed;
    for (const ApiInfo& api : registry.apis()) {
        for (RemovedVersions& gone : versionsGone(registry, api)) {
            for (const auto& broker : brokers) {
                const AdvertisedApi* advertised = broker->api(api.key);
                if (advertised != nullptr && !advertised->versions.intersect(gone.versions).isEmpty()) {
                    gone.brokers.push_back(broker->brokerId);
                }
            }
            removed.push_back(std::move(gone));
        }
    }
    return removed;
}

std::string versionsJson(const CommandContext& context, const ClusterSnapshot* snapshot, const Brokers& brokers) {
    std::string out;
    {
        JsonObject object(out);
        object.addKey("brokers");
        {
            JsonArray array(out);
            for (const auto& broker : brokers) {
                array.next();
                addBroker(out, context, infoOf(snapshot, *broker), *broker);
            }
        }
        object.addKey("removed");
        addRemoved(out, removedVersions(context.registry(), brokers));
    }
    return out;
}

void printVersions(const CommandContext& context, const ClusterSnapshot* snapshot, const Brokers& brokers) {
    for (const auto& broker : brokers) {
        printBroker(context, snapshot, *broker);
    }
    context.line("");
    printMatrix(context, brokers, isOfControllers(snapshot) ? "controller" : "broker");
    context.line("");
    for (const RemovedVersions& api : removedVersions(context.registry(), brokers)) {
        if (!api.brokers.empty()) {
            std::string ids;
            for (const std::int32_t broker : api.brokers) {
                ids += (ids.empty() ? "" : ", ") + std::to_string(broker);
            }
            context.line(fmt::format("removed after Kafka {}: {} v{}, still advertised by broker {}", api.lastRelease,
                                     api.name, api.versions.toString(), ids));
        }
    }
}

}  // namespace brokerscope

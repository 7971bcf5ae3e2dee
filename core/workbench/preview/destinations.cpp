#include "core/workbench/preview/destinations.h"

#include <algorithm>

namespace brokerscope {
namespace {

// The request would wait for the same address again.
constexpr std::chrono::milliseconds kMaxAddressCheck{10'000};
constexpr const char* kNoReadsReason = "nothing is read before a request that skips ApiVersions";

}  // namespace

WriteDestination Destinations::inConnectedCluster(const FoundTarget& target) const {
    WriteDestination found{target.broker.endpoint.toString(), target.broker.id, m_source.clusterId(), true, {}, {}};
    std::string text = found.address;
    if (const Endpoint mapped = mappedAddress(m_source.settings.resolve, target.broker.endpoint);
        mapped != target.broker.endpoint) {
        found.address = mapped.toString();
        text = fmt::format("{}, mapped from {}", found.address, text);
    }
    if (!target.routing.empty()) {
        text += " (" + target.routing + ')';
    } else if (target.broker.id >= 0) {
        text += fmt::format(" (broker {})", target.broker.id);
    }
    found.description = fmt::format("Target: {}. Cluster: {}.", text, m_source.clusterName());
    return found;
}

Destinations::TypedAddress& Destinations::typedAddress(const Endpoint& address) {
    const auto [entry, isNew] = m_addresses.try_emplace(address);
    TypedAddress& typed = entry->second;
    if (!isNew) {
        return typed;
    }
    WriteDestination& found = typed.destination = inConnectedCluster({{kBootstrapNode, address, {}, false}, {}});
    const auto& connected = m_source.view.snapshot;
    if (m_source.settings.bootstrap == std::vector{address} ||
        (connected != nullptr && connected->answeredBy == address)) {
        return typed;
    }
    typed.workbench = std::make_unique<Workbench>(m_source.workbench->exchanges());
    PreviewSource there{typed.workbench.get(), m_source.settings, {}};
    there.settings.bootstrap = {address};
    there.settings.timeout = std::min(there.settings.timeout, kMaxAddressCheck);
    there.settings.onStep = nullptr;
    Result<ClusterView> view = failure(MessageId::Other, {kNoReadsReason});
    if (there.settings.negotiate) {
        view = awaitResult(typed.workbench->connectToCluster(there.settings), m_cancel);
    }
    if (view && view->metadataFailure != nullptr) {
        view = std::unexpected(Error(view->metadataFailure->error));
    }
    there.view = view.value_or(ClusterView());
    found.clusterId = there.clusterId();
    if (!found.clusterId.empty() && found.clusterId == m_source.clusterId()) {
        typed.workbench.reset();
        return typed;
    }
    if (found.clusterId.empty() || m_source.clusterId().empty()) {
        found.isSameCluster.reset();
        found.warning = fmt::format("{} may belong to another cluster: {}.", address.toString(),
                                    view ? "a cluster ID is not reported" : view.error().text());
    } else {
        found.isSameCluster = false;
        found.warning = fmt::format("{} belongs to another cluster (ID {}). You are connected to {}.",
                                    address.toString(), found.clusterId, m_source.clusterName());
    }
    found.description = fmt::format("Target: {}. Cluster ID: {}.", found.address,
                                    found.clusterId.empty() ? kUnknownEffectValue : found.clusterId);
    typed.builder =
        std::make_unique<PreviewBuilder>(there, m_cancel, view ? std::nullopt : std::optional(view.error()));
    return typed;
}

PreviewBuilder& Destinations::builderFor(const PlannedRequest& planned) {
    if (const RequestTarget& target = planned.request.target; target.kind == TargetKind::Address) {
        if (const auto& builder = typedAddress(target.address).builder) {
            return *builder;
        }
    }
    if (!m_builder) {
        const Error skipped{MessageId::Other, {kNoReadsReason}, {}, {}};
        m_builder.emplace(m_source, m_cancel, m_source.settings.negotiate ? std::nullopt : std::optional(skipped));
    }
    return *m_builder;
}

WriteDestination Destinations::find(PlannedRequest planned, const WritePreview& preview, bool looksUpBroker) {
    SendRequest& request = planned.request;
    if (planned.pendingTarget == PendingTarget::Address) {
        WriteDestination unknown;
        unknown.description = "Target: unknown.";
        unknown.warning =
            fmt::format("The target of {} depends on an earlier response, and may belong to another cluster.",
                        planned.origin.label);
        return unknown;
    }
    if (request.target.kind == TargetKind::Address) {
        return ofAddress(request.target.address);
    }
    const auto& connected = m_source.view.snapshot;
    FoundTarget unrouted{{}, "or the broker that the request is routed to"};
    if (connected != nullptr) {
        unrouted.broker.endpoint = connected->answeredBy;
    } else if (!m_source.settings.bootstrap.empty()) {
        unrouted.broker.endpoint = m_source.settings.bootstrap.front();
    }
    if (!looksUpBroker || planned.pendingTarget == PendingTarget::Broker || !m_source.settings.negotiate) {
        return inConnectedCluster(unrouted);
    }
    const auto [route, isNew] = m_routes.try_emplace(
        fmt::format("{} {} {}", preview.apiKey, request.target.toString(),
                    preview.effects.empty() ? preview.origin.label : preview.effects.front().resource));
    if (isNew) {
        request.timeout = kBriefRetryPeriod;
        route->second = inConnectedCluster(
            awaitResult(m_source.workbench->findTarget(std::move(request)), m_cancel).value_or(unrouted));
    }
    return route->second;
}

}  // namespace brokerscope

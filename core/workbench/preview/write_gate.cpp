#include "core/workbench/preview/write_gate.h"

#include "core/base/strings/counted.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/exchange/brokers/topic_ids.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/request_frame.h"
#include "core/value/draft/draft_nulls.h"
#include "core/workbench/mutation.h"
#include "core/workbench/preview/destinations.h"
#include "core/workbench/preview/pending_values.h"
#include "core/workbench/preview/preview_rules.h"
#include "core/workbench/raw_request.h"
#include "core/workbench/request_body.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// A request as it would be sent: either a body or frames.
struct EncodedRequest {
    WritePreview preview;  // with all that needs no cluster
    NodeRef body = {};
    ByteBuffer frames = {};
    bool areResourcesKnown = true;
    Result<void> faithful = {};  // as refuseMisleadingWrite(), should it be a write
};

// An earlier request of a run may create a topic, whose id is unknown until then. Older versions have its name.
std::int16_t versionThatNamesTopics(const PreviewSource& source, const ValueDraft& body, std::int16_t version,
                                    int oldest) {
    while (version > oldest) {
        ValueDraft copy = body.clone();
        if (fillTopicIds(copy.root, version, source.view.snapshot.get()).empty()) {
            break;
        }
        --version;
    }
    return version;
}

// What is not known yet is left to SendJob: values of earlier responses, the version before a broker has listed its
// own, and the topic ids at an address that may belong to another cluster.
Result<void> checkFaithful(const PreviewSource& source, const PlannedRequest& planned, const MessageLayout& layout,
                           const ValueDraft& body) {
    const SendRequest& request = planned.request;
    if (std::holds_alternative<MinimalBody>(request.body) || (!request.version && source.view.versions == nullptr)) {
        return {};
    }
    ValueDraft resolved = body.clone();
    const ClusterSnapshot* cluster = source.view.snapshot.get();
    const bool knowsTopics = !planned.isPending && request.target.kind != TargetKind::Address;
    std::vector<Diagnostic> diagnostics =
        resolveTopicNames(resolved.root, layout.version, knowsTopics ? cluster : nullptr);
    for (Diagnostic& diagnostic : validateDraft(layout, resolved)) {
        if (!planned.isPending || !planned.isPending(diagnostic.path)) {
            diagnostics.push_back(std::move(diagnostic));
        }
    }
    return refuseMisleadingWrite(diagnostics);
}

Result<void> encodePlannedBody(const PreviewSource& source, const PlannedRequest& planned, EncodedRequest& encoded) {
    const SendRequest& request = planned.request;
    const SchemaChoice& choice = source.settings.schemas;
    const OwnVersions own = ownVersions(source.registry(), request.apiKey, choice);
    encoded.preview.version = request.version.value_or(source.defaultVersion(request.apiKey));
    // Without negotiation, a version that nobody knows is sent in the form of another.
    std::int16_t version = own.nearest(static_cast<std::int16_t>(encoded.preview.version));
    auto layout = source.registry().request(request.apiKey, version, choice);
    const ClusterSnapshot* cluster = source.view.snapshot.get();
    auto body = layout.and_then([&](const auto& found) {
        return givenBody(source.registry(), request, *found, source.settings.limits, cluster,
                         cluster != nullptr && cluster->fromController);
    });
    if (!body) {
        return std::unexpected(body.error());
    }
    if (planned.isPending) {
        encoded.areResourcesKnown &= replacePendingValues(body->draft.root, planned.isPending);
    }
    if (auto valid = refuseUnwritableNulls(body->draft.root); !valid) {
        return valid;
    }
    encoded.faithful = checkFaithful(source, planned, **layout, body->draft);
    const bool isJson = std::holds_alternative<JsonBody>(request.body);
    if (isJson && !planned.origin.label.empty() && isMutatingApi(source.registry(), request.apiKey)) {
        version = versionThatNamesTopics(source, body->draft, version, own.range.min);
        layout = source.registry().request(request.apiKey, version, choice).value_or(*layout);
    }
    std::vector<Diagnostic> diagnostics = fillTopicIds(body->draft.root, version, cluster);
    if (isJson && encoded.areResourcesKnown) {
        std::ranges::move(validateDraft(**layout, body->draft), std::back_inserter(diagnostics));
        for (const Diagnostic& diagnostic : diagnostics) {
            if (diagnostic.severity != Severity::Note) {
                addPreviewSentence(encoded.preview.warnings, fmt::format("In the body, {}.", diagnostic.text()));
            }
        }
    }
    const NodeRef written = NodeRef::root(encodeMessage(*layout, body->draft));
    encoded.faithful = encoded.faithful.and_then([&written] { return refuseMaskedSecret(written); });
    if (!request.header) {
        encoded.body = written;
        return {};
    }
    // A header may name another API or version, so only the bytes show what the request is.
    return makeRequestFrame(source.registry(), {request.apiKey, version, {}, &*request.header, &body->draft}, choice)
        .transform([&encoded](const RequestFrame& frame) { encoded.frames = *frame.bytes; });
}

Result<EncodedRequest> encodePlanned(const PreviewSource& source, const PlannedRequest& planned) {
    const SchemaRegistry& registry = source.registry();
    EncodedRequest encoded;
    WritePreview& preview = encoded.preview;
    preview.origin = planned.origin;
    preview.caveats = planned.caveats;
    encoded.areResourcesKnown = planned.pendingTarget != PendingTarget::Address;
    preview.apiKey = planned.request.apiKey;
    if (planned.request.rawFrame) {
        encoded.frames = *planned.request.rawFrame;
        preview.apiKey = frameFacts(encoded.frames).apiKey.value_or(-1);
        preview.version = frameFacts(encoded.frames).apiVersion.value_or(-1);
    } else if (const auto done = encodePlannedBody(source, planned, encoded); !done && !planned.isPending) {
        return std::unexpected(done.error());
    }
    const ApiInfo* api = registry.api(preview.apiKey);
    preview.api = api != nullptr ? api->name : "API " + std::to_string(preview.apiKey);
    if (!encoded.frames.empty()) {
        if (const auto change =
                changeByRawBytes(registry, encoded.frames, source.settings.schemas, source.settings.limits)) {
            preview.change = change->sentence();
        }
        return encoded;
    }
    if (!encoded.body.isValid() && !isMutatingApi(registry, preview.apiKey)) {
        return encoded;  // SendJob judges it once its values are known
    }
    const int version = encoded.body.isValid() ? encoded.body.tree().layouts.back()->version : preview.version;
    if (const auto what = changesOf(registry, preview.apiKey, version, encoded.body)) {
        preview.change = changeSentence(preview.api, *what);
    }
    return encoded;
}

void previewFrames(PreviewBuilder& out, const EncodedRequest& encoded) {
    const SchemaRegistry& registry = out.source().registry();
    const ClusterSettings& settings = out.source().settings;
    int writes = 0;
    for (ByteBuffer& frame : splitRequests(encoded.frames)) {
        const auto change = changeByRawBytes(registry, frame, settings.schemas, settings.limits);
        if (change && ++writes > 1) {
            out.followEarlierWrite();
        }
        const auto tree = decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(std::move(frame)),
                                             settings.schemas, settings.limits);
        const bool isDecoded = !tree->hasErrors() && bodyOf(tree).isValid() && !(change && change->what.empty());
        if (isDecoded) {
            previewRequest(out, bodyOf(tree), encoded.areResourcesKnown);
        } else if (change) {
            out.addProblem("a request cannot be decoded");
        }
    }
    if (writes > 1) {
        out.preview().action.clear();
    }
}

void previewEncoded(PreviewBuilder& out, const EncodedRequest& encoded) {
    if (!encoded.frames.empty()) {
        previewFrames(out, encoded);
    } else if (encoded.body.isValid()) {
        previewRequest(out, encoded.body, encoded.areResourcesKnown);
    } else {
        out.addProblem("the request is not known before the run");
    }
}

}  // namespace

std::string PreviewSource::clusterName() const {
    std::vector<std::string> addresses;
    std::ranges::transform(view.snapshot != nullptr ? std::vector{view.snapshot->answeredBy} : settings.bootstrap,
                           std::back_inserter(addresses), &Endpoint::toString);
    return fmt::format("{}{}", fmt::join(addresses, ", "), clusterId().empty() ? "" : " (ID " + clusterId() + ')');
}

std::int16_t PreviewSource::defaultVersion(int apiKey) const {
    const std::int16_t common =
        view.versions ? apiUsability(registry(), *view.versions, apiKey, settings.schemas).highest : std::int16_t{-1};
    return common >= 0 ? common : ownVersions(registry(), apiKey, settings.schemas).latestStable;
}

PlannedRequests plannedList(std::vector<PlannedRequest> requests) {
    return [list = std::make_shared<std::vector<PlannedRequest>>(std::move(requests)),
            next = std::size_t{0}]() mutable -> std::optional<PlannedRequest> {
        if (next == list->size()) {
            return std::nullopt;
        }
        return std::move((*list)[next++]);
    };
}

Result<std::vector<WritePreview>> reviewWrites(const PreviewSource& source, const PlannedRequests& requests,
                                               ReviewDepth depth, const CancelToken& cancel) {
    std::vector<WritePreview> previews;
    Destinations destinations(source, cancel);
    bool followsWrite = false;
    while (auto planned = requests()) {
        auto encoded = cancel.isCancelled() ? failure(MessageId::Cancelled) : encodePlanned(source, *planned);
        if (!encoded) {
            return std::unexpected(encoded.error());
        }
        if (!encoded->preview.change.empty() && !encoded->faithful) {
            Error refusal = encoded->faithful.error();
            refusal.path = planned->origin.label;
            return std::unexpected(std::move(refusal));
        }
        if (encoded->preview.change.empty() && !planned->origin.label.empty()) {
            continue;
        }
        WritePreview& preview = previews.emplace_back(std::move(encoded->preview));
        if (depth == ReviewDepth::Effects || (depth == ReviewDepth::WriteEffects && !preview.change.empty())) {
            PreviewBuilder& out = destinations.builderFor(*planned);
            out.begin(preview, *planned);
            // The requests without an origin are alternatives.
            if (std::exchange(followsWrite, !planned->origin.label.empty())) {
                out.followEarlierWrite();
            }
            previewEncoded(out, *encoded);
            preview.destination = destinations.find(std::move(*planned), preview, encoded->areResourcesKnown);
        } else if (depth == ReviewDepth::TypedAddresses && !preview.change.empty()) {
            preview.destination = destinations.find(std::move(*planned), preview, false);
        }
    }
    return previews;
}

std::optional<Error> reasonToSkipVersion(const PreviewSource& source, SendRequest request) {
    std::vector<PlannedRequest> planned;
    planned.push_back({std::move(request)});
    const auto reviewed = reviewWrites(source, plannedList(std::move(planned)), ReviewDepth::Requests);
    if (reviewed || !isMisleadingWrite(reviewed.error())) {
        return std::nullopt;
    }
    return reviewed.error();
}

std::function<Result<void>(const Endpoint&)> unlistedAddressCheck(PreviewSource source,
                                                                  const std::vector<WritePreview>& listed) {
    std::map<std::string, std::string> warnings;  // by the address that is connected to
    for (const WritePreview& preview : listed) {
        warnings[preview.destination.address];
    }
    return [source = std::move(source), warnings](const Endpoint& address) mutable -> Result<void> {
        const auto [entry, isNew] = warnings.try_emplace(mappedAddress(source.settings.resolve, address).toString());
        if (isNew) {
            const WriteDestination found = Destinations(source, {}).ofAddress(address);
            // Where the ids cannot be compared, the list of brokers is all that there is to go by.
            const bool isListedBroker = source.view.snapshot != nullptr && source.view.snapshot->brokerAt(address);
            if (found.isSameCluster ? found.isOtherCluster() : !isListedBroker) {
                entry->second = found.warning;
            }
        }
        return entry->second.empty() ? Result<void>() : failure(MessageId::Other, {entry->second});
    };
}

std::string writeCountsText(const std::vector<WritePreview>& previews) {
    std::map<std::string, std::size_t> counts;
    for (const WritePreview& preview : previews) {
        ++counts[preview.api];
    }
    std::vector<std::string> parts;
    std::ranges::transform(counts, std::back_inserter(parts),
                           [](const auto& entry) { return fmt::format("{} {}", entry.second, entry.first); });
    return fmt::format("{} ({})", counted(std::ssize(previews), "write"), fmt::join(parts, ", "));
}

std::vector<std::string> destinationWarnings(const std::vector<WritePreview>& previews) {
    std::vector<std::string> warnings;
    for (const WritePreview& preview : previews) {
        const std::string& warning = preview.destination.warning;
        if (!warning.empty() && std::ranges::count(warnings, warning) == 0) {
            warnings.insert(preview.destination.isOtherCluster() ? warnings.begin() : warnings.end(), warning);
        }
    }
    return warnings;
}

}  // namespace brokerscope

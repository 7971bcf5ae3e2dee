#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/summary/message_entities.h"
#include "core/workbench/preview/write_preview.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

// Whether the field at a path of a body gets its value from an earlier response.
using IsPendingField = std::function<bool(const std::string& path)>;

enum class PendingTarget : std::uint8_t { None, Broker, Address };  // what an earlier response will give

// A request as far as it is known before its run starts.
struct PlannedRequest {
    SendRequest request;
    RequestOrigin origin = {};
    IsPendingField isPending = {};  // empty: the whole body is known
    PendingTarget pendingTarget = PendingTarget::None;
    std::vector<std::string> caveats = {};
    TopicLookup topicNames = {};  // for topic ids that will be replaced before it is sent; may be empty
};

// Gives the next request of a run, or nothing after the last. It is used up by one review, in that review's thread.
using PlannedRequests = std::function<std::optional<PlannedRequest>()>;
PlannedRequests plannedList(std::vector<PlannedRequest> requests);

// The workbench is borrowed, and must outlive the review.
struct PreviewSource {
    Workbench* workbench = nullptr;
    ClusterSettings settings;
    ClusterView view;

    const SchemaRegistry& registry() const {
        return settings.registry != nullptr ? *settings.registry : SchemaRegistry::embedded();
    }
    std::string clusterId() const { return view.snapshot != nullptr ? view.snapshot->clusterId : std::string(); }
    std::string clusterName() const;  // its address and its id
    // The version that SendJob selects for a request that names none, as far as the view goes.
    std::int16_t defaultVersion(int apiKey) const;
};

enum class ReviewDepth : std::uint8_t {
    Requests,        // validates them and finds the writes; needs no workbench
    TypedAddresses,  // also asks each HOST:PORT target which cluster it belongs to
    WriteEffects,    // also finds the destination of each write, and reads what it would change
    Effects          // the same for a read without an origin, which may create an internal topic
};

// The gate that the user's requests pass before any of them is sent. It sends only reads. Returns one preview for each
// write, in order, and one for a read without an origin. An error means that nothing may be sent: those of
// bodyFromJson(), refuseUnwritableNulls() and refuseMisleadingWrite(), and UnknownVersion. Blocks, in any thread but
// the network's.
Result<std::vector<WritePreview>> reviewWrites(const PreviewSource& source, const PlannedRequests& requests,
                                               ReviewDepth depth, const CancelToken& cancel = {});

// For a body that is sent at several versions: why the gate refuses it at this one alone. Sends nothing.
std::optional<Error> reasonToSkipVersion(const PreviewSource& source, SendRequest request);

// For CollectionRunOptions::checkAddress. An address that `listed` does not name is asked for its cluster id, and gets
// an error unless it belongs to the connected cluster. The first call for such an address blocks, for up to 10 s.
std::function<Result<void>(const Endpoint&)> unlistedAddressCheck(PreviewSource source,
                                                                  const std::vector<WritePreview>& listed);

// "3 writes (2 Produce, 1 DeleteTopics)"
std::string writeCountsText(const std::vector<WritePreview>& previews);
// The distinct warnings about destinations, with which a question starts.
std::vector<std::string> destinationWarnings(const std::vector<WritePreview>& previews);

}  // namespace brokerscope

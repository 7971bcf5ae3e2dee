#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// What a request would change, found by reading only. The broker may still reject the request, and the cluster may
// change before it is sent. All texts may come from users or peers; secrets are masked.

using EffectValue = std::optional<std::string>;  // nothing: it does not exist
inline constexpr const char* kUnknownEffectValue = "unknown";
inline constexpr const char* kMaskedEffectValue = "***";

struct WriteEffect {
    std::string resource;   // "topic customers"
    std::string name = {};  // "cleanup.policy"; empty: only the resource is known
    EffectValue from = kUnknownEffectValue;
    EffectValue to = kUnknownEffectValue;
    std::string note = {};
    bool isImplicit = false;  // the request does not name it

    bool operator==(const WriteEffect&) const = default;
};

// Where a request would go.
struct WriteDestination {
    std::string address = kUnknownEffectValue;
    std::int32_t brokerId = -1;
    std::string clusterId;              // empty: not known
    std::optional<bool> isSameCluster;  // as the connected one
    std::string description;            // "Target: … Cluster: …"
    std::string warning;                // empty if it is the same cluster

    bool isOtherCluster() const { return !isSameCluster.value_or(true); }
};

// Which request of a run.
struct RequestOrigin {
    std::string label;  // a file, "frame 17" or "v3"; empty: it is the only one
    std::optional<std::uint64_t> frame = {};
};

struct WritePreview {
    RequestOrigin origin;
    int apiKey = -1;
    std::string api;
    int version = -1;
    std::string change;  // "DeleteTopics changes the cluster (…)"; empty: the request is no write
    WriteDestination destination;
    std::string action;  // "Change 3 settings"; empty: a count would not describe it, or is not known
    std::vector<WriteEffect> effects;
    std::vector<std::string> warnings;  // sentences
    std::vector<std::string> problems;  // what could not be read, and why
    std::vector<std::string> caveats;   // sentences on what the effects leave out
    bool isIrreversible = false;        // a warning says why

    // The resource of all effects; empty if there are several or none.
    std::string onlyResource() const;
    // The warnings and problems, and whether nothing changes. Without the destination and the caveats.
    std::vector<std::string> sentences() const;
};

}  // namespace brokerscope

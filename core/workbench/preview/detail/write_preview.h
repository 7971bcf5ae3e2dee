#pragma once

#include "core/base/cancel_token.h"
#include "core/workbench/workbench.h"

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
};

struct WritePreview {
    std::string action;  // "Change 3 settings"; empty: a count would not describe it, or is not known
    std::vector<WriteEffect> effects;
    std::vector<std::string> warnings;  // sentences
    std::vector<std::string> problems;  // what could not be read, and why
    bool isIrreversible = false;        // a warning says why

    // The resource of all effects; empty if there are several or none.
    std::string onlyResource() const;
    // The warnings and problems, and whether nothing changes.
    std::vector<std::string> sentences() const;
};

// The workbench is borrowed, and must outlive the preview.
struct PreviewSource {
    Workbench* workbench = nullptr;
    ClusterSettings settings;
    ClusterView view;
    RequestTarget target = {};
    bool isFirstRequest = false;  // nothing may precede it, so nothing is read

    const SchemaRegistry& registry() const {
        return settings.registry != nullptr ? *settings.registry : SchemaRegistry::embedded();
    }
};

// These block, in any thread. `frames` have their size prefixes. A cancelled result must be discarded.
WritePreview previewFrames(const PreviewSource& source, ByteView frames, const CancelToken& cancel = {});
// Without `json`, of the minimal request. Errors: UnknownVersion, and those of bodyFromJson().
Result<WritePreview> previewBody(const PreviewSource& source, int apiKey, int version,
                                 const std::optional<std::string>& json);

// Why this API's example must not be sent unedited; empty: it may.
std::string_view exampleHazard(std::string_view api);

}  // namespace brokerscope

#pragma once

#include "core/workbench/connecting/connection_diagnosis.h"

namespace brokerscope {

struct SuggestedSetting {
    std::string key;
    std::string value;

    bool operator==(const SuggestedSetting&) const = default;
};

// What the broker has shown that it needs instead; nothing: no setting follows from the cause.
std::optional<SuggestedSetting> suggestedSetting(const ConnectionDiagnosis& diagnosis);

}  // namespace brokerscope

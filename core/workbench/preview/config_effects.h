#pragma once

#include "core/workbench/preview/preview_builder.h"

namespace brokerscope {

// The effects of writes to settings, quotas and features. `request` is a well-formed body.
void previewAlterConfigs(PreviewBuilder& out, const NodeRef& request);
void previewIncrementalAlterConfigs(PreviewBuilder& out, const NodeRef& request);
void previewQuotas(PreviewBuilder& out, const NodeRef& request);
void previewFeatures(PreviewBuilder& out, const NodeRef& request);

}  // namespace brokerscope

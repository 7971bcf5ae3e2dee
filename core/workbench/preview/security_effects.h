#pragma once

#include "core/workbench/preview/preview_builder.h"

namespace brokerscope {

// The effects of writes to ACLs and credentials. `request` is a well-formed body.
void previewCreateAcls(PreviewBuilder& out, const NodeRef& request);
void previewDeleteAcls(PreviewBuilder& out, const NodeRef& request);
void previewScramCredentials(PreviewBuilder& out, const NodeRef& request);

}  // namespace brokerscope

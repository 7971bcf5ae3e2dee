#pragma once

#include "core/workbench/preview/preview_builder.h"

namespace brokerscope {

// The effects of writes to groups, their offsets and transactions. `request` is a well-formed body.
void previewOffsets(PreviewBuilder& out, const NodeRef& request);
void previewTransactionalOffsets(PreviewBuilder& out, const NodeRef& request);
void previewShareOffsets(PreviewBuilder& out, const NodeRef& request);
void previewDeleteShareOffsets(PreviewBuilder& out, const NodeRef& request);
void previewDeleteGroups(PreviewBuilder& out, const NodeRef& request);
void previewLeave(PreviewBuilder& out, const NodeRef& request);
void previewJoin(PreviewBuilder& out, const NodeRef& request);
void previewInitProducerId(PreviewBuilder& out, const NodeRef& request);

}  // namespace brokerscope

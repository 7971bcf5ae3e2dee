#pragma once

#include "core/workbench/preview/preview_builder.h"

namespace brokerscope {

// The effects of writes to topics, their records and their replicas. `request` is a well-formed body.
void previewProduce(PreviewBuilder& out, const NodeRef& request);
void previewCreateTopics(PreviewBuilder& out, const NodeRef& request);
void previewAutoCreation(PreviewBuilder& out, const NodeRef& request);
void previewDeleteTopics(PreviewBuilder& out, const NodeRef& request);
void previewDeleteRecords(PreviewBuilder& out, const NodeRef& request);
void previewCreatePartitions(PreviewBuilder& out, const NodeRef& request);
void previewReassignments(PreviewBuilder& out, const NodeRef& request);

// Lists the creation of each topic that is not known to exist.
void addCreatedIfMissing(PreviewBuilder& out, const std::vector<std::string>& names, const std::string& note);

}  // namespace brokerscope

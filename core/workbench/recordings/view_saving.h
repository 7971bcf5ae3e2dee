#pragma once

#include "core/investigation/kept_groups.h"
#include "core/investigation/saved_view.h"

namespace brokerscope {

// Where the evidence of a view is.
struct ViewEvidence {
    std::shared_ptr<const KeptGroups> files;  // may be null
    std::vector<ExchangeId> exchanges = {};   // those that are saved, ascending; the file numbers them from 1
    bool isLive = false;                      // the exchanges of `files` are not saved then
    Limits limits = {};
};

// The View block, with the batches and log lines that its timelines cite. Reads files: work for the thread pool.
ByteBuffer viewPayloadWithEvidence(SavedView view, const ViewEvidence& evidence);

}  // namespace brokerscope

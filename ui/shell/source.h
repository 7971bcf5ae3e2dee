#pragma once

#include "core/base/cancel_token.h"
#include "core/findings/detail/saved_view.h"
#include "ui/models/base/reading_context.h"
#include "ui/shell/location.h"

namespace brokerscope {

// What the pages show: the live cluster, or files that were opened together. Files can be added to either.
struct Source {
    SourceId id = SourceId::Live;
    int revision = 0;             // rises when its files are to be read again
    QStringList paths;            // as they were opened
    QList<QStringList> captures;  // each recording, and each capture with the other files of its rotation
    QStringList segmentPaths;     // those of `paths` that have segments
    bool hasLogs = false;
    bool hasOffsets = false;                 // segments of __consumer_offsets
    bool hasProblems = false;                // the Files page reports them
    std::shared_ptr<const SavedView> saved;  // of a saved workspace on its own

    bool isLive() const { return id == SourceId::Live; }
    QString fileNames() const;  // "server.log + app.log"
    // The page that shows it best, or `shown` if that has something to show.
    Page firstPage(Page shown) const;
};

// Finds out what the paths hold. Blocks.
Source inspectSource(const ReadingContext& context, const QStringList& paths, const CancelToken& cancel);

}  // namespace brokerscope

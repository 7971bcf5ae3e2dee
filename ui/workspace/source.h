#pragma once

#include "core/base/cancel_token.h"
#include "core/base/files/pipe_spool.h"
#include "core/investigation/source_files.h"
#include "ui/models/base/reading_context.h"
#include "ui/workspace/location.h"

namespace brokerscope {

// What the pages show: the live cluster, or files that were opened together. Files can be added to either.
struct Source {
    SourceId id = SourceId::Live;
    int revision = 0;        // rises when its files are to be read again
    QStringList paths = {};  // as they were opened
    SourceFiles files = {};
    bool hasLogs = false;                                // that are best shown as timelines
    std::vector<std::shared_ptr<PipeSpool>> pipes = {};  // among the paths
    qint64 captureBytes = -1;  // when it was opened, if it is one capture that is not followed yet

    bool isLive() const { return id == SourceId::Live; }
    QString fileNames() const;  // "server.log + app.log"
    // The page that shows it best, or `shown` if that has something to show.
    Page firstPage(Page shown) const;
};

// With its files classified. Blocks, also until each pipe has ended or has begun a capture.
Source sourceOf(const ReadingContext& context, const QStringList& paths, const CancelToken& cancel,
                const std::vector<std::shared_ptr<PipeSpool>>& pipes = {});

}  // namespace brokerscope

#pragma once

#include "core/capture/capture_files.h"
#include "core/investigation/topic_files/file_progress.h"

namespace brokerscope {

// Sums up what captures and recordings hold, one stream after the other. Not thread safe.
class CaptureTally {
public:
    // Also gives each exchange the address of its client.
    void add(CaptureOutput& output, const CaptureFiles& files);
    void endStream(const CaptureFiles& files, bool isCancelled);

    const CapturePiece& total() const { return m_total; }

private:
    CapturePiece m_total;
    CapturePiece m_ended;                      // the total of earlier streams
    std::shared_ptr<const Endpoint> m_client;  // of the previous exchange, which is mostly that of the next
};

}  // namespace brokerscope

#pragma once

#include "core/capture/capture_files.h"
#include "core/investigation/topic_files/file_topics.h"
#include "core/records/segment_reader.h"

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

class TopicSegmentReader;

// Where a diagnostic about a file belongs.
struct FilePlace {
    std::string path;
    std::int32_t partition = -1;  // -1: it is about no segment
    std::int64_t offset = 0;      // of the batch, or the next one that was expected
};

// Receives what goes wrong while files are read. Reading continues with what follows.
struct FileProblemSinks {
    // A path that cannot be read, or not to its end.
    std::function<void(const FilePlace& place, const Error& error)> unreadable = [](auto&&...) {};
    // Damage (an error), or what was assumed (a note).
    std::function<void(const FilePlace& place, const Diagnostic& diagnostic)> diagnostic = [](auto&&...) {};
    std::function<void(const std::string& path, const CaptureDiagnostic& diagnostic)> capture = [](auto&&...) {};
};

// Arguments are valid within the call. False: nothing more is wanted.
struct TopicFileSinks {
    std::function<bool(const TopicSegment& segment, const BatchEntry& entry, bool isDamaged)> entry;
    // `isFirst`: another recording, capture or set of rotated captures begins.
    std::function<bool(CaptureOutput output, bool isFirst)> exchanges;
    std::function<void()> end = [] {};  // of a segment, or of those exchanges
    // Which files of the topic are read, in which order; empty: its segments.
    std::function<std::vector<TopicSegment>(const FileTopic& topic)> choose = {};
    FileProblemSinks problems = {};
};

// The same paths with the segments among them in the order of their base offsets: state is built in log order, and a
// shell sorts names as it likes. Anything else keeps its place.
std::vector<std::string> inOrderOfOffsets(std::vector<std::string> paths, const Limits& limits,
                                          const CancelToken& cancel = {});

// Reads what paths hold of one topic, each identified by its content: segments, partition folders, log directories,
// captures, recordings, and archives of those. A segment outside a partition folder is taken to be of partition 0, with
// a note. Not thread safe.
class TopicFileReader {
public:
    // `registry` must outlive it.
    TopicFileReader(const SchemaRegistry& registry, std::string topic, CaptureFilesOptions options,
                    TopicFileSinks sinks);

    // Before read(): captures that are one stream whatever their names, or one recording. They are read first.
    void addStream(std::vector<std::string> captures);
    // Before read(): these segments, in this order. They are read first too.
    void addSegments(std::vector<TopicSegment> segments);
    void read(const std::vector<std::string>& paths);

    // Its segments are read no further, and count as read.
    void skipPartition(std::int32_t partition) { m_skipped.insert(partition); }

    // During read(): the segment lists and capture streams that the paths stand for.
    std::size_t sourceCount() const { return m_sources.size(); }
    const CaptureFiles* captureFiles() const { return m_captureFiles.get(); }  // null: segments are being read
    std::uint64_t bytesRead() const { return m_done + m_position; }
    std::uint64_t size() const { return std::max(m_size, bytesRead()); }

private:
    // One of the two is empty.
    struct Source {
        std::vector<TopicSegment> segments;
        std::vector<std::string> captures;
    };

    const Limits& limits() const { return m_options.capture.messageLimits; }
    bool isOver() const { return m_isEnough || m_options.cancel.isCancelled(); }
    Result<void> addPath(const std::string& path);
    Result<void> addTopicAt(const std::string& path);
    void addCapture(const std::string& path);
    void readSegments(std::vector<TopicSegment> segments);
    void takePart(const TopicSegmentReader& reader, std::int64_t& nextOffset);
    void readExchanges(const std::vector<std::string>& paths);

    const SchemaRegistry& m_registry;
    std::string m_topic;
    CaptureFilesOptions m_options;
    TopicFileSinks m_sinks;
    std::vector<Source> m_sources;
    std::shared_ptr<CaptureFiles> m_captureFiles;
    std::set<std::int32_t> m_skipped;
    std::uint64_t m_size = 0;
    std::uint64_t m_done = 0;      // bytes of earlier files
    std::uint64_t m_position = 0;  // in the present one
    bool m_isEnough = false;
};

}  // namespace brokerscope

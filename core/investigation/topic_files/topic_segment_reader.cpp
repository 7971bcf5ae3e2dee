#include "core/investigation/topic_files/topic_segment_reader.h"

#include "core/base/files/input_path.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

TopicSegmentReader::TopicSegmentReader(std::vector<TopicSegment> segments, const Limits& limits)
    : m_segments(std::move(segments)), m_limits(limits) {}

bool TopicSegmentReader::openNext() {
    const TopicSegment& segment = m_segments[m_next++];
    m_path = std::make_shared<const std::string>(segment.path);
    m_failure.reset();
    auto file = openInput(segment.path, m_limits);
    if (!file) {
        m_failure = file.error();
        m_done += segment.size;
        return false;
    }
    m_file = std::move(*file);
    m_scan.emplace(*m_file, m_limits);
    return true;
}

TopicSegmentReader::Step TopicSegmentReader::next() {
    if (!m_scan && m_next == m_segments.size()) {
        return Step::End;
    }
    if (!m_scan && !openNext()) {
        return Step::FileEnd;
    }
    if (!std::exchange(m_isSkipping, false) && m_scan->next(m_part)) {
        m_position = m_part.entry.position + (m_part.skipped > 0 ? m_part.skipped : m_part.entry.bytes.size());
        return Step::Part;
    }
    m_failure = m_scan->failure();
    m_done += segment().size;
    m_position = 0;
    m_scan.reset();
    m_file.reset();
    return Step::FileEnd;
}

std::uint64_t TopicSegmentReader::wanted() const {
    std::uint64_t bytes = 0;
    for (const TopicSegment& segment : m_segments) {
        bytes += segment.size;
    }
    return std::max(bytes, done());
}

}  // namespace brokerscope

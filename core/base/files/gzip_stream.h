#pragma once

#include "core/base/files/byte_source.h"

#include <memory>
#include <string>

struct z_stream_s;  // NOLINT(readability-identifier-naming): zlib's name

namespace brokerscope {

// Decompresses a gzip file of one or more members. libarchive's own filter checks no CRC, and drops the last 64 KiB of
// a truncated file. Borrows the source. Not thread safe.
class GzipStream {
public:
    explicit GzipStream(const ByteSource& source);
    ~GzipStream();
    GzipStream(const GzipStream&) = delete;
    GzipStream& operator=(const GzipStream&) = delete;

    // Valid until the next call. Empty at the end, and at damage once everything before it has been returned.
    ByteView next();
    const std::string& damage() const { return m_damage; }  // empty: none so far

private:
    void refill();

    const ByteSource& m_source;
    std::unique_ptr<z_stream_s> m_stream;
    ByteBuffer m_input;
    ByteBuffer m_output;
    std::uint64_t m_position = 0;
    std::string m_damage;
    bool m_isBetweenMembers = false;
    bool m_isOver = false;
};

}  // namespace brokerscope

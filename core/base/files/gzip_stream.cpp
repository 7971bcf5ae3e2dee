#include "core/base/files/gzip_stream.h"

#include <fmt/format.h>
#include <zlib.h>

namespace brokerscope {
namespace {

constexpr std::size_t kGzipBufferBytes = 65536;
constexpr int kGzipWindowBits = MAX_WBITS + 16;

}  // namespace

GzipStream::GzipStream(const ByteSource& source)
    : m_source(source), m_stream(std::make_unique<z_stream>()), m_input(kGzipBufferBytes), m_output(kGzipBufferBytes) {
    if (inflateInit2_(m_stream.get(), kGzipWindowBits, ZLIB_VERSION, sizeof(z_stream)) != Z_OK) {
        m_damage = "out of memory";
    }
}

GzipStream::~GzipStream() {
    inflateEnd(m_stream.get());
}

void GzipStream::refill() {
    const auto count = m_source.read(m_position, m_input);
    if (!count) {
        m_damage = count.error().text();
    }
    m_stream->next_in = m_input.data();
    m_stream->avail_in = static_cast<uInt>(count.value_or(0));
    m_position += m_stream->avail_in;
}

ByteView GzipStream::next() {
    z_stream& stream = *m_stream;
    stream.next_out = m_output.data();
    stream.avail_out = static_cast<uInt>(m_output.size());
    while (stream.avail_out > 0 && !m_isOver && m_damage.empty()) {
        if (stream.avail_in == 0) {
            refill();
        }
        // Zeros after a member are padding.
        if (m_isBetweenMembers && (stream.avail_in == 0 || *stream.next_in == 0)) {
            m_isOver = true;
            break;
        }
        const int status = inflate(&stream, Z_NO_FLUSH);
        m_isBetweenMembers = status == Z_STREAM_END;
        if (m_isBetweenMembers) {
            inflateReset(&stream);
        } else if (status != Z_OK && m_damage.empty()) {
            m_damage = status == Z_BUF_ERROR
                           ? fmt::format("the gzip data is truncated at byte {}", m_position)
                           : fmt::format("invalid gzip data before byte {} ({})", m_position - stream.avail_in,
                                         stream.msg != nullptr ? stream.msg : "zlib error");
        }
    }
    return ByteView(m_output).first(m_output.size() - stream.avail_out);
}

}  // namespace brokerscope

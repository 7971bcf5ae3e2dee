#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope {

enum class BomEncoding : std::uint8_t { Undecided, None, Utf8, Utf16Le, Utf16Be, Utf32 };

// Removes a stream's byte order mark, and converts UTF-16 that has one to UTF-8. Other bytes pass unchanged, those of
// UTF-32 too. Holds back three bytes at most. Not thread safe.
class BomDecoder {
public:
    // Chunks may end anywhere; an empty one is the end of the stream.
    std::string decode(std::string_view chunk);

    BomEncoding encoding() const { return m_encoding; }
    // Whether this part of the output came from invalid UTF-16: a lone surrogate, or half a code unit at the end.
    bool isInvalid(std::string_view decoded) const;

private:
    bool isUtf16() const { return m_encoding == BomEncoding::Utf16Le || m_encoding == BomEncoding::Utf16Be; }
    void detect(bool isEnd);
    std::string takeUtf16(bool isEnd);

    BomEncoding m_encoding = BomEncoding::Undecided;
    std::string m_pending;
};

}  // namespace brokerscope

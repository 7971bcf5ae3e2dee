#include "core/text/formats/byte_literal.h"

#include "core/base/strings/text_conversion.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxLiteralLineBytes = 16;
constexpr std::size_t kLiteralCommentColumn = 47;  // behind eight bytes

// Java initializes an array with up to 7 bytes of code for each element, and a method has at most 65,535 (JVMS 4.7.3).
// This size leaves room for a request and its response in one method. A larger array is put together from lambdas,
// each of which is a method of its own.
constexpr std::size_t kMaxJavaArrayBytes = 4096;

struct LanguageSyntax {
    std::string_view comment;
    std::string_view indent;
    std::string_view opening;
    std::string_view closing;
    std::string_view highByteCast = {};  // where bytes are signed
    // For more than `maxChunkBytes`, in place of `opening` and `closing`. "{}" in the closing is the number of bytes.
    std::size_t maxChunkBytes = SIZE_MAX;
    std::string_view chunkedOpening = {};
    std::string_view betweenChunks = {};
    std::string_view chunkedClosing = {};
};

// By SourceLanguage.
constexpr auto kLanguageSyntaxes = std::to_array<LanguageSyntax>({
    {"//", "\t", "var data = []byte{\n", "}\n"},
    {"//", "    ", "byte[] data = {\n", "};\n", "(byte) ", kMaxJavaArrayBytes,
     "byte[] data = java.util.stream.Stream.<java.util.function.Supplier<byte[]>>of(() -> new byte[] {\n",
     "}, () -> new byte[] {\n",
     "}}).map(java.util.function.Supplier::get)\n"
     "    .reduce(java.nio.ByteBuffer.allocate({}), java.nio.ByteBuffer::put, java.nio.ByteBuffer::put).array();\n"},
    {" #", "    ", "data = bytes([\n", "])\n"},
    {"//", "    ", "const DATA: &[u8] = &[\n", "];\n"},
    {"//", "    ", "static const unsigned char data[] = {\n", "};\n"},
});

// Compilers differ on what ends a line and on the encoding of a file, so only printable ASCII is safe. A backslash
// continues the line in C and begins a Unicode escape in Java. A slash would complete the trigraph for a backslash, or
// end a block comment that somebody puts around the code.
std::string inertComment(std::string_view text) {
    constexpr char16_t kFirstHighSurrogate = 0xd800;
    constexpr char16_t kFirstLowSurrogate = 0xdc00;
    constexpr std::uint32_t kFirstSupplementary = 0x10000;
    constexpr unsigned kSurrogateBits = 10;
    const std::u16string units = utf16OfUtf8(text);
    std::string inert;
    for (std::size_t i = 0; i < units.size(); ++i) {
        std::uint32_t code = units[i];
        if (code >= kFirstHighSurrogate && code < kFirstLowSurrogate && i + 1 < units.size()) {
            ++i;
            code = kFirstSupplementary + ((code - kFirstHighSurrogate) << kSurrogateBits) +
                   (units[i] - kFirstLowSurrogate);
        }
        const bool isActiveSlash = code == '/' && (inert.ends_with("??") || inert.ends_with('*'));
        if (code < ' ' || code > '~' || code == '\\' || isActiveSlash) {
            inert += fmt::format("<U+{:04X}>", code);
        } else {
            inert += static_cast<char>(code);
        }
    }
    return inert;
}

class LiteralWriter {
public:
    LiteralWriter(const LanguageSyntax& syntax, std::string& text) : m_syntax(syntax), m_text(text) {}

    void run(ByteView bytes, std::string_view comment) {
        for (std::size_t at = 0; at < bytes.size(); at += kMaxLiteralLineBytes) {
            line(bytes.subspan(at, std::min(kMaxLiteralLineBytes, bytes.size() - at)), at == 0 ? comment : "");
        }
    }

private:
    void line(ByteView bytes, std::string_view comment) {
        if (m_chunkBytes + bytes.size() > m_syntax.maxChunkBytes) {
            m_text += m_syntax.betweenChunks;
            m_chunkBytes = 0;
        }
        m_chunkBytes += bytes.size();
        m_text += m_syntax.indent;
        const std::size_t start = m_text.size();
        for (const std::uint8_t byte : bytes) {
            fmt::format_to(std::back_inserter(m_text), "{}0x{:02x}, ", byte > INT8_MAX ? m_syntax.highByteCast : "",
                           byte);
        }
        m_text.pop_back();
        if (!comment.empty()) {
            m_text.resize(std::max(m_text.size(), start + kLiteralCommentColumn), ' ');
            fmt::format_to(std::back_inserter(m_text), " {} {}", m_syntax.comment, inertComment(comment));
        }
        m_text += '\n';
    }

    const LanguageSyntax& m_syntax;
    std::string& m_text;
    std::size_t m_chunkBytes = 0;
};

}  // namespace

std::string byteLiteral(ByteView bytes, std::span<const CommentedBytes> runs, SourceLanguage language,
                        const std::vector<std::string>& headings) {
    const LanguageSyntax& syntax = kLanguageSyntaxes.at(static_cast<std::size_t>(language));
    const bool isChunked = bytes.size() > syntax.maxChunkBytes;
    std::string text;
    for (const std::string& heading : headings) {
        text += fmt::format("{} {}\n", trimmed(syntax.comment), inertComment(heading));
    }
    text += isChunked ? syntax.chunkedOpening : syntax.opening;
    LiteralWriter writer(syntax, text);
    ByteView rest = bytes;
    for (const CommentedBytes& run : runs) {
        const std::size_t size = std::min<std::uint64_t>(run.size, rest.size());
        writer.run(rest.first(size), run.comment);
        rest = rest.subspan(size);
    }
    writer.run(rest, {});
    if (isChunked) {
        text += fmt::format(fmt::runtime(syntax.chunkedClosing), bytes.size());
    } else {
        text += syntax.closing;
    }
    return text;
}

}  // namespace brokerscope

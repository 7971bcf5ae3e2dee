#include "app/cli/support/input_text.h"

#include "app/cli/support/input_files.h"
#include "core/base/files/file_signature.h"
#include "core/base/files/input_path.h"
#include "core/base/files/text_decoder.h"
#include "core/base/saturated.h"
#include "core/value/json_edits/commented_json.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <istream>
#include <iterator>
#include <limits>
#include <nlohmann/json.hpp>
#include <string_view>

namespace brokerscope {
namespace {

Result<std::string> readText(std::istream& in, const std::string& name, const InputLimit& limit) {
    std::string text;
    std::string piece(65536, '\0');
    while (in.read(piece.data(), static_cast<std::streamsize>(piece.size())) || in.gcount() > 0) {
        text.append(piece.data(), static_cast<std::size_t>(in.gcount()));
        if (text.size() > limit.bytes) {
            return failure(MessageId::LimitExceeded,
                           {std::string(limit.name), std::to_string(text.size()), std::to_string(limit.bytes)});
        }
    }
    if (in.bad()) {
        return failure(MessageId::FileUnreadable, {name, "read error"});
    }
    return text;
}

}  // namespace

InputLimit messageInput(const Limits& limits) {
    // Two digits and a blank a byte, and remarks around them.
    constexpr std::uint64_t kCharactersAByte = 3;
    constexpr std::uint64_t kAround = 1024;
    const std::uint64_t digits = saturatedProduct(limits.frame, kCharactersAByte);
    return {"frame", digits + std::min(kAround, std::numeric_limits<std::uint64_t>::max() - digits)};
}

Result<std::string> readInput(const std::string& path, std::istream& in, const InputLimit& limit) {
    if (path == "-") {
        return readText(in, "standard input", limit);
    }
    std::error_code code;
    if (std::filesystem::is_directory(path, code)) {
        return failure(MessageId::FileUnreadable, {path, "it is a folder"});
    }
    errno = 0;
    std::ifstream file(path, std::ios::binary);
    if (!file) {
        return failure(MessageId::FileUnreadable, {path, errno != 0 ? std::strerror(errno) : "cannot be opened"});
    }
    return readText(file, path, limit);
}

Result<std::string> readMessageFile(const std::string& path, std::istream& in, const Limits& limits) {
    const InputLimit limit = messageInput(limits);
    if (isPipePath(path)) {
        return readInput(path, in, limit).and_then([&](std::string text) -> Result<std::string> {
            if (wrappingOf(asBytes(text)) == Wrapping::None) {
                return text;
            }
            const NamedInput copy("the piped input",
                                  std::make_shared<MemoryByteSource>(ByteBuffer(text.begin(), text.end())));
            return readMessageFile(copy.path(), in, limits);
        });
    }
    if (const auto info = inspectInput(path, limits); info && info->damage) {
        return std::unexpected(*info->damage);
    }
    return openInput(path, limits).and_then([&limit](const auto& file) -> Result<std::string> {
        if (const std::uint64_t size = file->size().value_or(0); size > limit.bytes) {
            return failure(MessageId::LimitExceeded,
                           {std::string(limit.name), std::to_string(size), std::to_string(limit.bytes)});
        }
        return file->bytes(0, limit.bytes).transform([](const ByteBuffer& bytes) {
            return std::string(asText(bytes));
        });
    });
}

Result<std::string> readJsonOption(const std::string& option, std::istream& in, const Limits& limits) {
    if (option.empty()) {
        return failure(MessageId::Other, {"the JSON is empty; use {} for all defaults"});
    }
    std::error_code code;
    const std::size_t start = std::min(option.find_first_not_of(" \t\r\n"), option.size() - 1);
    const bool looksLikeJson = std::string_view("{[\"").find(option[start]) != std::string_view::npos ||
                               option.starts_with("/*") || option.starts_with("// ");
    if (looksLikeJson || (nlohmann::json::accept(option) && !std::filesystem::exists(option, code))) {
        return strictJson(option);
    }
    const std::string name = option == "-" ? "standard input" : option;
    return readInput(option, in, {"jsonInput", limits.jsonInput})
        .and_then([&name](const std::string& bytes) -> Result<std::string> {
            const auto text = decodeText(bytes, NonUtf8::Keep);
            if (!text || text->find_first_not_of(" \t\r\n") == std::string::npos) {
                return failure(MessageId::FileUnreadable,
                               {name, text ? "it is empty; use {} for all defaults" : text.error().text()});
            }
            return strictJson(*text);
        });
}

}  // namespace brokerscope

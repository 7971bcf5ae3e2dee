#include "core/security/config_text.h"

#include "core/base/files/text_decoder.h"
#include "core/security/security_error.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>

namespace brokerscope {

namespace {

std::string adviceOnUnreadablePath(const std::string& path) {
    if (path.starts_with('"') && path.ends_with('"')) {
        return "Remove the quotes around the path.";
    }
    // What Java's escapes leave of C:\certs\trust.jks.
    const bool lacksSeparator = path.size() > 2 && path[1] == ':' && path[2] != '/' && path[2] != '\\';
    if (lacksSeparator || path.find_first_of("\t\n\f\r") != std::string::npos) {
        return "Check the path. In a properties file, write each backslash twice, or use forward slashes.";
    }
    return "Check the path and its permissions.";
}

}  // namespace

Result<std::string> readSecurityFile(const std::string& path, std::size_t maxBytes) {
    const auto refuse = [&path](std::string_view why) {
        return securityError(MessageId::BadConfig, fmt::format("Cannot read {}: {}", path, why),
                             adviceOnUnreadablePath(path));
    };
    std::ifstream file(path, std::ios::binary);
    std::string text;
    std::array<char, 16384> chunk{};
    while (file && text.size() <= maxBytes) {
        file.read(chunk.data(), chunk.size());
        text.append(chunk.data(), static_cast<std::size_t>(file.gcount()));
    }
    if (text.size() > maxBytes) {
        return refuse(fmt::format("it is larger than {} bytes", maxBytes));
    }
    return file.eof() ? Result<std::string>(std::move(text)) : refuse(std::strerror(errno));
}

Result<std::string> decodeConfigText(std::string_view bytes, const std::string& name) {
    auto text = decodeText(bytes, NonUtf8::Latin1);
    return text ? text : securityError(MessageId::BadConfig, "Cannot read " + name, text.error().text() + '.');
}

}  // namespace brokerscope

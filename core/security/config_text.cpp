#include "core/security/config_text.h"

#include "core/base/files/text_decoder.h"
#include "core/security/security_error.h"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>

namespace brokerscope {

namespace {

std::string adviceOnUnreadablePath(const std::string& path) {
    if (isInQuotes(path)) {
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

std::string existingPath(const std::string& path, const std::string& folder) {
    const char* home = std::getenv("HOME");
    home = home != nullptr ? home : std::getenv("USERPROFILE");
    if (home != nullptr && path.starts_with("~/")) {
        return home + path.substr(1);
    }
    std::error_code ignored;
    const std::filesystem::path beside = std::filesystem::path(folder) / path;
    const bool isBeside =
        !path.empty() && !std::filesystem::exists(path, ignored) && std::filesystem::exists(beside, ignored);
    return isBeside ? beside.string() : path;
}

bool endsWithPort(std::string_view address) {
    return address.substr(0, address.find_last_not_of("0123456789") + 1).ends_with(':') && !address.ends_with(':');
}

Result<std::string> decodeConfigText(std::string_view bytes, const std::string& name) {
    auto text = decodeText(bytes, NonUtf8::Latin1);
    return text ? text : securityError(MessageId::BadConfig, "Cannot read " + name, text.error().text() + '.');
}

}  // namespace brokerscope

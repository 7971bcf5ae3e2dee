#include "core/security/config_text.h"

#include "core/security/security_error.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>

namespace brokerscope {

Result<std::string> readSecurityFile(const std::string& path, std::size_t maxBytes) {
    const auto refuse = [&path](std::string_view why) {
        return securityError(message::kBadConfig, fmt::format("Cannot read {}: {}", path, why),
                             "Check the path and its permissions.");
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

}  // namespace brokerscope

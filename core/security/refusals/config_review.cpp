#include "core/security/refusals/config_review.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_text.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {

StoreFormat storeFormatOf(std::string_view content) {
    const auto has = [content](std::string_view text) { return content.find(text) != std::string_view::npos; };
    if (content.starts_with("\xfe\xed\xfe\xed") || content.starts_with("\xce\xce\xce\xce")) {
        return StoreFormat::JavaKeyStore;
    }
    if (has("-----BEGIN RSA PRIVATE KEY") || has("-----BEGIN EC PRIVATE KEY")) {
        return StoreFormat::PemWithTraditionalKey;
    }
    if (has("-----BEGIN ")) {
        return StoreFormat::Pem;
    }
    // Both are an ASN.1 SEQUENCE. A PFX begins with the INTEGER 3 (RFC 7292), and a certificate with a SEQUENCE.
    constexpr std::size_t kMaxHeadBytes = 8;
    if (!content.starts_with('\x30')) {
        return StoreFormat::Unknown;
    }
    const bool hasVersion3 = content.substr(0, kMaxHeadBytes).find("\x02\x01\x03") != std::string_view::npos;
    return hasVersion3 ? StoreFormat::Pkcs12 : StoreFormat::Der;
}

std::vector<std::string_view> physicalLines(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
        lines.push_back(text.substr(0, end));
        text.remove_prefix(std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1)));
    }
    return lines;
}

ConfigReview::ConfigReview(const WrittenConfig& file, const std::string& defaultProtocol) : m_file(file) {
    const Property* protocol = literal("security.protocol");
    m_protocol = asciiLowered(protocol != nullptr ? protocol->value : defaultProtocol);
}

const Property* ConfigReview::find(std::string_view key) const {
    const auto found = std::ranges::find(m_file.properties.rbegin(), m_file.properties.rend(), key, &Property::key);
    return found == m_file.properties.rend() ? nullptr : &*found;
}

const Property* ConfigReview::literal(std::string_view key) const {
    const Property* property = find(key);
    return property != nullptr && property->value.find("${") == std::string::npos ? property : nullptr;
}

StoreFormat ConfigReview::storeFormat(std::string_view key) const {
    const Property* location = literal(key);
    if (location == nullptr || location->value.empty()) {
        return StoreFormat::Unknown;
    }
    const std::string path = existingPath(location->value, m_file.folder);
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored)) {
        return StoreFormat::Folder;
    }
    if (!std::filesystem::is_regular_file(path, ignored)) {
        return StoreFormat::Unknown;
    }
    return storeFormatOf(readSecurityFile(path).value_or(""));
}

ClientRefusal ConfigReview::refusal(std::size_t line, std::string_view problem, std::string nextStep) const {
    return {fmt::format("{}:{}: {}", m_file.name, line, problem), std::move(nextStep)};
}

void ConfigReview::checkUtf16(std::string_view client, std::vector<ClientRefusal>& found) const {
    if (m_file.bytes.starts_with("\xff\xfe") || m_file.bytes.starts_with("\xfe\xff")) {
        found.push_back(refusal(1, fmt::format("{} cannot read a file in UTF-16", client),
                                "Save it as UTF-8 without a byte order mark."));
    }
}

void ConfigReview::checkMechanismCase(std::string_view client, std::string_view key,
                                      std::vector<ClientRefusal>& found) const {
    const Property* mechanism = literal(key);
    if (mechanism == nullptr) {
        return;
    }
    for (const std::string_view name : {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI"}) {
        if (mechanism->value != name && equalIgnoringCase(mechanism->value, name)) {
            found.push_back(refusal(mechanism->line,
                                    fmt::format("{} cannot log in with {}={}: mechanisms are case-sensitive", client,
                                                key, mechanism->value),
                                    fmt::format("Write {}.", name)));
        }
    }
}

void ConfigReview::checkHomePath(std::string_view client, std::string_view key,
                                 std::vector<ClientRefusal>& found) const {
    if (const Property* path = literal(key); path != nullptr && path->value.starts_with("~/")) {
        found.push_back(
            refusal(path->line, fmt::format("{} does not expand \"~\" in {}", client, key), "Write the full path."));
    }
}

}  // namespace brokerscope

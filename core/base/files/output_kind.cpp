#include "core/base/files/output_kind.h"

#include "core/base/files/file_byte_source.h"
#include "core/base/files/output_file.h"
#include "core/base/strings/ascii.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

constexpr std::string_view kOutputBlanks = " \t\r\n";

bool startsWithTag(std::string_view text, std::string_view tag) {
    text.remove_prefix(std::min(text.find_first_not_of(kOutputBlanks), text.size()));
    return equalIgnoringCase(text.substr(0, tag.size()), tag);
}

bool isHtmlPage(std::string_view start) {
    return startsWithTag(start, "<!doctype html") || startsWithTag(start, "<html");
}

bool isJunitReport(std::string_view start) {
    if (startsWithTag(start, "<?xml")) {
        start.remove_prefix(start.find('>') + 1);
    }
    return startsWithTag(start, "<testsuite");
}

// A second block may be a key, or the rest of a trust store.
bool isOneCertificate(std::string_view start) {
    constexpr std::string_view kAnyBlock = "-----BEGIN ";
    return start.size() < kOutputProbeBytes && startsWithTag(start, "-----BEGIN CERTIFICATE-----") &&
           start.find(kAnyBlock) == start.rfind(kAnyBlock);
}

// After any comments, a line is a label such as CLIENT_RANDOM or SERVER_TRAFFIC_SECRET_0, and two hex strings.
bool isKeyLogText(std::string_view start) {
    while (start.starts_with('#')) {
        start.remove_prefix(std::min(start.find('\n'), start.size() - 1) + 1);
    }
    const std::string_view label = start.substr(0, start.find(' '));
    const bool isLabel = label.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_0") == std::string_view::npos;
    return start.empty() || (isLabel && (label == "CLIENT_RANDOM" || label.find("_SECRET") != std::string_view::npos));
}

}  // namespace

const OutputKind kAnyOutput{"any file", nullptr};
const OutputKind kHtmlOutput{"an HTML page", isHtmlPage};
const OutputKind kJunitOutput{"a JUnit report", isJunitReport};
const OutputKind kCertificateOutput{"a single certificate without a key", isOneCertificate};
const OutputKind kKeyLogOutput{"a TLS key log", isKeyLogText};

Result<void> checkReplaceable(const std::string& path, const OutputKind& kind) {
    std::error_code code;
    if (std::filesystem::is_directory(path, code)) {
        return failure(MessageId::FileUnwritable, {path, "it is a folder"});
    }
    if (kind.matches == nullptr || !std::filesystem::is_regular_file(path, code) || isDescriptorPath(path)) {
        return {};
    }
    const auto start =
        FileByteSource::open(path).and_then([](const auto& file) { return file->bytes(0, kOutputProbeBytes); });
    if (!start) {
        return failure(MessageId::FileUnwritable, {path, "it already exists and cannot be read"});
    }
    if (start->empty() || kind.matches(asText(*start))) {
        return {};
    }
    return failure(MessageId::FileUnwritable, {path, "it already exists and is not " + std::string(kind.name)});
}

}  // namespace brokerscope

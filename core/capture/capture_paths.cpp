#include "core/capture/capture_paths.h"

#include "core/base/files/file_signature.h"
#include "core/base/files/input_path.h"
#include "core/capture/log_lines/protocol_log_file.h"
#include "core/capture/packets/capture_file_parser.h"
#include "core/capture/packets/tcpdump_text.h"
#include "core/exchange/recording/recording_format.h"

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

constexpr std::uint64_t kFormatProbeBytes = 65536;
constexpr std::string_view kDecimalDigits = "0123456789";

// The maximum if it has no packet.
Result<std::int64_t> firstPacketNs(const std::string& path, const ByteSource& file) {
    CaptureFileParser parser;
    std::optional<TcpdumpText> text;
    for (std::uint64_t at = 0;; at += kFormatProbeBytes) {
        const auto bytes = file.bytes(at, kFormatProbeBytes);
        if (!bytes || bytes->empty()) {
            return bytes.transform([](const ByteBuffer&) { return INT64_MAX; });
        }
        const ExchangeFormat format = at == 0 ? exchangeFormatOf(*bytes) : ExchangeFormat::None;
        if (format == ExchangeFormat::Recording) {
            return failure(MessageId::FileUnreadable, {path, "a recording cannot be combined with other files"});
        }
        if (format == ExchangeFormat::TcpdumpText) {
            text.emplace();
        }
        parser.feed(text ? text->feed(asText(*bytes)) : ByteView(*bytes));
        if (const auto packet = parser.next()) {
            return packet->timeNs;
        }
        if (const auto& error = parser.error()) {
            return failure(MessageId::FileUnreadable, {path, error->text()});
        }
    }
}

}  // namespace

ExchangeFormat exchangeFormatOf(ByteView first) {
    if (hasCaptureSignature(first)) {
        return ExchangeFormat::Capture;
    }
    if (isRecording(first)) {
        return ExchangeFormat::Recording;
    }
    return countTcpdumpPackets(asText(first)) > 0 ? ExchangeFormat::TcpdumpText : ExchangeFormat::None;
}

ExchangeFormat exchangeFormatOf(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    const auto file = openInput(path, limits, cancel);
    const auto first = file.and_then([](const auto& source) { return source->bytes(0, kFormatProbeBytes); });
    if (!first) {
        return ExchangeFormat::None;
    }
    const ExchangeFormat format = exchangeFormatOf(*first);
    return format == ExchangeFormat::None && isProtocolLog(**file) ? ExchangeFormat::ProtocolLog : format;
}

std::vector<std::string> capturesInArchive(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    std::vector<std::string> captures;
    for (InputFile& file : listArchive(path, limits, cancel).value_or(std::vector<InputFile>())) {
        if (exchangeFormatOf(file.path, limits, cancel) != ExchangeFormat::None) {
            captures.push_back(std::move(file.path));
        }
    }
    return captures;
}

std::string rotationKey(const std::string& path) {
    constexpr std::ptrdiff_t kMinStampDigits = 6;
    const std::size_t nameAt = path.find_last_of("/\\") + 1;
    std::string_view name = withoutCompressionSuffix(std::string_view(path).substr(nameAt));
    if (name.find('.') != std::string_view::npos) {
        name = name.substr(0, name.find_last_not_of(kDecimalDigits) + 1);
    }
    const auto isDigit = [](char character) { return character >= '0' && character <= '9'; };
    const bool hasStamp = std::ranges::count_if(name, isDigit) >= kMinStampDigits;
    std::string key = path.substr(0, nameAt);
    for (std::size_t i = 0; i < name.size(); ++i) {
        // A single digit is part of the name: broker1, broker2.
        const bool hasNeighbour = (i > 0 && isDigit(name[i - 1])) || (i + 1 < name.size() && isDigit(name[i + 1]));
        if (!hasStamp || !isDigit(name[i]) || !hasNeighbour) {
            key += name[i];
        }
    }
    return key;
}

Result<std::vector<std::string>> inCaptureOrder(std::vector<std::string> paths, const Limits& limits,
                                                const CancelToken& cancel) {
    if (paths.size() < 2) {
        return paths;
    }
    std::map<std::string, std::int64_t> times;
    for (const std::string& path : paths) {
        const auto time =
            openInput(path, limits, cancel).and_then([&path](const auto& file) { return firstPacketNs(path, *file); });
        if (!time) {
            return std::unexpected(time.error());
        }
        times[path] = *time;
    }
    std::ranges::stable_sort(paths, {}, [&times](const std::string& path) { return times.at(path); });
    return paths;
}

}  // namespace brokerscope

#include "core/capture/protocol_logs.h"

#include <chrono>
#include <fmt/format.h>

namespace brokerscope {

void ProtocolLogs::addFile(const std::string& path, std::shared_ptr<const ByteSource> source) {
    std::int64_t nowMs = m_options.logNowMs;
    if (nowMs == 0) {
        nowMs = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
    }
    m_inputs.push_back({path, ProtocolLogFile(std::move(source), m_options.logZone, nowMs)});
}

bool ProtocolLogs::readChunk(Input& input) {
    const auto hasMore = input.file.readChunk(m_options.follow);
    if (!hasMore) {
        m_error = Error{MessageId::FileUnreadable, {input.path, hasMore.error().text()}, std::nullopt, {}};
        return false;
    }
    input.isAtEnd = !*hasMore;
    return true;
}

bool ProtocolLogs::readMore() {
    constexpr std::size_t kMaxEntriesPerCall = 2'000;
    for (std::size_t count = 0; count < kMaxEntriesPerCall; ++count) {
        Input* oldest = nullptr;
        for (Input& input : m_inputs) {
            if (!input.file.hasEntry() && !input.isAtEnd) {
                return readChunk(input);
            }
            if (input.file.hasEntry() && (oldest == nullptr || input.file.nextTimeMs() < oldest->file.nextTimeMs())) {
                oldest = &input;
            }
        }
        if (oldest == nullptr && count > 0) {
            return true;
        }
        if (oldest == nullptr) {
            for (Input& input : m_inputs) {
                input.isAtEnd = !m_options.follow;
            }
            return false;
        }
        const ProtocolLogEntry entry = oldest->file.takeEntry();
        if (!m_connections.add(oldest->path, entry) && oldest->unreadLines++ == 0) {
            oldest->firstUnreadLine = entry.line;
        }
    }
    return true;
}

CaptureStatistics ProtocolLogs::statistics() const {
    CaptureStatistics statistics = m_connections.statistics();
    statistics.protocolLogs = m_inputs.size();
    for (const Input& input : m_inputs) {
        statistics.bytes += input.file.bytesRead();
    }
    return statistics;
}

std::vector<std::string> ProtocolLogs::notes() const {
    std::vector<std::string> notes;
    for (const Input& input : m_inputs) {
        std::string& note = notes.emplace_back(input.path + ": exchanges rebuilt from a protocol log");
        if (const auto form = input.file.timeForm(); !form) {
            note += "; no timestamps";
        } else if (*form != LogTime::Form::Complete) {
            note +=
                "; times read as " + m_options.logZoneName + (*form < LogTime::Form::NoZone ? ", date assumed" : "");
        }
        if (input.unreadLines > 0) {
            note += fmt::format("; lines incomplete or not understood: {}, first line {}", input.unreadLines,
                                input.firstUnreadLine);
        }
        if (input.file.hasOverlongLines()) {
            note += "; lines over 1 MiB skipped";
        }
    }
    return notes;
}

}  // namespace brokerscope

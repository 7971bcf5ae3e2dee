#pragma once

#include "core/base/bytes.h"
#include "core/base/diagnostic.h"
#include "core/base/files/text_decoder.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The packets at the start of a text that tcpdump printed with -x, -X, -xx or -XX; 0: it is no such text.
std::size_t countTcpdumpPackets(std::string_view first);

// Converts that text to a pcap file, in chunks of any size. Times may be those of -t, -tt, -tttt or the default;
// without a date they fall on 1970-01-01. Link headers are replaced. Not thread safe.
class TcpdumpText {
public:
    // Both return the next bytes of the file, valid until the next call. A packet ends at the line after it.
    ByteView feed(std::string_view bytes);
    ByteView finish();

    // For packets that could not be read, since the last call.
    std::vector<Diagnostic> takeDiagnostics() { return std::exchange(m_diagnostics, {}); }
    // A note on what the timestamps lack, such as a date; empty if they are complete.
    std::string_view timeCaveat() const;

private:
    void takeLine(std::string_view line);
    void takeSummary(std::string_view line);
    void endPacket();
    void writePacket(ByteView bytes);

    TextDecoder m_decoder;
    std::string m_line;  // that is not complete yet
    std::uint64_t m_lineNumber = 0;
    std::string m_rows;  // of the present packet
    std::uint64_t m_firstRowNumber = 0;
    bool m_isArp = false;
    std::int64_t m_timeNs = 0;
    std::int64_t m_dayNs = 0;  // midnights that were passed
    std::optional<std::int64_t> m_firstTimeNs;
    bool m_hasDates = false;
    bool m_hasHeader = false;
    ByteBuffer m_output;
    std::vector<Diagnostic> m_diagnostics;
};

}  // namespace brokerscope

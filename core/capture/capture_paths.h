#pragma once

#include "core/base/bytes.h"
#include "core/base/cancel_token.h"
#include "core/base/limits.h"

#include <string>
#include <vector>

// Which files are captures, and which belong together. Paths are those of core/base/files.
namespace brokerscope {

enum class ExchangeFormat : std::uint8_t { None, Capture, TcpdumpText, Recording, ProtocolLog };

ExchangeFormat exchangeFormatOf(ByteView first);
// None also where the file cannot be read. Only this one finds a ProtocolLog, which may start with any text.
ExchangeFormat exchangeFormatOf(const std::string& path, const Limits& limits, const CancelToken& cancel = {});

// The captures, recordings and protocol logs in an archive, or in a folder of one; empty for any other path.
std::vector<std::string> capturesInArchive(const std::string& path, const Limits& limits,
                                           const CancelToken& cancel = {});

// Equal for the files of one rotation, as tcpdump and dumpcap name them: a number after the extension (k.pcap1), or a
// time or sequence number of six or more digits before it (k_00001_20260101120000.pcapng).
std::string rotationKey(const std::string& path);

// By the times of their first packets: a ring buffer reuses names, and a shell puts 10 before 2.
// Errors: those of openInput(); FileUnreadable for a file that is no capture.
Result<std::vector<std::string>> inCaptureOrder(std::vector<std::string> paths, const Limits& limits,
                                                const CancelToken& cancel = {});

}  // namespace brokerscope

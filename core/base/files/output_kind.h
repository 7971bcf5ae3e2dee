#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>

namespace brokerscope {

// What an option writes. A slip such as `--html *.log` must not destroy the file that it happens to name.
struct OutputKind {
    std::string_view name;  // "an HTML page"
    // For a file that is not empty. `start` has up to its first kOutputProbeBytes.
    bool (*matches)(std::string_view start);
};

inline constexpr std::size_t kOutputProbeBytes = 1'048'576;

extern const OutputKind kAnyOutput;  // for --output, and for a dialog that has asked before replacing a file
extern const OutputKind kHtmlOutput;
extern const OutputKind kJunitOutput;
extern const OutputKind kCertificateOutput;  // one, as PEM
extern const OutputKind kKeyLogOutput;       // of TLS, in the format of SSLKEYLOGFILE

// The one decision whether an output may replace, or append to, what is at `path`: nothing, an empty file, a file of
// its own kind, a pipe or a device. Errors: FileUnwritable, also if that file cannot be read.
Result<void> checkReplaceable(const std::string& path, const OutputKind& kind);

}  // namespace brokerscope

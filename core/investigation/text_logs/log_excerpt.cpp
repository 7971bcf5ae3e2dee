#include "core/investigation/text_logs/log_excerpt.h"

#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/capture/log_lines/log_lines.h"
#include "core/investigation/text_logs/log_parser.h"

namespace brokerscope {

Result<LogExcerpt> readLogExcerpt(const ByteSource& source, const LogPlace& wanted, const CancelToken& cancel) {
    constexpr std::uint64_t kNeighbours = 20;
    constexpr std::size_t kMaxShownBytes = 4000;
    const std::uint64_t number = wanted.number;
    bool isUnchanged = false;
    LogExcerpt excerpt{{}, number, {}};
    const auto addValues = [&excerpt](const LogMatch& match, std::string_view) {
        for (const LogCapture& capture : match.captures) {
            excerpt.values.push_back({displayUtf8(asBytes(capture.before)), displayUtf8(asBytes(capture.text))});
        }
    };
    const auto addLine = [&](std::string_view line, std::uint64_t at) {
        if (at + kNeighbours >= number) {
            excerpt.lines.push_back({at, displayUtf8(asBytes(leadingCharacters(line, kMaxShownBytes)))});
        }
        if (at == number) {
            isUnchanged = std::hash<std::string_view>()(line) == wanted.hash;
            const UnwrappedLine parts = unwrapLogLine(line, findLogAnchor);
            findStatements(parts, addValues);
            for (const LogMatch& error : matchLogErrors(parts.message)) {
                addValues(error, {});
            }
        }
        return at < number + kNeighbours;
    };
    return readLogLines(source, {addLine, [&cancel](std::uint64_t) { return !cancel.isCancelled(); }})
        .and_then([&](const LogLineCounts&) -> Result<LogExcerpt> {
            if (!isUnchanged) {
                return failure(MessageId::FileUnreadable, {wanted.toString(), "the file has changed; open it again"});
            }
            return std::move(excerpt);
        });
}

}  // namespace brokerscope

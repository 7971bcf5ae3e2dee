#include "core/workbench/sources/narrowed_source.h"

#include "core/base/strings/counted.h"
#include "core/workbench/sources/latest_topic_source.h"
#include "core/workbench/sources/until_topic_source.h"

#include <fmt/format.h>

namespace brokerscope {

std::unique_ptr<TopicSource> narrowedSource(std::unique_ptr<TopicSource> source, ReadingEnd until, bool isLatest,
                                            const Limits& limits) {
    if (until.isSet()) {
        source = std::make_unique<UntilTopicSource>(std::move(source), until, limits);
    }
    if (isLatest) {
        source = std::make_unique<LatestTopicSource>(std::move(source), limits);
    }
    return source;
}

std::string omittedRecordsText(const LatestCounts& counts) {
    std::string text;
    const auto add = [&text](std::uint64_t count, std::string_view noun, std::string_view rest) {
        if (count > 0) {
            text += fmt::format("{}{}{}", text.empty() ? "" : ", ", counted(count, noun), rest);
        }
    };
    add(counts.superseded, "superseded record", "");
    add(counts.tombstones, "tombstone", "");
    add(counts.withoutKey, "record", " without a key");
    add(counts.aborted, "aborted record", "");
    add(counts.pending, "record", " whose transaction marker was not read");
    return text;
}

}  // namespace brokerscope

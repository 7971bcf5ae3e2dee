#pragma once

#include "core/exchange/recording/recording_reader.h"

namespace brokerscope {

// The place of each exchange in a recording. Errors: as RecordingReader::open.
inline Result<std::vector<RecordingEntry>> listRecording(std::shared_ptr<const ByteSource> source) {
    auto reader = RecordingReader::open(SchemaRegistry::embedded(), std::move(source));
    if (!reader) {
        return std::unexpected(reader.error());
    }
    std::vector<RecordingEntry> entries;
    while (reader->next()) {
        entries.push_back(reader->entry());
    }
    return entries;
}

}  // namespace brokerscope

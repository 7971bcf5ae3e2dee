#include "core/investigation/topic_files/file_metadata.h"

#include "core/investigation/topic_files/state_segments.h"
#include "core/investigation/topic_files/topic_segment_reader.h"
#include "core/storage/files/topic_of_file.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::unique_ptr<MetadataImageReplay> foldMetadata(const TopicRecordReader& reader, const FileTopic& files,
                                                  const Limits& limits, const CancelToken& cancel) {
    using Step = TopicSegmentReader::Step;
    TopicStateFold fold(
        [&](std::int32_t partition) { return std::make_unique<MetadataImageReplay>(reader, partition, limits); }, {},
        limits);
    TopicSegmentReader segments(segmentsOfState(files, {}, limits), limits);
    for (Step step{}; !cancel.isCancelled() && (step = segments.next()) != Step::End;) {
        if (step == Step::Part && segments.part().skipped == 0) {
            fold.take(entryOf(segments.segment(), segments.part().entry));
        }
    }
    fold.finish();
    std::unique_ptr<TopicState> state = fold.takeState(0);
    return std::unique_ptr<MetadataImageReplay>(static_cast<MetadataImageReplay*>(state.release()));
}

}  // namespace

std::unique_ptr<MetadataImageReplay> metadataOfFiles(const TopicRecordReader& reader,
                                                     const std::vector<std::string>& paths, const Limits& limits,
                                                     const CancelToken& cancel) {
    for (const std::string& path : paths) {
        const auto listing = listFileTopics(path, cancel, limits);
        if (!listing) {
            continue;
        }
        const auto found = std::ranges::find(*listing, kMetadataTopic, &FileTopic::topic);
        if (found != listing->end()) {
            return foldMetadata(reader, *found, limits, cancel);
        }
    }
    return nullptr;
}

}  // namespace brokerscope

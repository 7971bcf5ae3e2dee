#include "core/investigation/topic_files/topic_file_reader.h"

#include "core/base/files/input_path.h"
#include "core/base/files/text_decoder.h"
#include "core/base/hex.h"
#include "core/base/saturated.h"
#include "core/base/strings/text_scan.h"
#include "core/capture/capture_paths.h"
#include "core/investigation/topic_files/topic_segment_reader.h"
#include "core/records/batch_header.h"
#include "core/storage/files/log_file.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// From its name or its first batch. Nothing: it is no log segment.
std::optional<std::int64_t> baseOffsetOf(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    const LogFileName name = readLogFileName(std::filesystem::path(path).filename().string());
    if (isInputFolder(path, limits, cancel) || name.kind == LogFileKind::MetadataSnapshot || cancel.isCancelled() ||
        !isSegmentFile(path, limits).value_or(false)) {
        return std::nullopt;
    }
    if (name.offset) {
        return name.offset;
    }
    const auto head =
        openInput(path, limits).and_then([](const auto& file) { return file->bytes(0, sizeof(std::int64_t)); });
    return head && head->size() == sizeof(std::int64_t) ? std::optional(readInteger(FieldType::Int64, head->data()))
                                                        : std::nullopt;
}

// Why a file is neither a segment nor a capture.
Result<void> refuseUnknownFile(const std::string& path, const Limits& limits) {
    return openInput(path, limits)
        .and_then([&](const auto& file) {
            return recognizeFile(std::filesystem::path(path).filename().string(), *file, limits);
        })
        .and_then([&path](const RecognizedFile& file) -> Result<void> {
            if (file.first.empty()) {
                return failure(MessageId::FileUnreadable, {path, "the file is empty"});
            }
            TextDecoder decoder;
            const std::string_view text = decoder.decode(asText(file.first), false);
            if (const auto& error = decoder.error(); error && file.kind == LogFileKind::Unknown) {
                return failure(MessageId::FileUnreadable, {path, error->text()});
            }
            if (!text.empty() && isPlainText(asBytes(text))) {
                return failure(
                    MessageId::FileUnreadable,
                    {path, "this is text without usable lines, and not a log segment, capture or recording"});
            }
            return failure(
                MessageId::FileUnreadable,
                {path, file.remark && file.kind == LogFileKind::Unknown
                           ? file.remark->text()
                           : "not a log segment, capture or recording: it starts with " + toHex(file.first)});
        });
}

std::uint64_t inputSize(const std::string& path, const Limits& limits) {
    return openInput(path, limits).and_then([](const auto& file) { return file->size(); }).value_or(0);
}

Diagnostic fileNote(std::string text) {
    return {Severity::Note, MessageId::Other, {std::move(text)}, {}, {}};
}

}  // namespace

std::vector<std::string> inOrderOfOffsets(std::vector<std::string> paths, const Limits& limits,
                                          const CancelToken& cancel) {
    std::vector<std::size_t> places;
    std::vector<std::pair<std::int64_t, std::string>> segments;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (const auto offset = baseOffsetOf(paths[i], limits, cancel)) {
            places.push_back(i);
            segments.emplace_back(*offset, paths[i]);
        }
    }
    std::ranges::stable_sort(segments, {}, &std::pair<std::int64_t, std::string>::first);
    for (std::size_t i = 0; i < places.size(); ++i) {
        paths[places[i]] = std::move(segments[i].second);
    }
    return paths;
}

TopicFileReader::TopicFileReader(const SchemaRegistry& registry, std::string topic, CaptureFilesOptions options,
                                 TopicFileSinks sinks)
    : m_registry(registry), m_topic(std::move(topic)), m_options(std::move(options)), m_sinks(std::move(sinks)) {}

void TopicFileReader::addStream(std::vector<std::string> captures) {
    for (const std::string& path : captures) {
        m_size += inputSize(path, limits());
    }
    m_sources.push_back({{}, std::move(captures)});
}

void TopicFileReader::addSegments(std::vector<TopicSegment> segments) {
    for (const TopicSegment& segment : segments) {
        m_size += segment.size;
    }
    m_sources.push_back({std::move(segments), {}});
}

void TopicFileReader::read(const std::vector<std::string>& paths) {
    for (const std::string& path : paths) {
        if (const auto added = addPath(path); !added && !isOver()) {
            m_sinks.problems.unreadable({path}, added.error());
        }
    }
    for (Source& source : m_sources) {
        if (!isOver()) {
            source.captures.empty() ? readSegments(std::move(source.segments)) : readExchanges(source.captures);
        }
    }
    m_sources.clear();
}

Result<void> TopicFileReader::addPath(const std::string& path) {
    const auto info = inspectInput(path, limits(), m_options.cancel);
    if (!info) {
        return std::unexpected(info.error());
    }
    if (!info->isFolder && exchangeFormatOf(path, limits()) != ExchangeFormat::None) {
        addCapture(path);
        return {};
    }
    Result<void> added = info->isFolder || isSegmentFile(path, limits()).value_or(false)
                             ? addTopicAt(path)
                             : refuseUnknownFile(path, limits());
    if (const auto captures = added ? std::vector<std::string>() : capturesInArchive(path, limits());
        !captures.empty()) {
        std::ranges::for_each(captures, [this](const std::string& capture) { addCapture(capture); });
        return {};
    }
    if (const auto& damage = info->damage) {
        m_sinks.problems.diagnostic({}, {Severity::Error, damage->id, damage->arguments, {}, {}});
    }
    return added;
}

Result<void> TopicFileReader::addTopicAt(const std::string& path) {
    const auto listing = listFileTopics(path, m_options.cancel, limits());
    if (!listing) {
        return std::unexpected(listing.error());
    }
    bool isAssumed = false;
    const FileTopic* topic = topicOfListing(*listing, m_topic, isAssumed);
    if (topic == nullptr) {
        return failure(MessageId::FileUnreadable,
                       {path, fmt::format("the folder contains no segments and no partitions of {}", m_topic)});
    }
    if (isAssumed) {
        m_sinks.problems.diagnostic(
            {path}, fileNote(fmt::format("not a partition folder of {}: reading it as partition {}", m_topic,
                                         topic->segments.empty() ? 0 : topic->segments.front().partition)));
    }
    addSegments(m_sinks.choose ? m_sinks.choose(*topic) : topic->segments);
    return {};
}

void TopicFileReader::addCapture(const std::string& path) {
    m_size += inputSize(path, limits());
    const bool isRecorded = exchangeFormatOf(path, limits()) == ExchangeFormat::Recording;
    const auto rotation = std::ranges::find_if(m_sources, [&](const Source& source) {
        return !isRecorded && !source.captures.empty() && rotationKey(source.captures.front()) == rotationKey(path);
    });
    (rotation != m_sources.end() ? *rotation : m_sources.emplace_back()).captures.push_back(path);
}

void TopicFileReader::readSegments(std::vector<TopicSegment> segments) {
    using Step = TopicSegmentReader::Step;
    TopicSegmentReader reader(std::move(segments), limits());
    std::int64_t nextOffset = 0;
    for (Step step{}; !isOver() && (step = reader.next()) != Step::End;) {
        if (step == Step::Part) {
            if (!m_skipped.contains(reader.segment().partition)) {
                takePart(reader, nextOffset);
            } else {
                reader.skipRestOfFile();
            }
            continue;
        }
        if (const auto& failed = reader.failure()) {
            m_sinks.problems.unreadable({*reader.path(), reader.segment().partition, nextOffset}, *failed);
        } else {
            m_position = reader.segment().size;
        }
        m_done += std::exchange(m_position, 0);
        nextOffset = 0;
        m_sinks.end();
    }
    if (m_isEnough) {
        m_sinks.end();
    }
}

void TopicFileReader::takePart(const TopicSegmentReader& reader, std::int64_t& nextOffset) {
    const SegmentPart& part = reader.part();
    const BatchEntry& entry = part.entry;
    m_position = entry.position + std::max<std::uint64_t>(part.skipped, entry.bytes.size());
    const bool isDamaged = part.remark && part.remark->severity == Severity::Error;
    // A log that was copied while it was written ends in an incomplete batch.
    if (part.remark && (isDamaged || part.remark->id == MessageId::BatchIncomplete)) {
        m_sinks.problems.diagnostic(
            {*reader.path(), reader.segment().partition, part.skipped > 0 ? nextOffset : entry.offset}, *part.remark);
    }
    if (part.skipped == 0) {
        nextOffset = saturatedSum(
            entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes).lastOffset() : entry.offset, 1);
        m_isEnough = !m_sinks.entry(reader.segment(), entry, isDamaged);
    }
}

void TopicFileReader::readExchanges(const std::vector<std::string>& paths) {
    auto opened = CaptureFiles::open(m_registry, paths, m_options);
    if (!opened) {
        m_sinks.problems.unreadable({paths.front()}, opened.error());
        return;
    }
    m_captureFiles = std::move(*opened);
    CaptureFiles& files = *m_captureFiles;
    bool isFirst = true;
    files.readAll([&](CaptureOutput output) {
        m_position = files.statistics().bytes;
        for (const CaptureDiagnostic& diagnostic : output.diagnostics) {
            m_sinks.problems.capture(files.path(), diagnostic);
        }
        m_isEnough = !m_sinks.exchanges(std::move(output), std::exchange(isFirst, false));
        return !m_isEnough;
    });
    for (const std::string& note : files.notes()) {
        m_sinks.problems.diagnostic({}, fileNote(note));
    }
    const auto failed = files.failure();
    if (failed && files.isRefused()) {
        m_sinks.problems.unreadable({files.path()}, *failed);
    } else if (failed) {
        m_sinks.problems.diagnostic({}, {Severity::Error, failed->id, failed->arguments, {}, {}});
    } else if (!isOver()) {
        m_position = files.size();
    }
    m_done += std::exchange(m_position, 0);
    m_sinks.end();
    m_captureFiles.reset();
}

}  // namespace brokerscope

#include "app/cli/topics/topic_files.h"

#include "app/cli/captures/captured_output.h"
#include "core/base/file_byte_source.h"
#include "core/log_files/log_file.h"
#include "core/text/diagnostic_json.h"
#include "core/workbench/files/topic_segment_reader.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <ostream>

namespace brokerscope {
namespace {

// Nothing: no segment of a log.
std::optional<std::int64_t> baseOffsetOf(const std::string& path) {
    std::error_code code;
    const auto isSegment = std::filesystem::is_regular_file(path, code) ? isSegmentFile(path) : Result<bool>(false);
    const LogFileName name = readLogFileName(std::filesystem::path(path).filename().string());
    if (!isSegment || !*isSegment || name.kind == LogFileKind::MetadataSnapshot) {
        return std::nullopt;
    }
    if (name.offset) {
        return name.offset;
    }
    const auto file = FileByteSource::open(path);
    const auto head = file ? (*file)->bytes(0, sizeof(std::int64_t)) : Result<ByteBuffer>(ByteBuffer());
    return head && head->size() == sizeof(std::int64_t) ? std::optional(readInteger(FieldType::Int64, head->data()))
                                                        : std::nullopt;
}

}  // namespace

std::vector<std::string> inOrderOfOffsets(std::vector<std::string> paths) {
    std::vector<std::size_t> places;
    std::vector<std::pair<std::int64_t, std::string>> segments;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (const auto offset = baseOffsetOf(paths[i])) {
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

void TopicFiles::worsen(int status) {
    m_status = std::max(m_status, status);
}

void TopicFiles::read(const std::string& path) {
    if (m_isEnough) {
        return;
    }
    std::error_code code;
    const bool isFolder = std::filesystem::is_directory(path, code);
    const Result<bool> isSegment = isFolder ? Result<bool>(true) : isSegmentFile(path, m_context.limits);
    if (!isSegment) {
        fail(isSegment.error());
        return;
    }
    *isSegment ? readSegments(path) : readExchanges(path);
}

void TopicFiles::readSegments(const std::string& path) {
    const auto listing = listFileTopics(path);
    bool isTaken = false;
    const FileTopic* topic = listing ? topicOfListing(*listing, m_topic, isTaken) : nullptr;
    if (topic == nullptr) {
        fail(listing ? Error{MessageId::FileUnreadable,
                             {path, fmt::format("the folder contains no segments and no partitions of {}", m_topic)},
                             std::nullopt,
                             {}}
                     : listing.error());
        return;
    }
    FileTopic taken = *topic;
    if (isTaken) {
        m_context.remark(fmt::format("bscope: {}: not a partition folder of {}: reading it as partition {}", path,
                                     m_topic, taken.segments.empty() ? 0 : taken.segments.front().partition));
    }
    readAll(m_sinks.choose ? m_sinks.choose(taken) : std::move(taken.segments));
}

void TopicFiles::readAll(std::vector<TopicSegment> segments) {
    using Step = TopicSegmentReader::Step;
    TopicSegmentReader reader(std::move(segments), m_context.limits);
    for (Step step{}; !m_isEnough && (step = reader.next()) != Step::End;) {
        if (step == Step::FileEnd) {
            if (reader.failure()) {
                fail(*reader.failure());
            }
            m_sinks.end();
            continue;
        }
        const SegmentPart& part = reader.part();
        const bool isDamaged = part.remark && part.remark->severity == Severity::Error;
        if (isDamaged) {
            tellPart(*reader.path(), *part.remark);
        } else if (part.remark && part.remark->id == MessageId::BatchIncomplete) {
            // No fault: a log that was copied while it was written ends so.
            m_context.remark(fmt::format("bscope: {}: {}", *reader.path(), diagnosticLine(*part.remark)));
        }
        if (part.skipped == 0) {
            m_isEnough = !m_sinks.entry(reader.segment(), part.entry, isDamaged);
        }
    }
    if (m_isEnough) {
        m_sinks.end();
    }
}

void TopicFiles::tellPart(const std::string& path, const Diagnostic& remark) {
    m_context.streams.err << "bscope: " << path << ": " << diagnosticLine(remark) << '\n';
    worsen(kDataError);
}

void TopicFiles::readExchanges(const std::string& path) {
    auto file = FileByteSource::open(path);
    if (!file) {
        fail(file.error());
        return;
    }
    CaptureOptions options;
    options.messageLimits = m_context.limits;
    options.schemas = m_context.choice();
    auto keys = KeyLog::forCapture(path, m_context.connection.keyLog);
    if (!keys) {
        fail(keys.error());
        return;
    }
    options.keyLog = std::move(*keys);
    const auto source = openExchangeSource(m_context.registry(), std::move(*file), options);
    if (!source) {
        fail(source.error());
        return;
    }
    bool isFirst = true;
    const auto give = [&] {
        CaptureOutput output = (*source)->take();
        for (const CaptureDiagnostic& remark : output.diagnostics) {
            if (isLoss(remark)) {
                worsen(m_context.fail(kDataError, path + ": " + captureRemarkLine(remark)));
            } else if (remark.diagnostic.severity == Severity::Warning) {
                m_context.remark("bscope: " + path + ": " + captureRemarkLine(remark));
            }
        }
        m_isEnough = !m_sinks.exchanges(std::move(output), std::exchange(isFirst, false));
    };
    while (!m_isEnough && !(*source)->error() && (*source)->readMore()) {
        give();
    }
    if (m_isEnough) {
        m_sinks.end();
        return;
    }
    (*source)->finish();
    give();
    if (const auto error = (*source)->error()) {
        const bool isForeign = error->id == MessageId::CaptureNotKnown;
        worsen(m_context.fail(isForeign ? kUsageError : kDataError, path + ": " + errorLine(*error)));
    } else if ((*source)->statistics().bytes == 0) {
        fail({MessageId::FileUnreadable, {path, "the file is empty or its header is truncated"}, std::nullopt, {}});
    }
    m_sinks.end();
}

}  // namespace brokerscope

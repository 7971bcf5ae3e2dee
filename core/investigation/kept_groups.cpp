#include "core/investigation/kept_groups.h"

#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/exchange/shared_frames.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/groups/lag/lag_status.h"
#include "core/investigation/client_sources.h"
#include "core/investigation/frame_numbers.h"
#include "core/investigation/segment_transactions.h"
#include "core/investigation/source_files.h"
#include "core/investigation/topic_files/capture_tally.h"
#include "core/investigation/topic_files/file_metadata.h"
#include "core/investigation/topic_files/log_start.h"
#include "core/investigation/topic_files/segment_gaps.h"
#include "core/records/batch_header.h"
#include "core/records/record_trees.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/files/segment_scan.h"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>

namespace brokerscope {
namespace {

// Of one file: more than of a run, since a file does not go on for days.
constexpr ExchangeStoreLimits kKeptExchanges{1'000'000, std::uint64_t{1} << 30};
constexpr std::size_t kEventsOfAPiece = 10'000;
constexpr std::size_t kMaxHeldEvents = 1'000'000;
constexpr std::size_t kMaxHeldEventsOfOneCapture = 100'000;
constexpr std::uint64_t kBytesOfAPiece = 4 * 1024 * 1024;

bool isWithin(const BatchEntry& entry, std::int64_t offset) {
    const std::int64_t last =
        entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes).lastOffset() : entry.offset;
    return offset >= entry.offset && offset <= last;
}

std::shared_ptr<const ValueTree> treeOfBatch(ByteView bytes, const Limits& limits) {
    const auto shared = std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end());
    return openRecordSet(shared, {BufferId::Main, 0, shared->size()}, limits);
}

// When its first record was written.
std::int64_t timeOf(const BatchEntry& entry) {
    return entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes).baseTimestamp : -1;
}

// As in a live watch, the first session timeouts that a group is seen to have are assumed for its earlier records.
void backdateSessions(std::vector<GroupEvent>& events) {
    std::map<std::string_view, std::int64_t> firstRecordsMs;
    std::map<std::string_view, GroupEvent*> firstSessions;
    for (GroupEvent& event : events) {
        if (event.evidence.source == EventSource::Offsets) {
            std::int64_t& firstMs = firstRecordsMs.try_emplace(event.group, event.timeMs).first->second;
            firstMs = std::min(firstMs, event.timeMs);
        } else if (std::holds_alternative<GroupSessions>(event.said)) {
            firstSessions.try_emplace(event.group, &event);
        }
    }
    for (const auto& [group, sessions] : firstSessions) {
        if (const auto first = firstRecordsMs.find(group); first != firstRecordsMs.end()) {
            sessions->timeMs = sessions->earliestMs = std::min(sessions->timeMs, first->second);
        }
    }
}

}  // namespace

// One call of read().
class KeptGroups::Reading {
public:
    Reading(KeptGroups& kept, const SourceFiles& files, const Take& take, const CancelToken& cancel)
        : m_kept(kept)
        , m_inputs(files)
        , m_logs(kept.m_options.logs)
        , m_take(take)
        , m_cancel(cancel)
        , m_gaps(kept.m_limits)
        , m_files(kept.m_registry, std::string(kOffsetsTopic), fileOptions(), sinks()) {}

    void run(std::vector<GroupEvent> live) {
        const bool hasReadings = !live.empty() || !m_inputs.recordings.empty();
        m_events = std::move(live);
        m_isCombined = !m_events.empty() || !m_inputs.logs.empty() || m_inputs.captures.size() > 1;
        for (const std::string& note : m_inputs.notes) {
            noteDiagnostic({}, {Severity::Note, MessageId::Other, {note}, {}, {}});
        }
        auto recording = m_inputs.recordings.begin();
        if (m_inputs.firstSaved != nullptr) {
            m_files.addStream({*recording++});
        }
        if (!m_inputs.captures.empty()) {
            m_files.addStream(m_inputs.captures);
        }
        for (; recording != m_inputs.recordings.end(); ++recording) {
            m_files.addStream({*recording});
        }
        if (!m_inputs.protocolLogs.empty()) {
            m_files.addStream(m_inputs.protocolLogs);
        }
        std::vector<std::string> others = inOrderOfOffsets(m_inputs.offsets, m_kept.m_limits, m_cancel);
        others.insert(others.end(), m_inputs.unknown.begin(), m_inputs.unknown.end());
        m_files.read(others);
        if (m_ofSegments != nullptr && wantsOffsets() && !hasReadings && !m_cancel.isCancelled()) {
            addPendingCommits();
        }
        give(true);
    }

private:
    bool wantsOffsets() const { return m_kept.m_options.keepsExchanges || m_kept.m_options.observer; }

    void addPendingCommits() {
        for (TimedOffsets& reading : m_transactions.readings(*m_ofSegments, m_kept.m_options.groups)) {
            // A pending commit is no event, so nothing else may have listed the group.
            const RecordPlace record = reading.offsets.partitions.front().pendingCommit->record;
            const GroupState& group = *m_ofSegments->replay(record.partition)->find(reading.offsets.group);
            if (group.isEmpty()) {
                m_events.push_back({.group = group.id,
                                    .evidence = {.source = EventSource::Offsets, .record = record},
                                    .timeMs = reading.timeMs,
                                    .earliestMs = reading.timeMs,
                                    .said = Unchanged()});
            }
            m_offsets.push_back(std::move(reading));
        }
    }

    CaptureFilesOptions fileOptions() const {
        CaptureFilesOptions options = m_kept.m_options.files;
        options.capture.messageLimits = m_kept.m_limits;
        options.cancel = m_cancel;
        options.mayGrow = m_inputs.mayGrow;
        options.logZone = m_kept.m_options.logs.zone;
        options.logZoneName = m_kept.m_options.logs.zoneName;
        options.logNowMs = m_kept.m_options.logs.nowMs;
        return options;
    }

    TopicFileSinks sinks() {
        return {
            [this](const TopicSegment& segment, const BatchEntry& entry, bool) { return takeEntry(segment, entry); },
            [this](CaptureOutput output, bool isFirst) { return takeExchanges(std::move(output), isFirst); },
            [this] { endFile(); },
            [this](const FileTopic& topic) {
                const std::lock_guard lock(m_kept.m_mutex);
                m_kept.m_segments.insert(m_kept.m_segments.end(), topic.segments.begin(), topic.segments.end());
                return topic.segments;
            },
            {[this](const FilePlace& place, const Error& error) { noteUnreadable(place, error); },
             [this](const FilePlace& place, const Diagnostic& diagnostic) { noteDiagnostic(place, diagnostic); },
             [this](const std::string& path, const CaptureDiagnostic& diagnostic) {
                 noteDamage(diagnostic.diagnostic);
                 m_kept.m_options.problems.capture(path, diagnostic);
             }}};
    }

    void noteUnreadable(const FilePlace& place, const Error& error) {
        if (place.partition >= 0) {
            m_piece.faults.note(place.partition, place.offset, error);
        }
        m_piece.progress.failure = m_piece.progress.failure.value_or(error);
        m_kept.m_options.problems.unreadable(place, error);
    }

    void noteDiagnostic(const FilePlace& place, const Diagnostic& diagnostic) {
        if (place.partition >= 0) {
            m_piece.faults.note(place.partition, place.offset, {diagnostic});
        } else if (diagnostic.severity == Severity::Error && !m_piece.progress.failure) {
            m_piece.progress.failure = Error{diagnostic.id, diagnostic.arguments, std::nullopt, {}};
        }
        m_kept.m_options.problems.diagnostic(place, diagnostic);
    }

    void noteDamage(const Diagnostic& diagnostic) {
        if (m_piece.damage.empty() && diagnostic.severity != Severity::Note) {
            m_piece.damage = diagnostic.text();
        }
    }

    // Such bytes of a client become no exchange. They get the time of the latest one.
    void countInvalidSize(const CaptureDiagnostic& found) {
        if (found.isFromServer || !messageCode(found.diagnostic.id).starts_with("FRAME_SIZE")) {
            return;
        }
        const std::string detail = fmt::format("frame {}, from {}: {}", m_earlier.frame + found.packet,
                                               found.client.toString(), found.diagnostic.text());
        m_loggedProblems.push_back({.finding = "MALFORMED_FRAME/stream",
                                    .latest = {.timeMs = m_exchangeMs, .evidence = {}, .detail = detail}});
    }

    std::unique_ptr<GroupSources> newSources() {
        GroupSourcesOptions options;
        options.groups = m_kept.m_options.groups;
        options.feed = m_kept.m_feeds++;
        options.choice = m_kept.m_options.files.capture.schemas;
        options.limits = m_kept.m_limits;
        ++m_feeds;
        return std::make_unique<GroupSources>(m_kept.m_registry, options);
    }

    // Records name most topics by their ids alone.
    void learnTopics() {
        const TopicRecordReader reader(m_kept.m_registry, m_kept.m_options.files.capture.schemas);
        if (const auto metadata = metadataOfFiles(reader, m_inputs.offsets, m_kept.m_limits, m_cancel)) {
            for (const auto& [id, topic] : metadata->image().topics) {
                m_ofSegments->learnTopic(id, topic.name);
            }
        }
    }

    bool takeEntry(const TopicSegment& segment, const BatchEntry& entry) {
        if (m_ofSegments == nullptr) {
            m_ofSegments = newSources();
            learnTopics();
        }
        if (const auto missing = m_gaps.take(segment, entry)) {
            const std::string why = missingText(*missing);
            noteDiagnostic({fmt::format("{}-{}", kOffsetsTopic, segment.partition), segment.partition, missing->first},
                           {Severity::Error, MessageId::Other, {why}, {}, {}});
            m_ofSegments->recordsMissing(segment.partition, timeOf(entry), why, m_events);
        }
        if (isAtLogStart(entryOf(segment, entry))) {
            m_ofSegments->recordsFromStart(segment.partition);
        }
        m_ofSegments->records(segment.partition, entry.bytes, m_events);
        m_transactions.take(*m_ofSegments->replay(segment.partition), entry);
        ++m_piece.records;
        if (m_events.size() >= m_givenEvents + kEventsOfAPiece ||
            m_logBytes + m_files.bytesRead() >= m_givenBytes + kBytesOfAPiece) {
            give(false);
        }
        return true;
    }

    bool takeExchanges(CaptureOutput output, bool isFirst) {
        const CaptureFiles& files = *m_files.captureFiles();
        if (const std::string rotation = rotationKey(files.path()); isFirst || rotation != m_rotation) {
            finishOffsets();
            m_rotation = rotation;
            m_exchangeFeed = m_kept.m_feeds;
            m_ofExchanges = newSources();
            m_recordedOffsets.emplace(m_kept.m_registry, m_kept.m_limits);
        }
        m_tally.add(output, files);
        for (CapturedExchange& captured : output.exchanges) {
            takeExchange(std::move(captured.exchange), m_earlier.frame + captured.packet());
        }
        for (const CaptureDiagnostic& diagnostic : output.diagnostics) {
            countInvalidSize(diagnostic);
        }
        m_piece.exchanges += output.exchanges.size();
        give(false);
        return true;
    }

    void takeExchange(Exchange exchange, std::uint64_t frame) {
        const KeptGroupsOptions& options = m_kept.m_options;
        const std::uint64_t connection = m_earlier.connection + static_cast<std::uint64_t>(exchange.connection);
        exchange.connection = static_cast<ConnectionId>(connection);
        m_highest = {std::max(m_highest.frame, frame), std::max(m_highest.connection, connection)};
        m_exchangeMs = std::max(m_exchangeMs, exchange.times.wallMs);
        if (wantsOffsets()) {
            m_recordedOffsets->take(exchange, m_offsets);
        }
        if (options.frames != nullptr) {
            exchange.id = options.frames->append(frame);
        } else if (options.keepsExchanges) {
            exchange.id = ExchangeId{m_kept.m_exchanges->status().appended + 1};
        } else if (options.observer) {
            exchange.id = exchangeInOrder(++m_serial, frame);
        } else {
            exchange.id = exchangeInPacket(frame, m_exchangesInPacket[frame]++);
        }
        if (m_clientSources.accepts(exchange)) {
            m_ofExchanges->exchange(exchange, m_events);
            if (options.observer) {
                options.observer(exchange, m_exchangeFeed);
            }
        } else if (!std::exchange(m_hasRepeatedClient, true)) {
            const std::string note = "a client id is in several kinds of source, and is analysed from one at a time";
            noteDiagnostic({}, {Severity::Note, MessageId::Other, {note}, {}, {}});
        }
        if (options.keepsExchanges) {
            shareRecordFrames(exchange);
            m_kept.m_exchanges->append(std::move(exchange));
        }
    }

    void endFile() {
        if (const CaptureFiles* files = m_files.captureFiles()) {
            m_tally.endStream(*files, m_cancel.isCancelled());
            m_earlier = m_highest;
            finishOffsets();
        }
    }

    void finishOffsets() {
        if (m_recordedOffsets) {
            m_recordedOffsets->finish(m_offsets);
            m_recordedOffsets.reset();
        }
    }

    void readLogs() {
        for (const std::string& path : m_inputs.logs) {
            const auto progress = [this, before = m_logBytes](std::uint64_t read) {
                m_logBytes = before + read;
                if (m_logBytes >= m_givenBytes + kBytesOfAPiece) {
                    pass({});
                }
                return !m_cancel.isCancelled();
            };
            const auto read = openInput(path, m_kept.m_limits).and_then([&](const auto& file) {
                return m_logs.read(path, *file, progress);
            });
            if (read && std::ranges::count(m_inputs.protocolLogs, path) > 0) {
                m_logs.noteRequests();
            }
            if (const auto damage =
                    read ? inspectInput(path, m_kept.m_limits).value_or(InputInfo()).damage : read.error()) {
                noteDiagnostic({}, {Severity::Error, damage->id, damage->arguments, {}, {}});
            }
            if (m_cancel.isCancelled()) {
                return;
            }
        }
    }

    // Each source begins at its own beginning, and a request is seen only with its response: such events wait to be put
    // in order together.
    void give(bool isLast) {
        const bool hasSeveral = m_files.sourceCount() > 1 || m_feeds > 1 || m_isCombined;
        const bool needsOrder = hasSeveral || m_piece.exchanges > 0;
        const bool isFollowing = m_inputs.mayGrow && m_files.bytesRead() >= m_files.size();
        if (!isLast && !isFollowing && needsOrder &&
            m_events.size() < (hasSeveral ? kMaxHeldEvents : kMaxHeldEventsOfOneCapture)) {
            pass({});
            return;
        }
        if (needsOrder) {
            backdateSessions(m_events);
            std::ranges::sort(m_events, isBefore);
            std::ranges::stable_sort(m_offsets, {}, &TimedOffsets::timeMs);
        }
        std::vector<GroupEvent> events = std::exchange(m_events, {});
        if (!m_inputs.logs.empty() || m_piece.exchanges > 0) {
            events = passInChunks(std::move(events), isLast);
        }
        pass(std::move(events), std::exchange(m_offsets, {}));
    }

    // Merged with the events of logs. Returns the last chunk.
    std::vector<GroupEvent> passInChunks(std::vector<GroupEvent> others, bool isLast) {
        if (!m_logEvents && m_inputs.logs.empty()) {
            m_logEvents.emplace();
        } else if (!m_logEvents) {
            readLogs();
            m_logEvents = m_logs.takeEvents(others, m_kept.m_options.groups);
            std::ranges::move(m_logs.takeProblems(), std::back_inserter(m_loggedProblems));
            std::ranges::move(m_logs.takeOffsets(), std::back_inserter(m_offsets));
            m_piece.logs = m_logs.reports();
        }
        std::deque<GroupEvent>& logged = *m_logEvents;
        std::vector<GroupEvent> chunk;
        for (auto other = others.begin(); other != others.end() || (isLast && !logged.empty());) {
            const bool isLog = other == others.end() || (!logged.empty() && isBefore(logged.front(), *other));
            GroupEvent& next = isLog ? logged.front() : *other++;
            if (chunk.size() >= kEventsOfAPiece && next.timeMs > chunk.back().timeMs) {
                const auto later = std::ranges::find_if(
                    m_offsets, [&next](const TimedOffsets& reading) { return reading.timeMs >= next.timeMs; });
                std::vector<TimedOffsets> readings(std::make_move_iterator(m_offsets.begin()),
                                                   std::make_move_iterator(later));
                m_offsets.erase(m_offsets.begin(), later);
                pass(std::exchange(chunk, {}), std::move(readings));
            }
            chunk.push_back(std::move(next));
            if (isLog) {
                logged.pop_front();
            }
        }
        return chunk;
    }

    void pass(std::vector<GroupEvent> events, std::vector<TimedOffsets> offsets = {}) {
        KeptGroupsPiece piece = m_piece;
        piece.progress.read = m_logBytes + m_files.bytesRead();
        piece.progress.size = std::max(m_inputs.logBytes, m_logBytes) + m_files.size();
        piece.captures = m_tally.total();
        piece.loggedProblems = std::exchange(m_loggedProblems, {});
        piece.events = std::move(events);
        piece.offsets = std::move(offsets);
        m_givenEvents = m_events.size();
        m_givenBytes = piece.progress.read;
        m_take(std::move(piece));
    }

    // Each capture or recording counts them from 1.
    struct Numbers {
        std::uint64_t frame = 0;
        std::uint64_t connection = 0;
    };

    KeptGroups& m_kept;
    const SourceFiles& m_inputs;
    TextLogs m_logs;
    std::optional<std::deque<GroupEvent>> m_logEvents;  // that are not passed on yet
    std::vector<LoggedProblem> m_loggedProblems;        // likewise
    std::uint64_t m_logBytes = 0;
    bool m_isCombined = false;
    const Take& m_take;
    CancelToken m_cancel;
    SegmentGaps m_gaps;
    SegmentTransactions m_transactions;
    ClientSources m_clientSources;
    bool m_hasRepeatedClient = false;
    TopicFileReader m_files;
    std::unique_ptr<GroupSources> m_ofSegments;   // of all: their records follow each other
    std::unique_ptr<GroupSources> m_ofExchanges;  // of the present capture or recording
    std::uint32_t m_exchangeFeed = 0;
    std::string m_rotation;
    std::optional<RecordedOffsets> m_recordedOffsets;
    CaptureTally m_tally;
    Numbers m_earlier;  // the highest of the streams that have ended
    Numbers m_highest;
    std::uint64_t m_serial = 0;
    std::int64_t m_exchangeMs = 0;  // of the latest
    std::unordered_map<std::uint64_t, std::uint32_t> m_exchangesInPacket;
    std::uint32_t m_feeds = 0;
    KeptGroupsPiece m_piece;  // without events and offsets
    std::vector<GroupEvent> m_events;
    std::vector<TimedOffsets> m_offsets;
    std::size_t m_givenEvents = 0;  // that were held at the last give()
    std::uint64_t m_givenBytes = 0;
};

KeptGroups::KeptGroups(const SchemaRegistry& registry, const Limits& limits, KeptGroupsOptions options)
    : m_registry(registry)
    , m_limits(limits)
    , m_options(std::move(options))
    , m_exchanges(std::make_shared<ExchangeStore>(kKeptExchanges)) {}

void KeptGroups::read(const SourceFiles& files, std::optional<std::vector<GroupEvent>> live, const Take& take,
                      const CancelToken& cancel) {
    m_feeds = std::max(m_feeds, live ? 1U : 0U);  // 0 is the watch's
    Reading(*this, files, take, cancel).run(live ? std::move(*live) : std::vector<GroupEvent>());
}

std::shared_ptr<const ValueTree> KeptGroups::batchOf(const RecordPlace& place) const {
    auto found = batchOfSegments(place);
    return found != nullptr ? found : batchOfExchanges(place);
}

std::vector<TopicSegment> KeptGroups::segments() const {
    const std::lock_guard lock(m_mutex);
    return m_segments;
}

std::shared_ptr<const ValueTree> KeptGroups::batchOfSegments(const RecordPlace& place) const {
    for (const TopicSegment& segment : segments()) {
        const auto file = segment.partition == place.partition ? openInput(segment.path, m_limits)
                                                               : Result<std::shared_ptr<const ByteSource>>();
        if (!file || *file == nullptr) {
            continue;
        }
        SegmentScan scan(**file, m_limits);
        for (SegmentPart part; scan.next(part);) {
            if (part.skipped == 0 && isWithin(part.entry, place.offset)) {
                return treeOfBatch(part.entry.bytes, m_limits);
            }
        }
    }
    return nullptr;
}

std::shared_ptr<const ValueTree> KeptGroups::batchOfExchanges(const RecordPlace& place) const {
    std::shared_ptr<const ValueTree> found;
    const TopicNames none;
    for (const auto& exchange : m_exchanges->since(ExchangeId::None)) {
        visitFetchedRecords(
            m_registry, *exchange, none, kOffsetsTopic,
            [&](std::int32_t partition, ByteView set) {
                BatchIterator entries(set);
                for (BatchEntry entry; partition == place.partition && found == nullptr && entries.next(entry);) {
                    const bool isWhole = entry.kind == EntryKind::Batch || entry.kind == EntryKind::Message;
                    if (isWhole && isWithin(entry, place.offset)) {
                        found = treeOfBatch(entry.bytes, m_limits);
                    }
                }
            },
            {}, m_limits);
        if (found != nullptr) {
            break;
        }
    }
    return found;
}

}  // namespace brokerscope

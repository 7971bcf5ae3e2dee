#include "core/workbench/topics/metadata_log_reading.h"

#include "core/exchange/brokers/node_values.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/schema/overlays.h"

#include <algorithm>
#include <climits>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int32_t kFirstEpoch = 1;  // of a quorum
constexpr int kMaxLeaderRetries = 40;
// A leader that hangs is left after so long, at first; a slow one then gets the whole timeout.
constexpr std::chrono::milliseconds kQuickTimeout{5000};
constexpr int kQuickRetries = 8;
constexpr int kMostEmptyAnswers = 20;
constexpr int kMostUnknownEnds = 20;
constexpr std::chrono::milliseconds kPauseForEnd{250};
constexpr int kWaitMs = 500;
constexpr int kFetchBytes = 4 * 1024 * 1024;

std::unexpected<Error> otherError(std::string sentence) {
    return failure(MessageId::Other, {std::move(sentence)});
}

// The one partition that answers about the quorum's log have.
std::optional<NodeRef> onlyPartition(const NodeRef& body, std::string_view topics) {
    for (const NodeRef& topic : elementsField(body, topics)) {
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            return partition;
        }
    }
    return std::nullopt;
}

// Every cluster has the same one.
std::string metadataTopicId(const SchemaRegistry& registry) {
    const auto& topics = registry.overlays().internalTopics();
    const auto found = std::ranges::find(topics, kMetadataTopic, &InternalTopicFacts::topic);
    return found == topics.end() ? Uuid().toString() : found->topicId;
}

bool isOtherLeader(std::int64_t errorCode) {
    return errorCode == error_code::kNotLeaderOrFollower || errorCode == error_code::kFencedLeaderEpoch ||
           errorCode == error_code::kUnknownLeaderEpoch;
}

ByteView recordsField(const NodeRef& partition, std::string_view name) {
    const auto field = partition.findField(name);
    return field && !field->isNull() && !field->isUnread() ? field->content() : ByteView();
}

}  // namespace

MetadataLogReading::MetadataLogReading(const SchemaRegistry& registry, Options options)
    : m_registry(registry), m_options(std::move(options)), m_topicId(metadataTopicId(registry)) {}

std::string_view MetadataLogReading::apiOf(Step step) {
    switch (step) {
        case Step::Quorum:
            return "DescribeQuorum";
        case Step::Snapshot:
            return "FetchSnapshot";
        default:
            return "Fetch";
    }
}

ComposedRead MetadataLogReading::request(std::int16_t apiKey, std::string body) const {
    ComposedRead request{.apiKey = apiKey, .body = std::move(body)};
    if (m_options.follow && m_hasFetched && m_retries < kQuickRetries) {
        request.timeout = kQuickTimeout;
    }
    if (apiKey == api_key::kDescribeQuorum) {
        // The voters in turn, then the bootstrap address; the one that was lost last of all.
        std::vector<Endpoint> voters = m_voters;
        const bool isEarly = m_retries < kQuickRetries && voters.size() > 1;
        std::erase_if(voters, [&](const Endpoint& voter) { return isEarly && voter == m_address; });
        const std::size_t turn = static_cast<std::size_t>(m_retries) % (voters.size() + (isEarly ? 0 : 1));
        request.target.kind = m_outage && turn < voters.size() ? TargetKind::Address : TargetKind::Any;
        request.target.address = turn < voters.size() ? voters[turn] : Endpoint();
    } else if (m_address) {
        request.target.kind = TargetKind::Address;
        request.target.address = *m_address;
    } else {
        request.target.kind = TargetKind::Broker;
        request.target.brokerId = m_leader;
    }
    return request;
}

std::string MetadataLogReading::fetchBody() const {
    return fmt::format(
        R"({{"maxWaitMs":{},"minBytes":1,"maxBytes":{},"topics":[{{"topic":"{}","topicId":"{}","partitions":[)"
        R"({{"partition":0,"currentLeaderEpoch":{},"fetchOffset":{},"lastFetchedEpoch":{},"partitionMaxBytes":{}}}]}}],)"
        R"("forgottenTopicsData":[]}})",
        kWaitMs, kFetchBytes, kMetadataTopic, m_topicId, m_leaderEpoch, m_position, m_lastEpoch, kFetchBytes);
}

std::string MetadataLogReading::snapshotBody() const {
    return fmt::format(R"({{"maxBytes":{},"topics":[{{"name":"{}","partitions":[{{"partition":0,)"
                       R"("currentLeaderEpoch":{},"snapshotId":{{"endOffset":{},"epoch":{}}},"position":{}}}]}}]}})",
                       kFetchBytes, kMetadataTopic, m_leaderEpoch, m_snapshotEnd, m_snapshotEpoch, m_snapshot.size());
}

std::optional<ComposedRead> MetadataLogReading::next() const {
    switch (m_step) {
        case Step::Quorum:
            return request(api_key::kDescribeQuorum, kDescribeQuorumJson);
        case Step::Fetch:
            return request(api_key::kFetch, fetchBody());
        case Step::Snapshot:
            return request(api_key::kFetchSnapshot, snapshotBody());
        case Step::Done:
            break;
    }
    return std::nullopt;
}

Result<std::optional<MetadataPiece>> MetadataLogReading::take(const SendResult& result) {
    m_pause = {};
    if (const auto failed = result.exchange != nullptr ? failureOf(*result.exchange) : std::nullopt) {
        return takeFailure(failed->error);
    }
    const NodeRef body = result.response != nullptr ? bodyOf(result.response) : NodeRef();
    if (!body.isValid()) {
        return otherError("the response cannot be decoded");
    }
    if (const std::int64_t code = integerField(body, "errorCode", 0); code != 0) {
        return refused(code, apiOf(m_step));
    }
    switch (m_step) {
        case Step::Quorum:
            return takeQuorum(body);
        case Step::Fetch:
            return takeFetched(result, body);
        case Step::Snapshot:
            return takeSnapshot(body);
        case Step::Done:
            break;
    }
    return Taken(std::nullopt);
}

MetadataLogReading::Taken MetadataLogReading::takeFailure(const Error& error) {
    const bool mayPass = error.id != MessageId::AnswerMalformed && error.id != MessageId::Cancelled;
    return m_hasFetched && mayPass ? findLeaderAgain(error) : std::unexpected<Error>(error);
}

MetadataLogReading::Taken MetadataLogReading::findLeaderAgain(const Error& why) {
    m_retries = std::min(m_retries, INT_MAX - 1) + 1;
    if (m_retries > kMaxLeaderRetries && !(m_options.follow && m_hasFetched)) {
        return std::unexpected<Error>(why);
    }
    m_outage = m_outage.value_or(why);
    m_pause = m_retries > 1 ? kPauseForEnd : std::chrono::milliseconds(0);
    m_snapshot.clear();
    m_step = Step::Quorum;
    return Taken(std::nullopt);
}

Result<std::optional<MetadataPiece>> MetadataLogReading::refused(std::int64_t errorCode, std::string_view what) {
    const std::string name = m_registry.errorName(static_cast<int>(errorCode));
    const ErrorCodeInfo* info = m_registry.errorCode(static_cast<int>(errorCode));
    if (isOtherLeader(errorCode) || (m_hasFetched && info != nullptr && info->retriable)) {
        return findLeaderAgain(otherError(fmt::format("{} failed: {}", what, name)).error());
    }
    if (errorCode == error_code::kClusterAuthorizationFailed) {
        return otherError(
            fmt::format("{}: reading {} requires ClusterAction on the cluster; use --file to read a copy of its folder",
                        name, kMetadataTopic));
    }
    return otherError(fmt::format("{} failed: {}", what, name));
}

void MetadataLogReading::setLeader(const NodeRef& body) {
    m_address.reset();
    m_voters.clear();
    for (const NodeRef& node : elementsField(body, "nodes")) {
        const std::vector<NodeRef> listeners = elementsField(node, "listeners");
        if (listeners.empty()) {
            continue;
        }
        m_voters.push_back(
            {textField(listeners.front(), "host").value_or(std::string()), portField(listeners.front())});
        if (integerField(node, "nodeId", -1) == m_leader) {
            m_address = m_voters.back();
        }
    }
}

Result<std::optional<MetadataPiece>> MetadataLogReading::takeQuorum(const NodeRef& body) {
    const auto partition = onlyPartition(body, "topics");
    if (!partition) {
        return otherError(fmt::format("the DescribeQuorum response omits {}", kMetadataTopic));
    }
    if (const std::int64_t code = integerField(*partition, "errorCode", 0); code != 0) {
        return refused(code, "DescribeQuorum");
    }
    m_leader = static_cast<std::int32_t>(integerField(*partition, "leaderId", -1));
    m_leaderEpoch = static_cast<std::int32_t>(integerField(*partition, "leaderEpoch", -1));
    if (m_leader < 0) {
        return takeFailure(otherError("the quorum has no leader").error());
    }
    m_end = m_end < 0 ? integerField(*partition, "highWatermark", -1) : m_end;
    if (m_end < 0) {
        return askQuorumAgain();
    }
    setLeader(body);
    m_step = Step::Fetch;
    return Taken(std::nullopt);
}

MetadataLogReading::Taken MetadataLogReading::askQuorumAgain() {
    if (m_unknownEnds++ >= kMostUnknownEnds) {
        return otherError("the quorum leader has no high watermark yet: try again");
    }
    m_pause = kPauseForEnd;
    m_step = Step::Quorum;
    return Taken(std::nullopt);
}

// The epoch is that of the record before: a leader tells where it diverges.
Result<std::optional<MetadataPiece>> MetadataLogReading::startAt(std::int64_t offset, std::int32_t epochBefore) {
    m_position = m_begin = offset;
    m_lastEpoch = epochBefore;
    return Taken(std::nullopt);
}

Result<std::optional<MetadataPiece>> MetadataLogReading::takeFetched(const SendResult& result, const NodeRef& body) {
    const auto partition = onlyPartition(body, "responses");
    if (!partition) {
        return otherError(fmt::format("the Fetch response omits {}", kMetadataTopic));
    }
    if (const std::int64_t code = integerField(*partition, "errorCode", 0); code != 0) {
        return refused(code, "Fetch");
    }
    m_hasFetched = true;
    m_retries = 0;
    m_outage.reset();
    const auto snapshot = partition->findField("snapshotId");
    const std::int64_t snapshotEnd = snapshot ? integerField(*snapshot, "endOffset", -1) : -1;
    if (snapshotEnd >= 0 && m_options.wholeLog && !std::exchange(m_hasProbed, true)) {
        return startAt(1, kFirstEpoch);
    }
    if (snapshotEnd >= 0) {
        m_position = m_begin = 0;
        m_snapshotEnd = snapshotEnd;
        m_snapshotEpoch = static_cast<std::int32_t>(integerField(*snapshot, "epoch", -1));
        m_snapshot.clear();
        m_step = Step::Snapshot;
        return Taken(std::nullopt);
    }
    const auto diverging = partition->findField("divergingEpoch");
    const bool isDiverging = diverging && integerField(*diverging, "endOffset", -1) >= 0;
    if (isDiverging && m_begin > 0 && m_position == m_begin) {
        return startAt(0, 0);
    }
    if (isDiverging) {
        return otherError(fmt::format("the log was truncated at offset {} while reading: try again",
                                      integerField(*diverging, "endOffset", -1)));
    }
    return logPiece(result, recordsField(*partition, "records"), integerField(*partition, "highWatermark", -1));
}

Result<std::optional<MetadataPiece>> MetadataLogReading::logPiece(const SendResult& result, ByteView records,
                                                                  std::int64_t highWatermark) {
    const std::int64_t before = m_position;
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry) && entry.kind == EntryKind::Batch;) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        // What is not committed may be cut off again.
        if (header.nextOffset() > m_position && header.nextOffset() <= highWatermark) {
            m_position = header.nextOffset();
            m_lastEpoch = header.partitionLeaderEpoch;
        }
    }
    m_emptyAnswers = m_position == before ? m_emptyAnswers + 1 : 0;
    // It has records, so that it would answer at once.
    m_pause = highWatermark < 0 ? kPauseForEnd : std::chrono::milliseconds(0);
    if (!m_options.follow && m_position >= m_end) {
        m_step = Step::Done;
    } else if (!m_options.follow && m_emptyAnswers > kMostEmptyAnswers) {
        return otherError(fmt::format(
            "the controller returns no records from offset {}, although its log extends to {}", m_position, m_end));
    }
    if (m_position == before) {
        return Taken(std::nullopt);
    }
    // The log grows twice a second, so a later response has records beyond the end that was asked for.
    const std::int64_t end = m_options.follow ? m_position : std::min(m_position, m_end);
    return Taken(MetadataPiece{result.response->bytes, records, -1, end});
}

Result<std::optional<MetadataPiece>> MetadataLogReading::takeSnapshot(const NodeRef& body) {
    const auto partition = onlyPartition(body, "topics");
    if (!partition) {
        return otherError(fmt::format("the FetchSnapshot response omits {}", kMetadataTopic));
    }
    if (const std::int64_t code = integerField(*partition, "errorCode", 0); code != 0) {
        return refused(code, "FetchSnapshot");
    }
    const ByteView part = recordsField(*partition, "unalignedRecords");
    const std::int64_t size = integerField(*partition, "size", -1);
    if (size < 0 || static_cast<std::uint64_t>(size) > m_options.limits.frame) {
        return failure(MessageId::LimitExceeded,
                       {"frame", std::to_string(size), std::to_string(m_options.limits.frame)});
    }
    m_snapshot.insert(m_snapshot.end(), part.begin(), part.end());
    if (part.empty() && m_snapshot.size() < static_cast<std::size_t>(size)) {
        return otherError(fmt::format("the snapshot ends at byte {} of {}", m_snapshot.size(), size));
    }
    if (m_snapshot.size() < static_cast<std::size_t>(size)) {
        return Taken(std::nullopt);
    }
    m_position = m_snapshotEnd;
    m_lastEpoch = m_snapshotEpoch;
    m_step = !m_options.follow && m_position >= m_end ? Step::Done : Step::Fetch;
    const auto whole = std::make_shared<const ByteBuffer>(std::exchange(m_snapshot, {}));
    return Taken(MetadataPiece{whole, *whole, m_snapshotEnd, m_snapshotEnd});
}

}  // namespace brokerscope

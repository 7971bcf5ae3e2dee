#include "core/exchange/recording/exchange_history.h"

#include "core/base/files/file_byte_source.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/recording/used_topic_names.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>

namespace brokerscope {
namespace {

// Less than that is not worth writing a file anew.
constexpr std::uint64_t kLeastGone = 65'536;

// Without those that its own response names, which a reader learns again.
std::map<Uuid, std::string> topicNamesToStore(const SchemaRegistry& registry, const Exchange& exchange,
                                              const HistoryOptions& options) {
    const TopicNames* known = exchange.topicNames.get();
    if (known == nullptr || known->size() == 0) {
        return {};
    }
    const auto response = responseTree(registry, exchange, options.run.schemas, options.messages);
    auto names = usedTopicNames(requestTree(registry, exchange, options.run.schemas, options.messages), known);
    names.merge(usedTopicNames(response, known));
    if (response != nullptr && isSummarized(exchange)) {
        TopicNames named;
        named.learn(bodyOf(response));
        std::erase_if(names, [&named](const auto& topic) { return named.name(topic.first).has_value(); });
    }
    return names;
}

// What distinguishes an exchange from all others, in whichever file it is.
auto historyKey(const HistoryEntry& entry) {
    const HistorySummary& summary = entry.summary;
    return std::tuple(summary.wallMs, summary.exchange, summary.correlationId, summary.apiKey, summary.requestBytes,
                      summary.totalMs);
}

}  // namespace

Result<std::unique_ptr<ExchangeHistory>> ExchangeHistory::open(const std::string& path, const SchemaRegistry& registry,
                                                               HistoryOptions options) {
    std::unique_ptr<ExchangeHistory> history(new ExchangeHistory(path, registry, std::move(options)));
    auto file = RecordingFile::open(path);
    if (!file) {
        return std::unexpected<Error>(file.error());
    }
    history->m_file.emplace(std::move(*file));
    if (const auto read = history->read(); !read) {
        return std::unexpected<Error>(read.error());
    }
    return history;
}

Result<void> ExchangeHistory::read() {
    auto source = FileByteSource::open(m_path);
    if (!source) {
        return std::unexpected<Error>(source.error());
    }
    auto content = readHistory(m_registry, std::move(*source), reading());
    if (!content) {
        return std::unexpected<Error>(content.error());
    }
    // What lies behind a read error would count as damage, and be dropped when the file is written anew.
    const auto unread = std::ranges::find(content->diagnostics, MessageId::FileUnreadable, &Diagnostic::id);
    if (unread != content->diagnostics.end()) {
        return failure(unread->id, unread->arguments);
    }
    m_diagnostics = std::move(content->diagnostics);
    for (HistoryEntry& entry : content->entries) {
        entry.summary.id = static_cast<HistoryId>(++m_lastId);
        m_bytes += entry.place.size;
        m_entries.push_back(std::move(entry));
    }
    evict();
    // A file that cannot be written anew is still a history.
    static_cast<void>(noted(writeAnewIfMuchIsGone()));
    return {};
}

template <typename T>
Result<T> ExchangeHistory::noted(Result<T> result) {
    m_error = result ? std::nullopt : std::optional(result.error());
    return result;
}

Result<void> ExchangeHistory::append(RecordingKind kind, ByteView payload) {
    if (!m_file) {
        return failure(MessageId::FileUnwritable, {m_path, "it is no longer open"});
    }
    return m_file->append(makeBlock(m_file->marker(), kind, presentVersion(kind), payload));
}

Result<void> ExchangeHistory::beginRun() {
    if (m_hasRun) {
        return {};
    }
    const std::uint64_t before = m_file ? m_file->size() : 0;
    auto begun = append(RecordingKind::RunHead, runHeadPayload(m_options.run));
    m_hasRun = begun.has_value();
    m_overhead += m_hasRun ? m_file->size() - before : 0;
    return begun;
}

Result<HistoryId> ExchangeHistory::add(const Exchange& exchange) {
    RecordedExchange recorded = m_options.run.keepsSecrets
                                    ? RecordedExchange{exchange, false, false}
                                    : withoutSecrets(m_registry, exchange, m_options.run.schemas, m_options.messages);
    recorded.topicNames = topicNamesToStore(m_registry, recorded.exchange, m_options);
    const ByteBuffer payload = exchangePayload(recorded);
    if (payload.size() > kLargestBlock) {
        return failure(MessageId::LimitExceeded,
                       {"block", std::to_string(payload.size()), std::to_string(kLargestBlock)});
    }
    const std::lock_guard lock(m_mutex);
    if (const auto begun = noted(beginRun()); !begun) {
        return std::unexpected<Error>(begun.error());
    }
    const std::uint64_t offset = m_file->size();
    if (const auto appended = noted(append(RecordingKind::Exchange, payload)); !appended) {
        return std::unexpected<Error>(appended.error());
    }
    HistoryEntry entry{historySummary(recorded), {offset, m_file->size() - offset, 0}};
    entry.summary.id = static_cast<HistoryId>(++m_lastId);
    m_bytes += entry.place.size;
    const HistoryId id = entry.summary.id;
    m_entries.push_back(std::move(entry));
    m_list = nullptr;
    evict();
    static_cast<void>(noted(writeAnewIfMuchIsGone()));
    return id;
}

ExchangeHistory::List ExchangeHistory::list() const {
    const std::lock_guard lock(m_mutex);
    if (m_list == nullptr) {
        auto list = std::make_shared<std::vector<HistorySummary>>();
        list->reserve(m_entries.size());
        for (const HistoryEntry& entry : m_entries) {
            list->push_back(entry.summary);
        }
        m_list = std::move(list);
    }
    return m_list;
}

Result<RecordedExchange> ExchangeHistory::load(HistoryId id) const {
    const std::lock_guard lock(m_mutex);
    const auto found =
        std::lower_bound(m_entries.begin(), m_entries.end(), id,
                         [](const HistoryEntry& entry, HistoryId wanted) { return entry.summary.id < wanted; });
    if (found == m_entries.end() || found->summary.id != id) {
        return failure(MessageId::Other, {"the exchange is no longer in the history"});
    }
    if (!m_reader) {
        auto reader = FileByteSource::open(m_path).and_then(
            [this](auto source) { return RecordingReader::open(m_registry, std::move(source), reading()); });
        if (!reader) {
            return std::unexpected<Error>(reader.error());
        }
        m_reader.emplace(std::move(*reader));
    }
    return m_reader->at(found->place);
}

void ExchangeHistory::evict() {
    const HistoryLimits& limits = m_options.limits;
    while (m_entries.size() > 1 && (m_entries.size() > limits.count || m_bytes > limits.bytes)) {
        m_bytes -= m_entries.front().place.size;
        m_entries.pop_front();
        ++m_evicted;
        m_list = nullptr;
    }
}

Result<void> ExchangeHistory::writeAnewIfMuchIsGone() {
    const std::uint64_t size = m_file ? m_file->size() : 0;
    const std::uint64_t used = m_bytes + m_overhead;
    return size > used && size - used > std::max(kLeastGone, m_bytes / 2) ? writeAnew(m_entries) : Result<void>();
}

Result<void> ExchangeHistory::writeAnew(std::deque<HistoryEntry> kept) {
    if (!m_file) {
        return failure(MessageId::FileUnwritable, {m_path, "it is no longer open"});
    }
    std::error_code ignored;
    std::filesystem::remove(newPath(), ignored);
    const auto copied = writeCopy(kept);
    if (!copied) {
        std::filesystem::remove(newPath(), ignored);
        // Not again for every exchange: only when as much more is gone.
        m_overhead = m_file->size() - std::min(m_file->size(), m_bytes);
        return std::unexpected<Error>(copied.error());
    }
    auto replaced = replaceFile();
    if (replaced) {
        adopt(kept, *copied);
    }
    return replaced;
}

Result<ExchangeHistory::NewPlaces> ExchangeHistory::writeCopy(const std::deque<HistoryEntry>& kept) const {
    auto copy = RecordingFile::open(newPath());
    if (!copy) {
        return std::unexpected<Error>(copy.error());
    }
    return copyEntries(kept, *copy).and_then([&copy](const NewPlaces& places) {
        return copy->close().transform([&places] { return places; });
    });
}

Result<ExchangeHistory::NewPlaces> ExchangeHistory::copyEntries(const std::deque<HistoryEntry>& kept,
                                                                RecordingFile& copy) const {
    auto source = FileByteSource::open(m_path);
    if (!source) {
        return std::unexpected<Error>(source.error());
    }
    std::map<std::uint64_t, const HistoryEntry*> byOffset;
    for (const HistoryEntry& entry : kept) {
        byOffset.emplace(entry.place.offset, &entry);
    }
    NewPlaces places;
    const auto copied = copyHistory(
        std::move(*source), [&byOffset](std::uint64_t offset) { return byOffset.contains(offset); },
        [&](const RecordingBlock& block) {
            const ByteBuffer bytes = makeBlock(copy.marker(), block.kind, block.version, block.payload);
            if (const auto known = byOffset.find(block.offset); known != byOffset.end()) {
                RecordingEntry place = known->second->place;
                place.offset = copy.size();
                place.size = bytes.size();
                places.emplace(block.offset, place);
            }
            return copy.append(bytes);
        });
    return copied.transform([&places] { return std::move(places); });
}

// The old file is let go of first: not every system replaces a file that is open.
Result<void> ExchangeHistory::replaceFile() {
    m_file.reset();
    m_reader.reset();
    std::error_code code;
    std::filesystem::rename(newPath(), m_path, code);
    auto file = RecordingFile::open(m_path);
    if (!file) {
        return std::unexpected<Error>(file.error());
    }
    m_file.emplace(std::move(*file));
    return code ? failure(MessageId::FileUnwritable, {m_path, code.message()}) : Result<void>();
}

// What was damaged meanwhile is in the new file no more.
void ExchangeHistory::adopt(const std::deque<HistoryEntry>& kept, const NewPlaces& places) {
    std::deque<HistoryEntry> adopted;
    m_bytes = 0;
    for (const HistoryEntry& entry : kept) {
        if (const auto place = places.find(entry.place.offset); place != places.end()) {
            adopted.push_back({entry.summary, place->second});
            m_bytes += place->second.size;
        }
    }
    m_entries = std::move(adopted);
    m_overhead = m_file->size() - std::min(m_file->size(), m_bytes);
    m_list = nullptr;
}

Result<void> ExchangeHistory::remove(const std::vector<HistoryId>& ids) {
    const std::set<HistoryId> gone(ids.begin(), ids.end());
    const std::lock_guard lock(m_mutex);
    std::deque<HistoryEntry> kept;
    std::copy_if(m_entries.begin(), m_entries.end(), std::back_inserter(kept),
                 [&gone](const HistoryEntry& entry) { return !gone.contains(entry.summary.id); });
    return kept.size() == m_entries.size() ? Result<void>() : noted(writeAnew(std::move(kept)));
}

Result<void> ExchangeHistory::clear() {
    const std::lock_guard lock(m_mutex);
    return noted(writeAnew({}));
}

void ExchangeHistory::absorb(const std::string& path) {
    std::error_code code;
    if (!std::filesystem::exists(path, code) || std::filesystem::equivalent(path, m_path, code)) {
        return;
    }
    const std::lock_guard lock(m_mutex);
    // The other file is closed after this statement: not every system deletes an open one.
    const auto moved =
        open(path, m_registry, m_options).and_then([this](const auto& other) { return appendMissing(*other); });
    if (moved) {
        std::filesystem::remove(path, code);
    } else if (!isRecordingLocked(moved.error())) {
        m_error =
            failure(MessageId::Other, {"Earlier requests remain in " + path + ": " + moved.error().text()}).error();
    }
}

Result<void> ExchangeHistory::appendMissing(const ExchangeHistory& other) {
    if (!m_file) {
        return failure(MessageId::FileUnwritable, {m_path, "it is no longer open"});
    }
    std::set<decltype(historyKey({}))> present;
    std::ranges::transform(m_entries, std::inserter(present, present.end()), historyKey);
    std::deque<HistoryEntry> missing = other.m_entries;
    std::erase_if(missing, [&present](const HistoryEntry& entry) { return present.contains(historyKey(entry)); });

    const std::uint64_t sizeBefore = m_file->size();
    const auto places = other.copyEntries(missing, *m_file);
    const auto stored = places.and_then([&](const NewPlaces& copied) -> Result<void> {
        if (copied.size() < missing.size()) {
            return failure(MessageId::Other, {"the file could not be read to its end"});
        }
        return m_file->sync();
    });
    if (!stored) {
        static_cast<void>(m_file->truncate(sizeBefore));
        return stored;
    }
    for (HistoryEntry& entry : missing) {
        entry.summary.id = static_cast<HistoryId>(++m_lastId);
        entry.place = places->at(entry.place.offset);
        m_bytes += entry.place.size;
        m_entries.push_back(std::move(entry));
    }
    m_hasRun = false;
    m_list = nullptr;
    evict();
    return {};
}

HistoryStatus ExchangeHistory::status() const {
    const std::lock_guard lock(m_mutex);
    return {m_options.limits, m_entries.size(), m_bytes, m_file ? m_file->size() : 0, m_evicted, m_error};
}

}  // namespace brokerscope

#include "ui/pages/groups/details/evidence_finder.h"

#include "core/groups/events/event_evidence.h"
#include "core/investigation/frame_numbers.h"
#include "core/investigation/kept_groups.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/records/record_trees.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/text/payload_text.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/message/open_document.h"
#include "ui/parts/exchanges/exchange_documents.h"
#include "ui/parts/exchanges/exchange_texts.h"

namespace brokerscope {
namespace {

QString recordTitle(const RecordPlace& place) {
    return EvidenceFinder::tr("%2-%3 @ %1")
        .arg(place.offset)
        .arg(QString::fromLatin1(kOffsetsTopic.data()))
        .arg(place.partition);
}

std::string previewText(PayloadDecoder& decoder, const RecordView& record, RecordSide side) {
    constexpr int kMaxLetters = 120;
    if (Payload payload; decoder.decode(record, side, payload, false)) {
        return payloadPreview(payload, kMaxLetters);
    }
    const NullableBytes& content = side == RecordSide::Key ? record.key : record.value;
    if (content.bytes.empty()) {
        return content.isNull ? "null" : "\"\"";
    }
    const QString text = copiedContent(content.bytes);
    return text.left(kMaxLetters).toStdString() + (text.size() > kMaxLetters ? "…" : "");
}

RecordPreview previewInBatch(ByteView bytes, const TopicRecordPlace& place, const ReadingContext& context,
                             const CancelToken& cancel) {
    RecordReader reader(context.limits());
    BatchIterator batches(bytes);
    if (BatchEntry entry; batches.next(entry)) {
        reader.open(entry);
        while (reader.next() && !reader.record().isBroken) {
            if (const RecordView& record = reader.record(); record.offset == place.offset) {
                const RecordView shown = isConnectSecret(record) ? withMaskedValue(record) : record;
                PayloadDecoder decoder(context.payloads(), place.topic, context.limits(), cancel);
                return {place, record.timestamp, previewText(decoder, shown, RecordSide::Key),
                        previewText(decoder, shown, RecordSide::Value)};
            }
        }
    }
    return {.place = place,
            .problem = EvidenceFinder::tr("The record could not be read. Open it in Topics for the cause.")};
}

}  // namespace

namespace {

// A sequence diagram cites the ids of the store, which lack the frame.
ExchangeId withFrame(ExchangeId id, const KeptGroups& files) {
    const std::uint64_t frame = files.frames() != nullptr ? files.frames()->frameOf(id) : 0;
    return frame != 0 ? exchangeInOrder(static_cast<std::uint64_t>(id), frame) : id;
}

}  // namespace

EvidenceFinder::EvidenceFinder(Workbench& workbench, const ReadingContext& context, QObject* parent)
    : QObject(parent), m_workbench(workbench), m_context(context) {}

EvidenceFinder::~EvidenceFinder() {
    cancel();
}

void EvidenceFinder::cancel() {
    m_work.cancel();
    if (m_record != nullptr) {
        m_record->setNotice(nullptr);
        m_record->cancel();
        m_record.reset();
    }
}

void EvidenceFinder::find(const EventEvidence& evidence) {
    cancel();
    if (evidence.source == EventSource::Offsets) {
        const RecordPlace place = evidence.record;
        fetchRecord({std::string(kOffsetsTopic), place.partition, place.offset}, [this, place](const auto& bytes) {
            m_work.start(
                this,
                [limits = m_context.limits(), bytes](const CancelToken&) {
                    return bytes->empty() ? nullptr : openRecordSet(bytes, {BufferId::Main, 0, bytes->size()}, limits);
                },
                [this, place](const std::shared_ptr<const ValueTree>& tree) { showRecord(place, tree); });
        });
    } else {
        findExchange(evidence.exchange, m_workbench.exchanges());
    }
}

// The next record of a running consumer changes with each poll, which must not cost a large batch each time.
void EvidenceFinder::preview(const TopicRecordPlace& record) {
    cancel();
    const auto show = [this, record](const auto& bytes) {
        m_work.start(
            this,
            [context = m_context.frozen(), bytes, record](const CancelToken& cancel) {
                return previewInBatch(*bytes, record, context, cancel);
            },
            [this](const RecordPreview& preview) { Q_EMIT previewed(preview); });
    };
    constexpr std::size_t kMaxRepeatedBytes = 65'536;
    constexpr qint64 kRecentPreviewMs = 300'000;
    BatchEntry batch;
    const bool isRecent = m_previewedBatch != nullptr && !m_previewedAge.hasExpired(kRecentPreviewMs) &&
                          m_previewed.topic == record.topic && m_previewed.partition == record.partition &&
                          BatchIterator(*m_previewedBatch).next(batch) && batch.kind == EntryKind::Batch &&
                          batch.bytes.size() >= BatchHeader::kSize && record.offset >= batch.offset;
    if (isRecent && record.offset <= BatchHeader::read(batch.bytes).lastOffset()) {
        show(m_previewedBatch);
    } else if (isRecent && batch.bytes.size() > kMaxRepeatedBytes) {
        Q_EMIT previewed({.place = record, .problem = tr("Its batch was not fetched, to save traffic.")});
    } else {
        fetchRecord(record, [this, record, show](const auto& bytes) {
            m_previewed = record;
            m_previewedBatch = bytes;
            m_previewedAge.start();
            show(bytes);
        });
    }
}

void EvidenceFinder::findKept(const std::shared_ptr<const KeptGroups>& kept, const EventEvidence& evidence,
                              const std::shared_ptr<const SavedView>& saved) {
    cancel();
    if (kept == nullptr) {
        return;
    }
    if (evidence.source != EventSource::Offsets) {
        findExchange(withFrame(evidence.exchange, *kept), kept->exchanges());
        return;
    }
    m_work.start(
        this,
        [kept, saved, place = evidence.record, limits = m_context.limits()](const CancelToken&) {
            const auto bytes = saved ? saved->batchOf(place) : nullptr;
            return bytes ? openRecordSet(bytes, {BufferId::Main, 0, bytes->size()}, limits) : kept->batchOf(place);
        },
        [this, place = evidence.record](const std::shared_ptr<const ValueTree>& tree) { showRecord(place, tree); });
}

void EvidenceFinder::findExchange(ExchangeId id, const std::shared_ptr<ExchangeStore>& store) {
    if (id == ExchangeId::None) {
        Q_EMIT found(tr("inferred from other events"), nullptr);
        return;
    }
    const QString title = tr("exchange %1").arg(exchangeNumber(id));
    const std::shared_ptr<const Exchange> exchange = store->find(storedExchangeId(id));
    if (exchange == nullptr) {
        Q_EMIT found(tr("The exchange is no longer stored"), nullptr);
        return;
    }
    m_work.start(
        this,
        [context = m_context.frozen(), store, exchange](const CancelToken& cancel) {
            return decodeTrees(context.registry(), *store, *exchange, context.limits(), cancel);
        },
        [this, exchange, title](const ExchangeTrees& trees) {
            const ExchangeDocuments documents = documentsOf(m_context, *exchange, trees);
            const bool isAcknowledgement = exchange->errors.isEmpty() && (exchange->apiKey == api_key::kLeaveGroup ||
                                                                          exchange->apiKey == api_key::kOffsetCommit);
            const bool isRequest = m_prefersRequest.value_or(isAcknowledgement) || documents.response == nullptr;
            Q_EMIT found((isRequest ? tr("%1 request from %2, %3") : tr("%1 response to %2, %3"))
                             .arg(apiText(m_context.registry(), *exchange), clientIdText(*exchange), title),
                         isRequest ? documents.request : documents.response);
        });
}

void EvidenceFinder::fetchRecord(const TopicRecordPlace& place, const TakeBatch& take) {
    FetchOptions options;
    options.topic = place.topic;
    options.partition = place.partition;
    options.from = FetchFrom::Offset;
    options.value = place.offset;
    options.partitionMaxBytes = 1;
    options.maxBytes = 1;
    options.isInternal = true;
    m_record = m_workbench.fetch(std::move(options));
    // A queued call may come after another record was asked for: it says which stream it is about.
    m_record->setNotice([this, take, stream = std::weak_ptr(m_record)] {
        QMetaObject::invokeMethod(
            this, [this, take, stream] { takeRecord(stream.lock(), take); }, Qt::QueuedConnection);
    });
    takeRecord(m_record, take);
}

void EvidenceFinder::takeRecord(const std::shared_ptr<FetchStream>& stream, const TakeBatch& take) {
    if (stream == nullptr || stream != m_record) {
        return;
    }
    if (const auto piece = stream->next()) {
        cancel();
        take(std::make_shared<const ByteBuffer>(piece->records.begin(), piece->records.end()));
    } else if (stream->end()) {
        cancel();
        take(std::make_shared<const ByteBuffer>());
    }
}

void EvidenceFinder::showRecord(const RecordPlace& place, const std::shared_ptr<const ValueTree>& tree) {
    const QString title = recordTitle(place);
    if (tree == nullptr) {
        Q_EMIT found(tr("%1 is no longer available").arg(title), nullptr);
        return;
    }
    DocumentContext context = m_context.document();
    context.topic = kOffsetsTopic;
    Q_EMIT found(title, std::make_shared<OpenDocument>(tree, context));
}

}  // namespace brokerscope

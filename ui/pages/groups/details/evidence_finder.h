#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/investigation/saved_view.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/groups/details/selection_details.h"

#include <QElapsedTimer>
#include <QObject>

#include <memory>

namespace brokerscope {

class KeptGroups;
class OpenDocument;

// Finds the exchange or record behind an event of a group. Only what was asked last is told: to ask again, or to
// cancel, gives up whatever is still on its way. GUI thread; the workbench and the registry must outlive it and the
// work of the pool.
class EvidenceFinder : public QObject {
    Q_OBJECT

public:
    EvidenceFinder(Workbench& workbench, const ReadingContext& context, QObject* parent = nullptr);
    ~EvidenceFinder() override;

    // Of the cluster that the workbench is connected to. A record is asked for again: what a watch read is not kept.
    void find(const EventEvidence& evidence);
    // Out of files; null: nothing was read of them yet.
    void findKept(const std::shared_ptr<const KeptGroups>& kept, const EventEvidence& evidence,
                  const std::shared_ptr<const SavedView>& saved = {});
    // Of any topic of that cluster.
    void preview(const TopicRecordPlace& record);
    // Which side of an exchange is shown. Nothing: the one that says more.
    void preferRequest(std::optional<bool> prefers) { m_prefersRequest = prefers; }
    void cancel();
    void dropPreviewedBatch() { m_previewedBatch.reset(); }  // when the cluster is left

Q_SIGNALS:
    // Null: there is no such thing any more, as the title says.
    void found(const QString& title, const std::shared_ptr<brokerscope::OpenDocument>& document);
    void previewed(const brokerscope::RecordPreview& preview);

private:
    void findExchange(ExchangeId id, const std::shared_ptr<ExchangeStore>& store);
    using TakeBatch = std::function<void(std::shared_ptr<const ByteBuffer>)>;  // empty: it could not be fetched
    void fetchRecord(const TopicRecordPlace& place, const TakeBatch& take);
    void takeRecord(const std::shared_ptr<FetchStream>& stream, const TakeBatch& take);
    void showRecord(const RecordPlace& place, const std::shared_ptr<const ValueTree>& tree);

    Workbench& m_workbench;
    ReadingContext m_context;
    LatestWork m_work;
    std::optional<bool> m_prefersRequest;
    std::shared_ptr<FetchStream> m_record;  // that is waited for; null: none
    // The latest batch that was fetched for a preview.
    TopicRecordPlace m_previewed;
    std::shared_ptr<const ByteBuffer> m_previewedBatch;
    QElapsedTimer m_previewedAge;
};

}  // namespace brokerscope

#pragma once

#include "core/investigation/investigation.h"
#include "ui/models/base/reading_context.h"

#include <QObject>

#include <thread>

namespace brokerscope {

class WatchedCluster;

// Runs the investigation of one source in a thread of its own, and hands its snapshots to the pages. An object of the
// GUI thread; changed() comes from the event loop. The registry and the workbench of its cluster must outlive it.
class InvestigationFeed : public QObject {
    Q_OBJECT

public:
    // `name`: "staging", "orders.pcapng".
    InvestigationFeed(const ReadingContext& context, QString name, InvestigationSources sources,
                      TextLogOptions logs = {});
    ~InvestigationFeed() override;

    virtual void start();                 // nothing is read before; later calls do nothing
    void cancel() { m_cancel.cancel(); }  // of files: what was read stays

    const QString& name() const { return m_name; }
    const InvestigationSources& sources() const { return m_investigation->sources(); }
    bool isLive() const { return sources().isLive(); }
    bool isPaused() const { return snapshot().cluster.pausedMs >= 0; }
    bool isReading() const { return !isLive() && !snapshot().isFinished && !snapshot().files.isFollowing; }
    const InvestigationSnapshot& snapshot() const { return *m_snapshot; }  // valid until the next changed()
    const SharedSnapshot& sharedSnapshot() const { return m_snapshot; }    // for another thread
    std::vector<Finding> findings() const;
    // The present moment on the clock of the events, in ms since 1970; of files, that of the last event. It stands
    // still during a pause.
    virtual std::int64_t nowMs() const;

    // For what is behind evidence. Of a live source, only evidence with a feed above 0 is in the files.
    std::shared_ptr<const ExchangeStore> exchanges() const;
    std::shared_ptr<const KeptGroups> files() const { return m_investigation->fileReader(); }

    WatchedCluster* cluster() const;  // null: none
    // The group that the user looks at; empty: none.
    virtual void select(const std::string& group);

Q_SIGNALS:
    void changed(const brokerscope::InvestigationSnapshot& before);

protected:
    void setSnapshot(SharedSnapshot snapshot);

private:
    void post(const SharedSnapshot& snapshot);

    ReadingContext m_context;  // keeps the registry
    QString m_name;
    std::shared_ptr<Investigation> m_investigation;  // its thread's, once that runs
    SharedSnapshot m_snapshot = m_investigation->snapshot();
    CancelToken m_cancel;
    std::thread m_thread;
};

}  // namespace brokerscope

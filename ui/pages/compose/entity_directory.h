#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/base/entity_names.h"

#include <QDeadlineTimer>
#include <QObject>

namespace brokerscope {

class DraftModel;

// The names that a cluster knows: topics and brokers by its metadata; groups, transactional ids and producer ids by
// ListGroups and ListTransactions, which are sent only when somebody may want them. They are offers: a broker that
// refuses adds none, and its exchange is in Traffic. GUI thread. The workbench must outlive it.
class EntityDirectory : public QObject {
    Q_OBJECT

public:
    // Keeps the offers of `draft` up to date, and asks whenever it is a request that names such things.
    EntityDirectory(Workbench& workbench, DraftModel& draft);

    void setCluster(const ClusterView& view);
    void ask();  // every broker, unless that was done within the last ten seconds
    const EntityOffers& offers() const { return m_offers; }

Q_SIGNALS:
    void changed();

private:
    void askForDraft();
    void add(const EntityOffers& found);

    Workbench& m_workbench;
    DraftModel& m_draft;
    ClusterView m_view;
    EntityOffers m_offers;
    std::uint64_t m_cluster = 0;  // counts views; what comes for an earlier one is dropped
    QDeadlineTimer m_rest;
};

}  // namespace brokerscope

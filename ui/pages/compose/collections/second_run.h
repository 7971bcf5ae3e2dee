#pragma once

#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/clusters/cluster_pair.h"
#include "ui/pages/compose/collections/collection_model.h"

#include <set>

namespace brokerscope {

using AdaptRequest = decltype(CollectionRunOptions::adapt);

// What a collection is run with on the second cluster. Immutable; any thread.
struct SecondRun {
    ClusterPair clusters;
    std::string environment;  // of its profile, if the collection has that and the own cluster uses another
    PreparedCollection prepared;
    std::set<std::string, std::less<>> capturedTargets;  // the paths of requests whose target a response gives
    QString refusal;                                     // why it cannot run there

    bool isWrite(std::string_view path) const;
    // All three give the requests without a version the newest common one.
    PlannedRequests withCommonVersions(PlannedRequests requests) const;
    AdaptRequest adaptToOwn() const;
    AdaptRequest adaptToSecond() const;  // refuses the writes
};

// `terms` are those of the own cluster, with what earlier requests have captured on the second. Reads files.
SecondRun planSecondRun(const ReadCollection& read, CollectionTerms terms, const ClusterPair& clusters);

// Work for the pool, which counts the real differences of each file that both clusters have responded to. GUI thread.
using DifferenceCounts = std::map<std::string, std::size_t>;
std::function<DifferenceCounts(const CancelToken&)>
differenceCounter(const ReadingContext& context, const Collection& collection, const CollectionModel& model);

// The lines that list which responses differ, and which could not be compared.
QStringList differenceLines(const Collection& collection, const CollectionModel& model);

}  // namespace brokerscope

#include "ui/pages/compose/collections/second_run.h"

#include "core/workbench/collections/planned_collection.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/comparison_rows.h"
#include "ui/parts/exchanges/exchange_documents.h"

#include <algorithm>

namespace brokerscope {
namespace {

void useCommonVersion(const ClusterPair& clusters, SendRequest& request) {
    if (!request.version && !request.rawFrame) {
        request.version = clusters.commonVersion(clusters.second.source.registry(), request.apiKey);
    }
}

bool hasResponseTree(const CollectedOutcome* outcome) {
    return outcome != nullptr && outcome->sent && outcome->sent->response != nullptr;
}

bool expectsNoResponse(const CollectedOutcome* outcome) {
    return outcome != nullptr &&
           (outcome->verdict.isUnneeded || (outcome->sent && outcome->sent->exchange->noResponseByDesign));
}

// The list of the collection marks them all.
QString firstRequestNames(const QStringList& names) {
    constexpr qsizetype kMaxNames = 12;
    const QString first = names.mid(0, kMaxNames).join(QStringLiteral(", "));
    return names.size() > kMaxNames ? CollectionModel::tr("%1 and %2 more").arg(first).arg(names.size() - kMaxNames)
                                    : first;
}

}  // namespace

AdaptRequest SecondRun::adaptToOwn() const {
    return [pair = clusters](SendRequest& request, std::string_view /*path*/) {
        useCommonVersion(pair, request);
        return Result<void>();
    };
}

PlannedRequests SecondRun::withCommonVersions(PlannedRequests requests) const {
    return [pair = clusters, requests = std::move(requests)] {
        std::optional<PlannedRequest> next = requests();
        if (next) {
            useCommonVersion(pair, next->request);
        }
        return next;
    };
}

bool SecondRun::isWrite(std::string_view path) const {
    return std::ranges::contains(prepared.changes, path, &CollectionChange::path);
}

AdaptRequest SecondRun::adaptToSecond() const {
    return [run = *this](SendRequest& request, std::string_view path) -> Result<void> {
        if (run.isWrite(path)) {
            return failure(MessageId::Other, {"Writes are not sent to the second cluster"});
        }
        useCommonVersion(run.clusters, request);
        return run.clusters.adaptToSecond(request, run.capturedTargets.contains(path));
    };
}

SecondRun planSecondRun(const ReadCollection& read, CollectionTerms terms, const ClusterPair& clusters) {
    SecondRun run{.clusters = clusters,
                  .environment = {},
                  .prepared = {},
                  .capturedTargets = {},
                  .refusal = clusters.second.failure};
    const std::string preferred = clusters.second.environment.toStdString();
    if (preferred != terms.environment && std::ranges::count(read.collection->environments(), preferred) > 0) {
        terms.environment = preferred;
        run.environment = preferred;
    }
    // Topics and groups that are named after the run get the same names on both clusters.
    if (const VariableValue* runId = read.prepared.variables.find("runId")) {
        terms.handedOn.emplace_back("runId", *runId);
    }
    run.prepared = prepareCollection(*read.collection, terms);
    if (run.refusal.isEmpty() && run.prepared.problems.size() > read.prepared.problems.size()) {
        run.refusal = QString::fromStdString(run.prepared.problems.front().line());
    }
    const PlannedRequests planned = plannedCollection(read.collection, run.prepared.variables, terms.context);
    while (const auto request = planned()) {
        if (request->pendingTarget != PendingTarget::None) {
            run.capturedTargets.insert(request->origin.label);
        }
    }
    return run;
}

std::function<DifferenceCounts(const CancelToken&)>
differenceCounter(const ReadingContext& context, const Collection& collection, const CollectionModel& model) {
    const auto copyOf = [&context](const SendResult& sent) {
        return copyForComparison(*documentsOf(context, *sent.exchange, {sent.request, sent.response}).response);
    };
    std::map<std::string, std::array<std::shared_ptr<OpenDocument>, 2>> pairs;
    for (const CollectedChain& chain : collection.chains()) {
        for (const CollectedRequest& request : chain.requests) {
            const CollectedOutcome* own = model.outcome(request.file);
            const SecondOutcome* second = model.secondOutcome(request.file);
            if (hasResponseTree(own) && second != nullptr && hasResponseTree(&second->outcome)) {
                pairs[request.file] = {copyOf(*second->outcome.sent), copyOf(*own->sent)};
            }
        }
    }
    return [pairs = std::move(pairs)](const CancelToken& cancel) {
        DifferenceCounts counts;
        for (const auto& [file, copies] : pairs) {
            counts[file] = compareDocuments(copies, false, cancel, ComparedPair::OfTwoClusters).differenceCount;
        }
        return counts;
    };
}

QStringList differenceLines(const Collection& collection, const CollectionModel& model) {
    QStringList different;
    QStringList uncompared;
    std::size_t comparedCount = 0;
    for (const CollectedChain& chain : collection.chains()) {
        for (const CollectedRequest& request : chain.requests) {
            const SecondOutcome* second = model.secondOutcome(request.file);
            if (second != nullptr && second->differenceCount) {
                ++comparedCount;
                different += *second->differenceCount > 0 ? QStringList{requestTitle(request.file)} : QStringList();
            } else if (second == nullptr || !expectsNoResponse(&second->outcome) ||
                       !expectsNoResponse(model.outcome(request.file))) {
                uncompared.append(requestTitle(request.file));
            }
        }
    }
    QStringList lines;
    if (!different.isEmpty()) {
        lines.append(CollectionModel::tr("Responses that differ (%1 of %2): %3.")
                         .arg(different.size())
                         .arg(comparedCount)
                         .arg(firstRequestNames(different)));
    } else if (comparedCount > 0) {
        lines.append(CollectionModel::tr("No unexpected differences in %1.")
                         .arg(countText(comparedCount, CollectionModel::tr("compared response"),
                                        CollectionModel::tr("compared responses"))));
    }
    if (!uncompared.isEmpty()) {
        lines.append(CollectionModel::tr("Not compared, because a cluster did not get them or did not respond: %1.")
                         .arg(firstRequestNames(uncompared)));
    }
    return lines;
}

}  // namespace brokerscope

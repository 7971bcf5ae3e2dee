#include "app/cli/live/write_consent.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/output/preview_output.h"
#include "core/base/strings/counted.h"
#include "core/text/formats/assignment_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

Result<std::vector<WritePreview>> reviewFor(const CommandContext& context, LiveCluster* cluster,
                                            const PlannedRequests& requests, ReviewDepth depth) {
    if (cluster != nullptr) {
        return reviewWrites(previewSourceOf(*cluster), requests, depth);
    }
    return clusterSettings(context).and_then([&requests](const ClusterSettings& settings) {
        return reviewWrites({nullptr, settings, {}}, requests, ReviewDepth::Requests);
    });
}

// Previews without an origin are of one request, at several versions.
std::string changeSummary(const std::vector<WritePreview>& writes) {
    const WritePreview& first = writes.front();
    if (first.origin.label.empty()) {
        return first.change;
    }
    std::string sentence = fmt::format("{}: {}", first.origin.label, first.change);
    if (writes.size() > 1) {
        sentence += fmt::format("; {} may also change the cluster", counted(writes.size() - 1, "other request"));
    }
    return sentence;
}

}  // namespace

PreviewSource previewSourceOf(LiveCluster& cluster) {
    return {&cluster.workbench(), cluster.workbench().settings(), cluster.view()};
}

WriteConsent consentToWrites(const CommandContext& context, LiveCluster* cluster, const PlannedRequests& requests) {
    const bool asks = context.streams.inIsTerminal && !context.connection.yes && !context.connection.readOnly;
    auto writes = reviewFor(context, cluster, requests, asks ? ReviewDepth::WriteEffects : ReviewDepth::TypedAddresses);
    if (!writes) {
        return {context.fail(writes.error()), {}};
    }
    std::erase_if(*writes, [](const WritePreview& preview) { return preview.change.empty(); });
    if (writes->empty() || (asks && cluster == nullptr)) {
        return {};
    }
    if (context.connection.readOnly) {
        return {context.fail(kUsageError, changeSummary(*writes) + ": refused in read-only mode"), {}};
    }
    const bool isElsewhere =
        std::ranges::any_of(*writes, [](const WritePreview& one) { return one.destination.isOtherCluster(); });
    if (asks || isElsewhere) {
        for (const std::string& warning : destinationWarnings(*writes)) {
            context.streams.err << "bscope: warning: " << escapedName(warning) << '\n';
        }
    }
    std::string question = changeSummary(*writes);
    if (asks) {
        for (const WritePreview& write : *writes) {
            context.streams.err << writePreviewText(write, {});
        }
        if (!writes->front().origin.label.empty()) {
            question = "The run has " + writeCountsText(*writes);
        }
        question += isElsewhere ? ", and reaches another cluster" : "";
    }
    return mayChangeCluster(context, question) ? WriteConsent{kDone, std::move(*writes)}
                                               : WriteConsent{kUsageError, {}};
}

int printDryRun(const CommandContext& context, LiveCluster* cluster, const PlannedRequests& requests, bool isJson) {
    const auto previews = reviewFor(context, cluster, requests, ReviewDepth::Effects);
    if (!previews || cluster == nullptr) {
        return previews ? kDone : context.fail(previews.error());
    }
    for (const std::string& warning : isJson ? std::vector<std::string>() : destinationWarnings(*previews)) {
        context.line(escapedName(warning));
    }
    int status = kDone;
    for (const WritePreview& preview : *previews) {
        context.streams.out << (isJson ? writePreviewJson(preview) + '\n'
                                       : writePreviewText(preview, " (dry run, not sent)"));
        if (!preview.problems.empty()) {
            status = kDataError;
        }
    }
    if (previews->empty()) {
        context.remark("No request would change the cluster.");
    } else if (!previews->front().origin.label.empty()) {
        context.remark("The run has " + writeCountsText(*previews) + ". Nothing was sent.");
    }
    return status;
}

}  // namespace brokerscope

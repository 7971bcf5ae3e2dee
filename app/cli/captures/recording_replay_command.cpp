#include "app/cli/captures/recording_replay_command.h"

#include "app/cli/captures/recording_export.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/live/write_consent.h"
#include "app/cli/output/difference_output.h"
#include "app/cli/output/exchange_output.h"
#include "app/cli/streams/interruption.h"
#include "core/base/strings/counted.h"
#include "core/codec/frame_layouts.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_object.h"
#include "core/workbench/recordings/recording_replay.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct VerdictWords {
    std::string_view json;
    std::string_view text;
};
// By ReplayVerdict.
constexpr std::array<VerdictWords, 4> kVerdicts{VerdictWords{"same", "same"}, VerdictWords{"different", "DIFF"},
                                                VerdictWords{"failed", "FAIL"}, VerdictWords{"notSent", "skip"}};

class ReplayPrinter {
public:
    ReplayPrinter(const CommandContext& context, const ReplayCommand& what) : m_context(context), m_what(what) {}

    void add(const ReplayOutcome& outcome) {
        const ReplayVerdict verdict = verdictOf(outcome);
        ++m_counts[static_cast<std::size_t>(verdict)];
        if (m_what.isJson) {
            printJson(outcome, verdict);
        } else {
            printText(outcome, verdict);
        }
    }

    int finish() const {
        m_context.remark(fmt::format("{} the same response, {} a different one, {} none, {} not sent",
                                     counted(count(ReplayVerdict::Same), "request got", "requests got"),
                                     count(ReplayVerdict::Different), count(ReplayVerdict::Failed),
                                     count(ReplayVerdict::NotSent)));
        if (count(ReplayVerdict::Failed) > 0) {
            return kNoAnswer;
        }
        return count(ReplayVerdict::Different) + count(ReplayVerdict::NotSent) > 0 ? kDataError : kDone;
    }

private:
    std::uint64_t count(ReplayVerdict verdict) const { return m_counts[static_cast<std::size_t>(verdict)]; }

    static std::string replacedJson(const std::vector<ReplacedValue>& values) {
        std::string out;
        {
            JsonArray array(out);
            for (const ReplacedValue& value : values) {
                array.next();
                JsonObject object(out);
                object.add("path", value.path);
                object.add("entity", value.entity);
                object.add("from", value.from);
                object.addTextOrNull("to", value.to);
            }
        }
        return out;
    }

    void printJson(const ReplayOutcome& outcome, ReplayVerdict verdict) const {
        const Exchange& recorded = outcome.recorded.exchange;
        std::string out;
        {
            JsonObject object(out);
            object.add("frame", outcome.recorded.packet());
            object.addJson("api", apiReferenceJson(m_context.registry(), recorded.apiKey, recorded.apiVersion));
            object.add("outcome", kVerdicts[static_cast<std::size_t>(verdict)].json);
            object.addTextOrNull("reason", reasonOf(outcome));
            object.addJson("mapped", replacedJson(outcome.replaced));
            object.addJson("differences", differencesJson(outcome.differences));
            object.addJson("exchange", outcome.sent ? exchangeJson(m_context, *outcome.sent).text : "null");
            addWriteOutcome(object, outcome.writeOutcome);
        }
        m_context.line(out);
    }

    void printText(const ReplayOutcome& outcome, ReplayVerdict verdict) const {
        const Exchange& recorded = outcome.recorded.exchange;
        const std::string name = recorded.apiKey
                                     ? requestName(m_context.registry(), *recorded.apiKey, recorded.apiVersion)
                                     : std::string("unknown API");
        std::string line =
            fmt::format("{} {} {}", kVerdicts[static_cast<std::size_t>(verdict)].text, outcome.recorded.packet(), name);
        if (outcome.sent) {
            line += " to " + outcome.sent->exchange->broker.toString();
        }
        const std::string reason = reasonOf(outcome);
        m_context.line(reason.empty() ? line : line + ": " + reason);
        printWriteOutcome(m_context, outcome.writeOutcome, "     ");
        for (const ReplacedValue& value : outcome.replaced) {
            m_context.line(
                value.to.empty()
                    ? fmt::format("     {}: {} was sent unchanged: no equivalent is known in this cluster ({})",
                                  value.path, value.from, value.entity)
                    : fmt::format("     {}: {} was sent as {} ({})", value.path, value.from, value.to, value.entity));
        }
        printDifferences(m_context, outcome.differences, "     ", m_what.isVerbose);
    }

    const CommandContext& m_context;
    const ReplayCommand& m_what;
    std::array<std::uint64_t, kVerdicts.size()> m_counts{};
};

}  // namespace

int replayRecording(const CommandContext& context, ReplayCommand what) {
    const auto settings = clusterSettings(context);
    auto target = RequestTarget::parse(what.target);
    if (!settings || !target) {
        return context.fail(settings ? target.error() : settings.error());
    }
    RecordingSelection::Options selecting = selectionOptions(context, std::move(what.filter));
    selecting.withInternal = what.withInternal;
    selecting.keepsSecrets = true;  // they are sent, and not shown
    const auto selection = RecordingSelection::read(context.registry(), what.file, std::move(selecting));
    if (!selection) {
        return context.fail(selection.error());
    }
    const bool isDamaged = tellRecordingRemarks(context, selection->diagnostics());
    LiveCluster cluster;
    ReplayOptions options(*settings);
    options.verbatim = what.isVerbatim;
    options.mask = !context.global.unmask;
    options.target = std::move(*target);
    // Mapping ids reads from the cluster, and only a preview needs it.
    const auto planned = [&](bool mapsIds) -> PlannedRequests {
        ReplayOptions listing = options;
        listing.verbatim = listing.verbatim || !mapsIds;
        return [replay = std::make_shared<RecordingReplay>(cluster.workbench(), *selection, context.registry(),
                                                           listing)] { return replay->nextPlanned(); };
    };
    int status = what.isDryRun ? kDone : consentToWrites(context, nullptr, planned(false)).status;
    if (status == kDone) {
        status = cluster.connect(context);
    }
    if (status != kDone) {
        return status;
    }
    if (what.isDryRun) {
        return std::max<int>(printDryRun(context, &cluster, planned(true), what.isJson),
                             isDamaged ? kDataError : kDone);
    }
    if (status = consentToWrites(context, &cluster, planned(!context.connection.yes)).status; status != kDone) {
        return status;
    }
    const Interruption interruption;
    options.isCancelled = [&interruption] { return interruption.isAsked(); };
    options.mayChange = true;
    RecordingReplay replay(cluster.workbench(), *selection, context.registry(), std::move(options));
    ReplayPrinter printer(context, what);
    while (const auto outcome = replay.next()) {
        printer.add(*outcome);
    }
    if (interruption.isAsked()) {
        return context.fail(kNoAnswer, "interrupted; the remaining requests were skipped");
    }
    status = printer.finish();
    return status == kDone && isDamaged ? kDataError : status;
}

}  // namespace brokerscope

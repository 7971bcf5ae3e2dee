#include "app/cli/captures/recording_export.h"

#include "app/cli/captures/captured_output.h"
#include "core/base/files/output_file.h"
#include "core/base/strings/counted.h"
#include "core/capture/pcapng_export.h"
#include "core/text/exchanges/exported_exchange.h"

#include <algorithm>
#include <array>
#include <functional>

namespace brokerscope {
namespace {

using ExportText = std::string (*)(const ExchangeReading&, const ExportedExchange&);

struct TextExport {
    std::string_view name;
    ExportText text;
};
constexpr std::array kTextForms{TextExport{"json", exchangeJsonLine}, TextExport{"hex", exchangeHexText},
                                TextExport{"vectors", exchangeVectorLines}};

Result<std::vector<CaptureDiagnostic>> exportTexts(const CommandContext& context,
                                                   std::shared_ptr<const ByteSource> file,
                                                   RecordingSelection::Options options, ExportText text,
                                                   OutputFile& output) {
    std::optional<Error> failed;
    CancelToken cancel = options.cancel;
    const ExchangeReading reading = readingOf(context);
    const auto selection = RecordingSelection::each(
        context.registry(), std::move(file), std::move(options),
        [&](const CapturedExchange& captured, const RecordedPlace& place) {
            if (failed) {
                return;
            }
            if (const auto written = output.write(text(
                    reading, {captured, place.number, place.entry.run, place.isRequestMasked, place.isResponseMasked}));
                !written) {
                failed = written.error();
                cancel.cancel();
            }
        });
    if (failed || !selection) {
        return std::unexpected<Error>(failed ? *failed : selection.error());
    }
    return selection->diagnostics();
}

Result<std::vector<CaptureDiagnostic>> exportPackets(const CommandContext& context,
                                                     std::shared_ptr<const ByteSource> file,
                                                     RecordingSelection::Options options, OutputFile& output) {
    const auto selection = RecordingSelection::read(context.registry(), std::move(file), std::move(options));
    if (!selection) {
        return std::unexpected<Error>(selection.error());
    }
    const auto done = exportPcapng(*selection, [&output](ByteView bytes) { return output.write(bytes); });
    if (!done) {
        return std::unexpected<Error>(done.error());
    }
    if (done->leftOutAnswers > 0) {
        context.remark("bscope: " + counted(done->leftOutAnswers, "partial response") +
                       " omitted: more bytes arrived after the request was abandoned");
    }
    std::vector<CaptureDiagnostic> remarks = selection->diagnostics();
    if (done->unreadable > 0) {
        remarks.push_back({{Severity::Error,
                            MessageId::Other,
                            {counted(done->unreadable, "exchange") + " could not be read back"},
                            {},
                            {}},
                           0,
                           ConnectionId::None,
                           false});
    }
    return remarks;
}

}  // namespace

const std::vector<std::string>& recordingExportForms() {
    static const std::vector<std::string> kForms{"json", "pcapng", "hex", "vectors"};
    return kForms;
}

RecordingSelection::Options selectionOptions(const CommandContext& context, Filter filter) {
    RecordingSelection::Options options;
    options.capture.messageLimits = context.limits;
    options.capture.schemas = context.choice();
    options.filter = std::move(filter);
    options.keepsSecrets = context.global.unmask;
    return options;
}

bool tellRecordingRemarks(const CommandContext& context, const std::vector<CaptureDiagnostic>& remarks) {
    for (const CaptureDiagnostic& remark : remarks) {
        if (remark.diagnostic.severity == Severity::Error) {
            context.fail(kDataError, captureRemarkLine(remark));
        } else {
            context.remark(captureRemarkLine(remark));
        }
    }
    return std::any_of(remarks.begin(), remarks.end(), isLoss);
}

int exportRecording(const CommandContext& context, std::shared_ptr<const ByteSource> file, RecordingExport what) {
    const bool isPackets = what.form == "pcapng";
    const bool isToStdout = what.output.empty() || what.output == "-";
    if (isPackets && isToStdout && context.streams.outIsTerminal) {
        return context.fail(kUsageError, "pcapng is binary and cannot be written to a terminal; use --output FILE");
    }
    auto output = OutputFile::open(what.output, context.streams.out);
    if (!output) {
        return context.fail(output.error());
    }
    output->makePrivate();
    RecordingSelection::Options options = selectionOptions(context, std::move(what.filter));
    const auto form = std::find_if(kTextForms.begin(), kTextForms.end(),
                                   [&what](const TextExport& known) { return known.name == what.form; });
    const auto remarks = isPackets ? exportPackets(context, std::move(file), std::move(options), *output)
                                   : exportTexts(context, std::move(file), std::move(options), form->text, *output);
    if (!remarks) {
        return context.fail(remarks.error());
    }
    if (const auto finished = output->finish(); !finished) {
        return context.fail(finished.error());
    }
    return tellRecordingRemarks(context, *remarks) ? kDataError : kDone;
}

}  // namespace brokerscope

#include "core/workbench/recordings/exchange_export.h"

#include "core/base/files/byte_source.h"
#include "core/base/files/output_file.h"
#include "core/capture/pcapng_export.h"
#include "core/capture/recorded_exchanges.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/recording/recording_payload.h"
#include "core/text/exchanges/exported_exchange.h"
#include "core/text/record_secrets.h"
#include "core/workbench/files/file_task.h"
#include "core/workbench/recordings/run_recording.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::uint64_t kExportToldEvery = 500;  // exchanges

using FormText = std::string (*)(const ExchangeReading&, const ExportedExchange&);

struct FormRow {
    std::string_view suffix;
    FormText text;  // null: it is no text
};
// By ExchangeForm.
constexpr std::array kExchangeForms{FormRow{"bsrec", nullptr}, FormRow{"jsonl", exchangeJsonLine},
                                    FormRow{"pcapng", nullptr}, FormRow{"txt", exchangeHexText},
                                    FormRow{"jsonl", exchangeVectorLines}};

bool isMasked(const std::shared_ptr<const Exchange>& exchange) {
    return exchange->isRequestMasked || exchange->isResponseMasked;
}

RecordedExchange recordedOf(const ExchangeExport& what, const Exchange& whole) {
    const Exchange exchange =
        what.keepsRecordContents ? whole : withoutRecordContents(*what.registry, whole, what.limits);
    return what.keepsSecrets ? RecordedExchange{exchange, exchange.isRequestMasked, exchange.isResponseMasked}
                             : withoutSecrets(*what.registry, exchange, {}, what.limits);
}

// Hands out a recording piece by piece.
template <typename Append, typename Told>
Result<void> eachBlock(const ExchangeExport& what, const Append& append, const Told& told) {
    const RecordingMarker marker = newMarker();
    const auto block = [&](RecordingKind kind, const ByteBuffer& payload) {
        return append(makeBlock(marker, kind, presentVersion(kind), payload));
    };
    Result<void> written = append(makeRecordingHead(marker));
    if (written) {
        const bool hasAllSecrets = what.keepsSecrets && std::ranges::none_of(what.exchanges, isMasked);
        written = block(RecordingKind::RunHead, runHeadPayload(beginningRun({}, hasAllSecrets)));
    }
    if (written && what.view) {
        written = block(RecordingKind::View, what.view());
    }
    for (std::size_t i = 0; written && i < what.exchanges.size() && told(i); ++i) {
        written = block(RecordingKind::Exchange, exchangePayload(recordedOf(what, *what.exchanges[i])));
    }
    return written ? block(RecordingKind::RunEnd, runEndPayload({what.exchanges.size(), 0})) : written;
}

class ExportTask {
public:
    ExportTask(QPromise<ExportProgress>& promise, const ExchangeExport& what) : m_promise(promise), m_what(what) {}

    void run(const std::string& path) {
        m_progress.masked = static_cast<std::uint64_t>(std::ranges::count_if(m_what.exchanges, isMasked));
        auto output = OutputFile::toFile(path);
        Result<void> done = output ? write(*output) : std::unexpected<Error>(output.error());
        if (done && !m_promise.isCanceled()) {
            done = output->finish();
            m_progress.isDone = done.has_value();
        }
        if (!done) {
            m_progress.failure = done.error();
        }
        m_promise.addResult(m_progress);
    }

private:
    Result<void> write(OutputFile& output) {
        output.makePrivate();
        const FormText text = kExchangeForms[static_cast<std::size_t>(m_what.form)].text;
        return text != nullptr                          ? writeTexts(output, text)
               : m_what.form == ExchangeForm::Recording ? writeRecording(output)
                                                        : writePackets(output);
    }

    // False: it was cancelled.
    bool tell(std::uint64_t written) {
        m_progress.written = written;
        if (written % kExportToldEvery == 0) {
            m_promise.addResult(m_progress);
        }
        return !m_promise.isCanceled();
    }

    Result<void> writeRecording(OutputFile& output) {
        const auto done = eachBlock(
            m_what, [&output](const ByteBuffer& bytes) { return output.write(ByteView(bytes)); },
            [this](std::size_t at) { return tell(at); });
        m_progress.written = m_what.exchanges.size();
        return done;
    }

    ExchangeReading reading() const {
        ExchangeReading reading{m_what.registry, {}, m_what.limits, {}};
        if (!m_what.keepsSecrets) {
            reading.json.mask = true;
            reading.json.inPlace =
                [secrets = std::make_shared<const RecordSecrets>(*m_what.registry, SchemaChoice{}, m_what.limits)](
                    const NodeRef& bytes) { return secrets->inPlace(bytes); };
        }
        return reading;
    }

    Result<void> writeTexts(OutputFile& output, FormText text) {
        const ExchangeReading reading = this->reading();
        for (const auto& exchange : m_what.exchanges) {
            if (!tell(m_progress.written)) {
                break;
            }
            RecordedExchange recorded = recordedOf(m_what, *exchange);
            const bool isRequestMasked = recorded.isRequestMasked;
            const bool isResponseMasked = recorded.isResponseMasked;
            const std::uint64_t number = m_progress.written + m_progress.missing + 1;
            const CapturedExchange captured = capturedExchange(std::move(recorded), exchange->connection, number);
            const std::string lines = text(reading, {captured, number, 0, isRequestMasked, isResponseMasked});
            if (lines.empty()) {
                ++m_progress.missing;
                continue;
            }
            if (const auto written = output.write(lines); !written) {
                return written;
            }
            ++m_progress.written;
        }
        return {};
    }

    Result<void> writePackets(OutputFile& output) {
        const auto isCancelled = [this] { return m_promise.isCanceled(); };
        RecordingSelection::Options options;
        options.capture.messageLimits = m_what.limits;
        options.keepsSecrets = true;  // they are masked already where they are to be
        const auto selection = RecordingSelection::read(
            *m_what.registry, std::make_shared<const MemoryByteSource>(recordingOf(m_what, isCancelled)),
            std::move(options));
        if (!selection) {
            return std::unexpected<Error>(selection.error());
        }
        CancelToken cancel;
        const auto put = [&](ByteView bytes) -> Result<void> {
            if (isCancelled()) {
                cancel.cancel();
            }
            return output.write(bytes);
        };
        const auto done = exportPcapng(*selection, put, cancel);
        if (!done) {
            return std::unexpected<Error>(done.error());
        }
        m_progress.written = done->exchanges;
        m_progress.missing = done->leftOutAnswers + done->unreadable;
        return {};
    }

    QPromise<ExportProgress>& m_promise;
    const ExchangeExport& m_what;
    ExportProgress m_progress;
};

}  // namespace

std::string_view fileSuffix(ExchangeForm form) {
    return kExchangeForms[static_cast<std::size_t>(form)].suffix;
}

ByteBuffer recordingOf(const ExchangeExport& what, const std::function<bool()>& isCancelled) {
    ByteBuffer bytes;
    static_cast<void>(eachBlock(
        what,
        [&bytes](const ByteBuffer& block) {
            bytes.insert(bytes.end(), block.begin(), block.end());
            return Result<void>();
        },
        [&isCancelled](std::size_t) { return !isCancelled || !isCancelled(); }));
    return bytes;
}

QFuture<ExportProgress> exportExchanges(ExchangeExport what, const std::string& path) {
    return startFileTask<ExportProgress>(
        [what = std::move(what), path](QPromise<ExportProgress>& promise) { ExportTask(promise, what).run(path); });
}

}  // namespace brokerscope

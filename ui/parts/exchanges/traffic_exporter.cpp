#include "ui/parts/exchanges/traffic_exporter.h"

#include "ui/models/base/value_format.h"
#include "ui/widgets/behaviour/save_path.h"

#include <array>

namespace brokerscope {
namespace {

// By ExchangeForm.
constexpr std::array kFormNames{
    QT_TRANSLATE_NOOP("TrafficExporter", "Recording"), QT_TRANSLATE_NOOP("TrafficExporter", "JSON lines"),
    QT_TRANSLATE_NOOP("TrafficExporter", "Packet capture (pcapng)"), QT_TRANSLATE_NOOP("TrafficExporter", "Hex dumps"),
    QT_TRANSLATE_NOOP("TrafficExporter", "Test vectors")};

}  // namespace

bool TrafficExporter::start(ExchangeExport what, const QString& path) {
    if (isRunning()) {
        return false;
    }
    const bool isMasked = !what.keepsSecrets;
    const bool isOfMessages = what.form == ExchangeForm::Pcapng;
    m_last = {};
    m_writing.start(
        this, exportExchanges(std::move(what), path.toStdString()),
        [this, path](const ExportProgress& piece) {
            m_last = piece;
            if (!piece.isDone && !piece.failure) {
                Q_EMIT progressed(
                    tr("Writing %1: %2…").arg(path, countText(piece.written, tr("exchange"), tr("exchanges"))));
            }
        },
        [this, path, isMasked, isOfMessages] {
            if (m_last.failure) {
                Q_EMIT finished(false, QString::fromStdString(m_last.failure->text()));
                return;
            }
            if (!m_last.isDone) {
                Q_EMIT finished(false, tr("Cancelled: nothing was written."));
                return;
            }
            QString text =
                tr("%1 written to %2.").arg(countText(m_last.written, tr("exchange"), tr("exchanges")), path);
            text += QLatin1Char(' ') + secretsText(isMasked);
            if (m_last.missing > 0) {
                const QString missing = isOfMessages ? countText(m_last.missing, tr("message"), tr("messages"))
                                                     : countText(m_last.missing, tr("exchange"), tr("exchanges"));
                text += QLatin1Char(' ') + tr("Skipped: %1.").arg(missing);
            }
            Q_EMIT finished(m_last.missing == 0, text);
        });
    return true;
}

QString TrafficExporter::secretsText(bool isMasked) const {
    if (isMasked) {
        return tr("Secrets are masked.");
    }
    return m_last.masked == 0 ? tr("Secrets are included unmasked.")
                              : tr("Secrets are included, except those of %1 that had already been masked.")
                                    .arg(countText(m_last.masked, tr("exchange"), tr("exchanges")));
}

QString exchangeFormName(ExchangeForm form) {
    return TrafficExporter::tr(kFormNames[static_cast<std::size_t>(form)]);
}

QString askForExchangePath(QWidget* parent, ExchangeForm form) {
    const std::string_view suffix = fileSuffix(form);
    const QString ending = QString::fromUtf8(suffix.data(), static_cast<qsizetype>(suffix.size()));
    return askForSavePath(parent,
                          {TrafficExporter::tr("Export shown exchanges"), QStringLiteral("traffic.%1").arg(ending),
                           QStringLiteral("%1 (*.%2)").arg(exchangeFormName(form), ending), ending});
}

}  // namespace brokerscope

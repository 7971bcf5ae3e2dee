#include "ui/parts/exchanges/exchange_texts.h"

#include "core/exchange/summary/exchange_info.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QStringList>

#include <array>
#include <utility>

namespace brokerscope {

namespace {

struct ExchangeTexts {
    Q_DECLARE_TR_FUNCTIONS(Exchanges)
};

QString errorName(const SchemaRegistry& registry, int code) {
    const ErrorCodeInfo* info = registry.errorCode(code);
    return info ? QString::fromStdString(info->name) : ExchangeTexts::tr("unknown error %1").arg(code);
}

QString errorsInWords(const Exchange& exchange) {
    const auto count = exchange.errors.count;
    if (count == 0) {
        return ExchangeTexts::tr("no error");
    }
    return countText(count, ExchangeTexts::tr("error"), ExchangeTexts::tr("errors"));
}

// Those of the decode of the answer.
QString remarksInWords(const Exchange& exchange) {
    return countText(exchange.responseDiagnostics, ExchangeTexts::tr("diagnostic"), ExchangeTexts::tr("diagnostics"));
}

}  // namespace

QString apiText(const SchemaRegistry& registry, const Exchange& exchange) {
    if (exchange.saslMechanism) {
        return ExchangeTexts::tr("SASL token");
    }
    if (!exchange.apiKey) {
        return exchange.isOutage() ? ExchangeTexts::tr("(connect)") : QStringLiteral("?");
    }
    const ApiInfo* api = registry.api(*exchange.apiKey);
    return api ? QString::fromStdString(api->name) : ExchangeTexts::tr("API %1").arg(*exchange.apiKey);
}

QString brokerText(const Exchange& exchange) {
    return exchange.brokerId >= 0 ? ExchangeTexts::tr("broker %1").arg(exchange.brokerId)
                                  : QString::fromStdString(exchange.broker.toString());
}

QString clientIdText(const Exchange& exchange) {
    const std::string_view id = clientIdOf(exchange);
    return QString::fromUtf8(id.data(), static_cast<qsizetype>(id.size()));
}

QString wallTimeText(const Exchange& exchange) {
    if (exchange.times.wallMs <= 0) {
        return {};
    }
    return QDateTime::fromMSecsSinceEpoch(exchange.times.wallMs).toString(QStringLiteral("HH:mm:ss.zzz"));
}

QString millisText(double ms) {
    if (ms < 0) {
        return QStringLiteral("–");
    }
    if (ms >= 10'000) {
        return ExchangeTexts::tr("%1 s").arg(ms / 1000.0, 0, 'f', 1);
    }
    return ExchangeTexts::tr("%1 ms").arg(ms, 0, 'f', ms < 100 ? 1 : 0);
}

QString bytesCountText(std::uint64_t bytes) {
    constexpr double kStep = 1000;
    if (bytes < 1000) {
        return ExchangeTexts::tr("%1 B").arg(bytes);
    }
    const QStringList units{ExchangeTexts::tr("%1 kB"), ExchangeTexts::tr("%1 MB"), ExchangeTexts::tr("%1 GB"),
                            ExchangeTexts::tr("%1 TB")};
    double size = static_cast<double>(bytes) / kStep;
    qsizetype unit = 0;
    for (; size >= kStep - 0.05 && unit + 1 < units.size(); ++unit) {
        size /= kStep;
    }
    return units[unit].arg(size, 0, 'f', 1);
}

QString errorText(const SchemaRegistry& registry, const Exchange& exchange) {
    if (exchange.failure) {
        return QString::fromUtf8(exchange.failure->error.code().data(),
                                 static_cast<qsizetype>(exchange.failure->error.code().size()));
    }
    if (exchange.errors.findings.empty()) {
        return exchange.unread > 0                ? ExchangeTexts::tr("malformed")
               : exchange.responseDiagnostics > 0 ? remarksInWords(exchange)
               : exchange.requestDiagnostics > 0  ? ExchangeTexts::tr("malformed request")
                                                  : QString();
    }
    const QString first = errorName(registry, exchange.errors.findings.front().code);
    const auto others = exchange.errors.count - 1;
    return others == 0 ? first : QStringLiteral("%1 + %2").arg(first).arg(others);
}

QString noAnswerText(const Exchange& exchange) {
    return exchange.saslMechanism ? ExchangeTexts::tr("no response expected")
                                  : ExchangeTexts::tr("no response expected (acks=0)");
}

namespace {

// A rebuilt exchange has a mark of its own.
QString firstNoteText(const Exchange& exchange) {
    for (const Diagnostic& note : exchange.notes) {
        if (&note != rebuiltNote(exchange)) {
            return QString::fromStdString(note.text());
        }
    }
    return {};
}

}  // namespace

QString rebuiltText(const Exchange& exchange) {
    const Diagnostic* note = rebuiltNote(exchange);
    if (note == nullptr) {
        return {};
    }
    Diagnostic shortened = *note;
    std::string& file = shortened.arguments.front();
    file.erase(0, file.find_last_of("/\\") + 1);
    return QString::fromStdString(shortened.text());
}

QString summaryText(const SchemaRegistry& registry, const Exchange& exchange) {
    if (exchange.failure) {
        return QString::fromStdString(exchange.failure->text());
    }
    if (!exchange.errors.findings.empty()) {
        const ErrorFinding& first = exchange.errors.findings.front();
        return QStringLiteral("%1: %2").arg(QString::fromStdString(first.path), errorName(registry, first.code));
    }
    if (exchange.noResponseByDesign) {
        return noAnswerText(exchange);
    }
    if (exchange.unread > 0) {
        return ExchangeTexts::tr("%1 of the response could not be decoded").arg(bytesCountText(exchange.unread));
    }
    if (exchange.responseDiagnostics > 0) {
        return remarksInWords(exchange);
    }
    return firstNoteText(exchange);
}

QString summaryBesideError(const SchemaRegistry& registry, const Exchange& exchange) {
    if (exchange.failure || exchange.errors.findings.empty()) {
        return summaryText(registry, exchange);
    }
    return firstNoteText(exchange);
}

namespace {

constexpr double kLeastMs = 0.05;  // what is shorter says 0.0

// "sent 0.1, waited 2.2"; parts that were not measured are left out.
QString partsText(std::initializer_list<std::pair<QString, double>> parts) {
    QStringList texts;
    for (const auto& [label, ms] : parts) {
        if (ms >= 0) {
            texts.append(QStringLiteral("%1 %2").arg(label).arg(ms, 0, 'f', 1));
        }
    }
    return texts.join(QLatin1String(", "));
}

}  // namespace

QString timingText(const Exchange& exchange) {
    const ExchangeTiming timing = timingOf(exchange.times);
    return partsText({{ExchangeTexts::tr("send"), timing.sendMs},
                      {ExchangeTexts::tr("wait"), timing.waitMs},
                      {ExchangeTexts::tr("receive"), timing.receiveMs}});
}

QString allTimingText(const Exchange& exchange) {
    const ExchangeTiming timing = timingOf(exchange.times);
    const QString before =
        partsText({{ExchangeTexts::tr("connect"), timing.connectMs}, {ExchangeTexts::tr("queue"), timing.queuedMs}});
    const QString own = timingText(exchange);
    return before.isEmpty() || own.isEmpty() ? before + own : before + QLatin1String(", ") + own;
}

QString timeBeforeText(const Exchange& exchange) {
    const ExchangeTiming timing = timingOf(exchange.times);
    const bool isQueued = timing.queuedMs >= kLeastMs;
    return partsText({{ExchangeTexts::tr("connect"), timing.connectMs},
                      {ExchangeTexts::tr("queue"), isQueued ? timing.queuedMs : -1.0}});
}

QString outcomeText(const SchemaRegistry& registry, const Exchange& exchange) {
    if (exchange.failure) {
        return errorText(registry, exchange);
    }
    if (exchange.noResponseByDesign) {
        return noAnswerText(exchange);
    }
    if (exchange.response == nullptr && isRebuilt(exchange)) {
        return ExchangeTexts::tr("result not logged");
    }
    if (exchange.unread > 0) {
        return ExchangeTexts::tr("%1 not decoded").arg(bytesCountText(exchange.unread));
    }
    if (exchange.errors.count == 0 && exchange.responseDiagnostics > 0) {
        return remarksInWords(exchange);
    }
    return exchange.errors.count == 1 ? errorText(registry, exchange) : errorsInWords(exchange);
}

StatusKind outcomeKind(const Exchange& exchange) {
    if (exchange.failure || hasRealErrors(exchange) || exchange.unread > 0 || isMalformed(exchange)) {
        return StatusKind::Error;
    }
    if (exchange.response == nullptr && isRebuilt(exchange)) {
        return StatusKind::Neutral;
    }
    return exchange.responseDiagnostics > 0                           ? StatusKind::Warning
           : exchange.noResponseByDesign || exchange.errors.count > 0 ? StatusKind::Neutral
                                                                      : StatusKind::Ok;
}

QString requestFactsText(const Exchange& exchange) {
    return ExchangeTexts::tr("%1 · %2 · correlation ID %3")
        .arg(isRebuilt(exchange) ? rebuiltText(exchange) : bytesCountText(exchange.requestBytes()),
             brokerText(exchange), QString::number(exchange.correlationId.value_or(-1)));
}

QString missingMessageText(const Exchange& exchange, bool isRequest) {
    if (isRebuilt(exchange) && !exchange.noResponseByDesign) {
        return ExchangeTexts::tr("The log has no body for this message.");
    }
    return isRequest ? ExchangeTexts::tr("No request was seen for this response.")
                     : ExchangeTexts::tr("This request has no response.");
}

QString factsText(const Exchange& exchange) {
    QStringList texts;
    if (isRebuilt(exchange)) {
        texts.append(rebuiltText(exchange));
    } else if (exchange.response) {
        texts.append(bytesCountText(exchange.responseBytes()));
    }
    texts.append(brokerText(exchange));
    if (const double total = timingOf(exchange.times).totalMs; total >= 0) {
        texts.append(millisText(total));
        if (const QString before = timeBeforeText(exchange); !before.isEmpty()) {
            texts.append(ExchangeTexts::tr("%1 ms").arg(before));
        }
    }
    if (exchange.throttleMs.value_or(0) > 0) {
        texts.append(ExchangeTexts::tr("throttled %1").arg(millisText(*exchange.throttleMs)));
    }
    return texts.join(QStringLiteral(" · "));
}

QString resultText(const SchemaRegistry& registry, const Exchange& exchange) {
    return QStringLiteral("%1 · %2").arg(factsText(exchange), outcomeText(registry, exchange));
}

QString reasonText(const Exchange& exchange) {
    if (!exchange.failure) {
        return {};
    }
    QString text = QString::fromStdString(exchange.failure->text());
    if (exchange.failure->cause) {
        const QString cause = QString::fromStdString(exchange.failure->cause->sentence);
        text += text.contains(cause) ? QString() : QLatin1Char(' ') + cause;
    }
    return text.endsWith(QLatin1Char('.')) ? text : text + QLatin1Char('.');
}

QString logLine(const Exchange& exchange) {
    const bool has = exchange.failure && exchange.failure->cause;
    return has ? QString::fromStdString(exchange.failure->cause->logLine) : QString();
}

QString failureText(const Exchange& exchange) {
    const QString line = logLine(exchange);
    return line.isEmpty() ? reasonText(exchange)
                          : ExchangeTexts::tr("%1 Search the broker log for: %2").arg(reasonText(exchange), line);
}

bool isOddlyRead(const Exchange& exchange) {
    return !exchange.failure && exchange.errors.count == 0 && (exchange.unread > 0 || exchange.responseDiagnostics > 0);
}

bool hasProblem(const Exchange& exchange) {
    if (exchange.internal && exchange.failure && exchange.failure->error.id == MessageId::Cancelled) {
        return false;
    }
    // Background requests look for groups and topics that may not exist yet, such as __consumer_offsets on a new
    // cluster.
    const auto isMissing = [&exchange](const ErrorFinding& error) {
        // They also try what older brokers lack, and wait for coordinators that are loading.
        constexpr int kInvalidRequest = 42;
        if ((exchange.apiKey == api_key::kApiVersions && error.code == error_code::kUnsupportedVersion) ||
            (exchange.apiKey == api_key::kDescribeConfigs && error.code == kInvalidRequest) ||
            (exchange.apiKey == api_key::kFindCoordinator && error.code == error_code::kCoordinatorNotAvailable)) {
            return true;
        }
        // The page that lacks something for that reason says so.
        constexpr int kClusterAuthorizationFailed = 31;
        if (error.code == error_code::kTopicAuthorizationFailed ||
            error.code == error_code::kGroupAuthorizationFailed || error.code == kClusterAuthorizationFailed) {
            return true;
        }
        return error.code == (exchange.apiKey == api_key::kMetadata ? error_code::kUnknownTopicOrPartition
                                                                    : error_code::kGroupIdNotFound);
    };
    const bool isProbe = exchange.internal && std::ranges::all_of(exchange.errors.findings, isMissing);
    return exchange.failure || (hasRealErrors(exchange) && !isProbe) || exchange.unread > 0 ||
           exchange.responseDiagnostics > 0 || exchange.requestDiagnostics > 0;
}

}  // namespace brokerscope

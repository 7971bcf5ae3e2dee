#include "ui/pages/traffic/models/exchange_brief.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

template <class Key>
QString briefIn(const std::map<Key, const char*>& briefs, Key key) {
    const auto found = briefs.find(key);
    return found != briefs.end() ? QCoreApplication::translate("ExchangeBrief", found->second) : QString();
}

// Brokers do not tell why they close.
QString briefOf(CloseReason reason) {
    static const std::map<CloseReason, const char*> kBriefs{
        {CloseReason::BadSize, QT_TRANSLATE_NOOP("ExchangeBrief", "size out of range")},
        {CloseReason::EmptyFrame, QT_TRANSLATE_NOOP("ExchangeBrief", "empty frame")},
        {CloseReason::UnreadableHeader, QT_TRANSLATE_NOOP("ExchangeBrief", "malformed header")},
        {CloseReason::UnknownApi, QT_TRANSLATE_NOOP("ExchangeBrief", "unknown API")},
        {CloseReason::RemovedApi, QT_TRANSLATE_NOOP("ExchangeBrief", "removed API")},
        {CloseReason::DisabledApi, QT_TRANSLATE_NOOP("ExchangeBrief", "API not enabled")},
        {CloseReason::UnsupportedVersion, QT_TRANSLATE_NOOP("ExchangeBrief", "version not supported")},
        {CloseReason::RefusedVersion, QT_TRANSLATE_NOOP("ExchangeBrief", "version rejected")},
        {CloseReason::MalformedBody, QT_TRANSLATE_NOOP("ExchangeBrief", "malformed body")},
        {CloseReason::UnexpectedClose, QT_TRANSLATE_NOOP("ExchangeBrief", "closed without response")}};
    return briefIn(kBriefs, reason);
}

QString briefOf(MessageId id) {
    static const std::map<MessageId, const char*> kBriefs{
        {MessageId::ConnectRefused, QT_TRANSLATE_NOOP("ExchangeBrief", "cannot connect")},
        {MessageId::HostUnknown, QT_TRANSLATE_NOOP("ExchangeBrief", "host not found")},
        {MessageId::TimedOut, QT_TRANSLATE_NOOP("ExchangeBrief", "timed out")},
        {MessageId::NotKafka, QT_TRANSLATE_NOOP("ExchangeBrief", "not Kafka protocol")},
        {MessageId::AnswerMalformed, QT_TRANSLATE_NOOP("ExchangeBrief", "malformed response")},
        {MessageId::AnswerLate, QT_TRANSLATE_NOOP("ExchangeBrief", "late response")},
        {MessageId::CorrelationUnexpected, QT_TRANSLATE_NOOP("ExchangeBrief", "unexpected correlation ID")},
        {MessageId::CorrelationDuplicate, QT_TRANSLATE_NOOP("ExchangeBrief", "duplicate correlation ID")},
        {MessageId::ApiVersionsFallback, QT_TRANSLATE_NOOP("ExchangeBrief", "v0 fallback")},
        {MessageId::SaslToken, QT_TRANSLATE_NOOP("ExchangeBrief", "token hidden")}};
    return briefIn(kBriefs, id);
}

}  // namespace

QString alterationText(const Exchange& exchange) {
    const auto found =
        std::ranges::find_if(exchange.notes, [](const Diagnostic& note) { return note.code().starts_with("PROXY_"); });
    return found != exchange.notes.end() ? QString::fromStdString(found->text()) : QString();
}

QString briefText(const Exchange& exchange) {
    if (const auto& failed = exchange.failure) {
        return failed->cause ? briefOf(failed->cause->reason) : briefOf(failed->error.id);
    }
    return exchange.notes.empty() ? QString() : briefOf(exchange.notes.front().id);
}

}  // namespace brokerscope

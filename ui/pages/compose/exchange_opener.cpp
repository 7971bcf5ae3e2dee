#include "ui/pages/compose/exchange_opener.h"

#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/topic_names.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {
namespace {

ComposedRequest requestOfExchange(const Exchange& exchange, const OpenedRequest& opened, const std::string& target,
                                  bool addsNames) {
    ComposedRequest request;
    request.apiKey = exchange.apiKey.value_or(-1);
    request.target = target.empty() ? "auto" : target;
    request.delivery = exchange.annotation != nullptr ? exchange.annotation->delivery : Delivery();
    if (opened.drafts) {
        request.version = opened.tree->layouts.back()->version;
        request.header = std::move(opened.drafts->header);
        request.body = std::move(opened.drafts->body);
        if (const auto& names = exchange.topicNames; names != nullptr && addsNames) {
            addTopicNames(request.body->root, [&names](const Uuid& id) { return names->name(id).value_or(""); });
        }
    } else {
        request.raw = *opened.tree->bytes;
    }
    return request;
}

}  // namespace

ExchangeOpener::ExchangeOpener(CurrentTab& current, TabController& tabs, MessageBar& messages, QObject* parent)
    : QObject(parent), m_current(current), m_tabs(tabs), m_messages(messages) {
    connect(&tabs, &TabController::currentChanged, this, [this] { m_opening = nullptr; });
}

void ExchangeOpener::openExchange(const std::shared_ptr<const Exchange>& exchange) {
    openFrame(exchange, {}, [this, exchange](const OpenedRequest& opened) {
        if (opened.response != nullptr) {
            const BrokerInfo broker{exchange->brokerId, exchange->broker, std::nullopt, false};
            m_current.showResponse(
                {.result = {exchange, opened.tree, opened.response, broker, {}, {}}, .isCaptured = true});
        } else {
            m_current.showPlaceholder(
                tr("Request loaded from %1. Edit it or send it again.").arg(wallTimeText(*exchange)));
        }
        if (exchange->isRequestMasked) {
            m_messages.showMessage(StatusKind::Warning, tr("Secrets in this request are masked with *."),
                                   tr("Enter them, or turn on Show secrets in Traffic and reopen the request."));
        }
    });
}

void ExchangeOpener::openPausedExchange(const std::shared_ptr<const Exchange>& exchange) {
    openFrame(exchange, {}, [this](const OpenedRequest& /*opened*/) {
        m_current.showPlaceholder(
            tr("Edit the paused request and click Forward edited. Its response appears in Traffic."));
    });
}

void ExchangeOpener::restoreExchange(const std::shared_ptr<const Exchange>& exchange, bool isMasked) {
    // Only here: the target of somebody's recording is of another cluster.
    const std::string target = exchange->annotation != nullptr ? exchange->annotation->target : std::string();
    const auto show = [this, exchange, isMasked](const OpenedRequest& opened) {
        m_current.showResponse(historyResponse(exchange, opened.tree, opened.response));
        if (m_current.cluster().snapshot != nullptr) {
            Q_EMIT topicIdsOutdated();
        }
        if (isMasked) {
            m_messages.showMessage(StatusKind::Warning,
                                   tr("The history does not store secrets. They are masked with * in this request."),
                                   tr("Enter them again before sending."));
        }
    };
    openFrame(exchange, target, show, true);
}

void ExchangeOpener::sendAgain(const std::shared_ptr<const Exchange>& exchange, bool toItsBroker) {
    const std::string target = toItsBroker && exchange->brokerId >= 0 ? std::to_string(exchange->brokerId) : "";
    openFrame(exchange, target, [this, exchange](const OpenedRequest& /*opened*/) {
        if (exchange->isRequestMasked || exchange->saslMechanism) {
            Q_EMIT failed(
                tr("The request was not sent: its secrets are masked or belong to another login. To resend secrets "
                   "from this session, turn on Show secrets in Traffic."));
        } else {
            Q_EMIT sendRequested();
        }
    });
}

void ExchangeOpener::openFrame(const std::shared_ptr<const Exchange>& exchange, const std::string& target,
                               std::function<void(const OpenedRequest& opened)> then, bool addsNames) {
    if (!exchange->request) {
        Q_EMIT failed(rebuiltText(*exchange).isEmpty() ? tr("This exchange has a response but no request.")
                                                       : tr("The log has no body for this request."));
        return;
    }
    m_opening = exchange;
    whenDone(openRequest(m_current.context(), exchange), this,
             [this, exchange, target, addsNames, then = std::move(then)](const OpenedRequest& opened) {
                 if (m_opening != exchange) {
                     return;  // something else has been chosen meanwhile
                 }
                 m_tabs.openComposed(requestOfExchange(*exchange, opened, target, addsNames), {});
                 then(opened);
                 if (const QString rebuilt = rebuiltText(*exchange); !rebuilt.isEmpty()) {
                     m_messages.showMessage(
                         StatusKind::Info, tr("This exchange was %1.").arg(rebuilt),
                         tr("Logs omit records and may redact values. Check the request before sending."));
                 }
                 Q_EMIT exchangeOpened();
             });
}

}  // namespace brokerscope

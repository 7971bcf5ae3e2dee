#include "core/exchange/connection/unanswered_request.h"

#include "core/exchange/sasl_token.h"

namespace brokerscope {

TransportError whyUnanswered(const SchemaRegistry& registry, const TransportError& error, const Exchange& exchange,
                             const ClosingPeer& peer, bool isOldest) {
    if (error.error.id != MessageId::ConnectionClosed) {
        return error;
    }
    TransportError closed = error;
    if (exchange.response) {
        closed.cause =
            CloseCause{CloseReason::UnexpectedClose,
                       "it stopped after " + std::to_string(exchange.response->size()) + " bytes of the response",
                       {}};
    } else if (exchange.saslMechanism == kUnknownSaslMechanism) {
        // The usual sentence quotes the first bytes as API key and version.
        closed.cause = CloseCause{
            closeCause(registry, *exchange.request, peer).reason, "the frame has no valid request header", {}};
    } else if (exchange.saslMechanism) {
        closed.cause =
            CloseCause{CloseReason::UnexpectedClose, "brokers close the connection when they reject a SASL token", {}};
    } else if (!isOldest) {
        closed.cause =
            CloseCause{CloseReason::UnexpectedClose, "an earlier request on this connection was rejected", {}};
    } else {
        closed.cause = closeCause(registry, *exchange.request, peer);
    }
    closed.error.arguments = {exchange.broker.toString(), closed.cause->sentence};
    return closed;
}

}  // namespace brokerscope

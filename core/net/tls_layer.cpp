#include "core/net/tls_layer.h"

namespace brokerscope {

TlsLayer::TlsLayer(std::shared_ptr<const TlsContext> context, const Endpoint& broker, StepObserver observer)
    : m_session(std::move(context), broker.host, broker.toString()), m_observer(std::move(observer)) {}

LayerOutput TlsLayer::received(ByteView bytes) {
    return convert(m_session.receive(bytes));
}

LayerOutput TlsLayer::send(ByteView bytes) {
    return convert(m_session.send(bytes));
}

std::optional<TransportError> TlsLayer::closed() {
    return convert({{}, {}, m_session.explainClose()}).failure;
}

LayerOutput TlsLayer::convert(TlsSession::Output output) {
    LayerOutput converted{std::move(output.toPeer), std::move(output.plaintext), false, std::nullopt};
    if (output.failure) {
        converted.failure = {std::move(*output.failure), std::nullopt};
    } else if (!m_isReady && m_session.isEstablished()) {
        converted.ready = m_isReady = true;
    }
    if (m_observer && (converted.ready || converted.failure)) {
        m_observer(ConnectionStep::Tls, converted.ready, m_session.details());
    }
    return converted;
}

}  // namespace brokerscope

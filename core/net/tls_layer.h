#pragma once

#include "core/exchange/brokers/endpoint.h"
#include "core/net/byte_layer.h"
#include "core/security/tls/tls_session.h"

namespace brokerscope {

// A TlsSession as the layer at the socket.
class TlsLayer : public ByteLayer {
public:
    // `observer` gets the step Tls; it may be empty.
    TlsLayer(std::shared_ptr<const TlsContext> context, const Endpoint& broker, StepObserver observer);

    LayerOutput start() override { return received({}); }
    LayerOutput received(ByteView bytes) override;
    LayerOutput send(ByteView bytes) override;
    std::optional<TransportError> closed() override;

private:
    LayerOutput convert(TlsSession::Output output);

    TlsSession m_session;
    StepObserver m_observer;
    bool m_isReady = false;
};

}  // namespace brokerscope

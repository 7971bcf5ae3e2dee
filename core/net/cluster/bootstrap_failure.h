#pragma once

#include "core/exchange/brokers/endpoint.h"
#include "core/exchange/transport_error.h"

#include <vector>

namespace brokerscope {

struct AddressFailure {
    Endpoint address;
    TransportError error;
};

// Why none of the bootstrap addresses could be used; `failures` are theirs, in the order in which they were tried. One
// failure is itself, and so is the first TLS or SASL failure or mismatch among several; others become NoBroker with the
// address and reason of each, none NoBroker.
TransportError bootstrapFailure(const std::vector<AddressFailure>& failures);

}  // namespace brokerscope

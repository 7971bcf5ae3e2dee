#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/exchange/exchange.h"
#include "core/net/cluster/bootstrap_failure.h"

namespace brokerscope {

// A bootstrap server that responds to ApiVersions and accepts the login, but gives no usable Metadata.
struct MetadataFailure {
    Endpoint address;
    std::shared_ptr<const BrokerVersions> versions;  // null: the cluster was known before
    Error error;
    std::shared_ptr<const Exchange> exchange = {};  // null: the request was not sent
    std::vector<AddressFailure> unusable = {};      // addresses that were tried before it
    std::string hint = {};                          // the encoding mistake in its response; empty: none is known
};

}  // namespace brokerscope

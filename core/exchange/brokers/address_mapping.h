#pragma once

#include "core/exchange/brokers/endpoint.h"

#include <map>

namespace brokerscope {

// Where to connect instead of an address (--resolve). Port 0 stands for `*`. On the left, `*` matches any port, or any
// part of the host; on the right it keeps the host or the port.
using AddressMappings = std::map<Endpoint, Endpoint>;

// The most specific mapping applies: an exact host before a pattern, a longer pattern before a shorter one, and then an
// exact port before `*`. Without a match, `address` itself.
Endpoint mappedAddress(const AddressMappings& mappings, const Endpoint& address);

// "HOST:PORT=HOST:PORT". Errors: InvalidValue of `what`.
Result<std::pair<Endpoint, Endpoint>> parseAddressMapping(const std::string& what, const std::string& text);
std::string addressMappingText(const Endpoint& from, const Endpoint& to);

}  // namespace brokerscope

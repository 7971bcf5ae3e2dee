#pragma once

#include "core/exchange/brokers/endpoint.h"

namespace brokerscope {

// A SOCKS5 server (RFC 1928) that opens the connections to brokers and resolves their names. A value.
struct Socks5Proxy {
    Endpoint address;
    std::string user = {};  // empty: no authentication
    std::string password = {};

    // "[USER[:PASSWORD]@]HOST:PORT", optionally after "socks5://" or "socks5h://". Errors: InvalidValue of `what`,
    // which does not repeat the credentials.
    static Result<Socks5Proxy> parse(const std::string& what, std::string_view text);
    // Without the password.
    std::string toString() const { return (user.empty() ? "" : user + '@') + address.toString(); }
};

}  // namespace brokerscope

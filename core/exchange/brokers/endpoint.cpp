#include "core/exchange/brokers/endpoint.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::unexpected<Error> notAnEndpoint(std::string_view text) {
    return failure(MessageId::InvalidValue, {"address", std::string(text), "HOST:PORT"});
}

}  // namespace

std::string Endpoint::toString() const {
    const bool isIpv6 = host.find(':') != std::string::npos;
    return (isIpv6 ? '[' + host + ']' : host) + ':' + std::to_string(port);
}

Result<Endpoint> Endpoint::parse(std::string_view text) {
    const std::string_view whole = trimmed(text);
    const std::size_t colon = whole.rfind(':');
    if (colon == std::string_view::npos) {
        return notAnEndpoint(text);
    }
    std::string_view host = whole.substr(0, colon);
    const std::string_view digits = whole.substr(colon + 1);
    const bool bracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
    if (bracketed) {
        host = host.substr(1, host.size() - 2);
    }
    const bool hasInnerColon = host.find(':') != std::string_view::npos;
    const auto port = parseInteger<std::uint16_t>(digits).value_or(0);
    if (host.empty() || hasInnerColon != bracketed || port == 0 ||
        host.find_first_of(" \t/[]") != std::string_view::npos) {
        return notAnEndpoint(text);
    }
    return Endpoint{std::string(host), port};
}

Result<std::vector<Endpoint>> Endpoint::parseList(std::string_view text) {
    std::vector<Endpoint> endpoints;
    while (true) {
        const std::size_t comma = text.find(',');
        Result<Endpoint> endpoint = parse(text.substr(0, comma));
        if (!endpoint) {
            return std::unexpected(endpoint.error());
        }
        endpoints.push_back(std::move(*endpoint));
        if (comma == std::string_view::npos) {
            return endpoints;
        }
        text.remove_prefix(comma + 1);
    }
}

}  // namespace brokerscope

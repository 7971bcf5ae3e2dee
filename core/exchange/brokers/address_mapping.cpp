#include "core/exchange/brokers/address_mapping.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {
namespace {

bool matchesHost(std::string_view pattern, std::string_view host) {
    const std::size_t star = pattern.find('*');
    return star == std::string_view::npos
               ? pattern == host
               : host.size() + 1 >= pattern.size() && host.starts_with(pattern.substr(0, star)) &&
                     host.ends_with(pattern.substr(star + 1));
}

auto specificity(const Endpoint& pattern) {
    return std::tuple(pattern.host.find('*') == std::string::npos, pattern.host.size(), pattern.port != 0);
}

Result<Endpoint> parseMappingSide(std::string text) {
    text.erase(text.find_last_not_of(" \t\r\n") + 1);
    if (!text.ends_with(":*")) {
        return Endpoint::parse(text);
    }
    text.back() = '1';
    return Endpoint::parse(text).transform([](const Endpoint& address) { return Endpoint{address.host, 0}; });
}

std::string mappingSideText(const Endpoint& side) {
    std::string text = side.toString();
    text.back() = side.port == 0 ? '*' : text.back();
    return text;
}

}  // namespace

Endpoint mappedAddress(const AddressMappings& mappings, const Endpoint& address) {
    const AddressMappings::value_type* best = nullptr;
    for (const auto& mapping : mappings) {
        const Endpoint& from = mapping.first;
        if ((from.port == 0 || from.port == address.port) && matchesHost(from.host, address.host) &&
            (best == nullptr || specificity(from) > specificity(best->first))) {
            best = &mapping;
        }
    }
    const Endpoint& to = best != nullptr ? best->second : address;
    return {to.host == "*" ? address.host : to.host, to.port == 0 ? address.port : to.port};
}

Result<std::pair<Endpoint, Endpoint>> parseAddressMapping(const std::string& what, const std::string& text) {
    const std::size_t equals = text.find('=');
    const auto from = parseMappingSide(text.substr(0, equals));
    const auto to = parseMappingSide(equals == std::string::npos ? std::string() : text.substr(equals + 1));
    if (!from || !to) {
        return failure(MessageId::InvalidValue, {what, text, "HOST:PORT=HOST:PORT"});
    }
    if (std::ranges::count(from->host, '*') > 1 || (to->host != "*" && to->host.find('*') != std::string::npos)) {
        return failure(MessageId::InvalidValue,
                       {what, text, "a mapping with one * in the left host, or * for the whole right host"});
    }
    return std::pair{*from, *to};
}

std::string addressMappingText(const Endpoint& from, const Endpoint& to) {
    return mappingSideText(from) + '=' + mappingSideText(to);
}

}  // namespace brokerscope

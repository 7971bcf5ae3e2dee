// --resolve and --socks5: what is accepted reads the same from its own text.
#include "core/exchange/brokers/address_mapping.h"
#include "core/exchange/brokers/socks5_proxy.h"

#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string text(data, data + size);
    if (const auto mapping = parseAddressMapping({}, text)) {
        if (parseAddressMapping({}, addressMappingText(mapping->first, mapping->second)) != mapping ||
            mappedAddress({*mapping}, {"broker", 9092}).port == 0) {
            std::abort();
        }
    }
    if (const auto proxy = Socks5Proxy::parse({}, text)) {
        const auto again = Socks5Proxy::parse({}, proxy->toString());
        if (!again || again->address != proxy->address || again->user != proxy->user || !again->password.empty()) {
            std::abort();
        }
    }
    return 0;
}

#include "core/exchange/brokers/socks5_proxy.h"

#include <algorithm>

namespace brokerscope {

Result<Socks5Proxy> Socks5Proxy::parse(const std::string& what, std::string_view text) {
    constexpr std::size_t kMaxCredentialBytes = 255;  // RFC 1929
    for (const std::string_view scheme : {"socks5://", "socks5h://"}) {
        text.remove_prefix(text.starts_with(scheme) ? scheme.size() : 0);
    }
    const std::size_t at = text.rfind('@');
    const bool hasLogin = at != std::string_view::npos;
    const std::string_view login = text.substr(0, hasLogin ? at : 0);
    const std::string_view user = login.substr(0, login.find(':'));
    const std::string_view password = login.substr(std::min(user.size() + 1, login.size()));
    text.remove_prefix(hasLogin ? at + 1 : 0);
    const auto address = Endpoint::parse(text);
    if (!address || (hasLogin && user.empty()) || std::max(user.size(), password.size()) > kMaxCredentialBytes) {
        // Without "@", what follows a colon may be a password.
        const std::size_t colon = text.find(':');
        const std::string shown = hasLogin ? "…@" + std::string(text)
                                           : std::string(text.substr(0, colon)) + (colon < text.size() ? ":…" : "");
        return failure(MessageId::InvalidValue, {what, shown, "[USER:PASSWORD@]HOST:PORT"});
    }
    return Socks5Proxy{*address, std::string(user), std::string(password)};
}

}  // namespace brokerscope

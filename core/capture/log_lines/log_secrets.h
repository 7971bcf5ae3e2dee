#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// The text with *** for what looks like a credential: the value of a key such as password, secret or token, the
// password in a URL, an authorization header, a JSON web token or a private key. A secret without such a sign stays.
std::string maskedCredentials(std::string_view text);

}  // namespace brokerscope

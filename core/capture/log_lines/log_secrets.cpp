#include "core/capture/log_lines/log_secrets.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/capture/log_lines/keyed_values.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// The ends of key names.
constexpr auto kSecretKeyEnds = std::to_array<std::string_view>(
    {"password",      "passwd",      "passphrase", "pwd",       "secret",     "token",      "credentials",
     "authorization", "user.info",   "user_info",  "apikey",    "api_key",    "api-key",    "api.key",
     "accesskey",     "access_key",  "access.key", "secretkey", "secret_key", "secret.key", "keystore.key",
     "key.pem",       "authbytes",   "auth_bytes", "hmac",      "_pass",      ".pass",      "-pass",
     "privatekey",    "private_key", "accountkey"});
constexpr std::string_view kBareSecretEnds = " \t\r\n\"";
constexpr std::size_t kMaxUserInfoBytes = 1024;
constexpr std::size_t kMaxSettingBytes = 64;

struct SecretSpan {
    std::size_t start = 0;
    std::size_t end = 0;  // 0: there is none
};

// A quote may be escaped by any wrapper: \" in JSON, "" in CSV.
SecretSpan secretValueAt(std::string_view text, std::size_t start) {
    const std::size_t content = std::min(text.find_first_not_of("\\\"'", start), text.size());
    if (const std::string_view quote = text.substr(start, content - start); !quote.empty()) {
        const bool isEmpty = quote.size() - static_cast<std::size_t>(std::ranges::count(quote, '\\')) > 1 &&
                             text.substr(content, 1).find_first_of(",;}) ") == 0;
        if (isEmpty) {
            return {};
        }
        std::size_t end = text.find(quote, content);
        while (end != std::string_view::npos && text[end - 1] == '\\') {
            end = text.find(quote, end + 1);
        }
        return {content, end};
    }
    if (text.substr(start).starts_with('[')) {
        return {start + 1, text.find(']', start)};
    }
    for (const std::string_view scheme : {"basic ", "bearer "}) {
        start += text.substr(start).starts_with(scheme) ? scheme.size() : 0;
    }
    return {start, text.substr(start).starts_with("-----") ? text.size() : text.find_first_of(kBareSecretEnds, start)};
}

// `text` is in lower case.
SecretSpan secretAt(std::string_view text, std::size_t at) {
    const std::string_view rest = text.substr(at);
    if (rest.starts_with("://")) {
        std::string_view authority = rest.substr(0, kMaxUserInfoBytes);
        authority = authority.substr(0, authority.find_first_of(kBareSecretEnds));
        const std::size_t colon = authority.find(':', 1);
        const std::size_t host = authority.rfind('@');
        return host != std::string_view::npos && colon < host ? SecretSpan{at + colon + 1, at + host} : SecretSpan();
    }
    if (rest.starts_with(':') || rest.starts_with('=')) {
        const std::string_view key = text.substr(0, text.substr(0, at).find_last_not_of(" \\\"'") + 1);
        // A logged request has a setting's name and its value in two fields.
        const std::string_view setting = key.ends_with("value")
                                             ? key.substr(key.size() - std::min(key.size(), kMaxSettingBytes))
                                             : std::string_view();
        // PLAIN's JAAS entry has user_NAME="PASSWORD".
        const std::string_view tail = key.substr(key.size() - std::min(key.size(), kMaxSettingBytes));
        const std::string_view word = tail.substr(tail.find_last_of(" \t\"'") + 1);
        // The signature of an Azure shared access token.
        const bool isSignature = word == "sig" || word.ends_with("&sig") || word.ends_with("?sig");
        const bool isSecret = word == "pass" || isSignature || (word.starts_with("user_") && rest.starts_with('=')) ||
                              std::ranges::any_of(kSecretKeyEnds, [key, setting](auto end) {
                                  return key.ends_with(end) || setting.find(end) != std::string_view::npos;
                              });
        return isSecret ? secretValueAt(text, std::min(text.find_first_not_of(" >", at + 1), text.size()))
                        : SecretSpan();
    }
    if (at > 0 && isLogWordCharacter(text[at - 1])) {
        return {};
    }
    if (rest.starts_with("private key-----")) {
        return {at, text.find("-----end", at)};
    }
    return rest.starts_with("eyj") || rest.starts_with("bearer ") ? secretValueAt(text, at) : SecretSpan();
}

// JSON writers may escape any character as \u00XX.
std::string withoutAsciiEscapes(std::string_view text) {
    constexpr std::string_view kEscape = "\\u00";
    constexpr std::size_t kEscapeBytes = 6;
    std::string plain;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::string_view escape = text.substr(at, kEscapeBytes);
        int code = 0;
        if (escape.starts_with(kEscape)) {
            code = leadingInteger<int>(escape.substr(kEscape.size()), kHexBase).value_or(0);
        }
        const bool isEscape = code >= ' ' && code <= '~';
        plain += isEscape ? static_cast<char>(code) : text[at];
        at += isEscape ? kEscapeBytes - 1 : 0;
    }
    return plain;
}

}  // namespace

std::string maskedCredentials(std::string_view text) {
    const std::string unescaped = withoutAsciiEscapes(text);
    text = unescaped;
    const std::string lowered = asciiLowered(text);
    std::string masked;
    for (std::size_t at = 0; at < text.size();) {
        if (const SecretSpan secret = secretAt(lowered, at); secret.end > secret.start) {
            masked.append(text.substr(at, secret.start - at)).append("***");
            at = secret.end;
        } else {
            masked += text[at++];
        }
    }
    return masked;
}

}  // namespace brokerscope

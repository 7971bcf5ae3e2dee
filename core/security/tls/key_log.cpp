#include "core/security/tls/key_log.h"

#include "core/base/files/text_decoder.h"
#include "core/base/hex.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <cstdlib>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxKeyLogBytes = 64U << 20U;

}  // namespace

Result<KeyLog> KeyLog::forCapture(const std::string& capturePath, const std::string& named) {
    KeyLog log;
    if (named.empty()) {
        const char* fromEnvironment = std::getenv("SSLKEYLOGFILE");
        for (const std::string& path :
             {std::string(fromEnvironment != nullptr ? fromEnvironment : ""), capturePath + ".keylog"}) {
            log.add(readSecurityFile(path, kMaxKeyLogBytes).value_or(""));
        }
        return log;
    }
    return readSecurityFile(named, kMaxKeyLogBytes).and_then([&](const std::string& text) -> Result<KeyLog> {
        log.add(text);
        if (log.isEmpty()) {
            if (const auto decoded = decodeConfigText(text, named); !decoded) {
                return std::unexpected(decoded.error());
            }
            return securityError(MessageId::BadConfig, named + " has no TLS secrets",
                                 "docs/reference/inputs.md shows how to get a key log.");
        }
        return std::move(log);
    });
}

void KeyLog::add(std::string_view text) {
    constexpr std::string_view kMasterKey = "Master-Key:";
    TextDecoder decoder;
    for (const std::string& line : splitList(decoder.decode(text, true), "\r\n")) {
        const std::vector<std::string> words = splitList(line, " \t");
        if (words.size() != 3 || line.starts_with('#')) {
            continue;
        }
        const bool isBySession = words[2].starts_with(kMasterKey);
        const auto secret = fromHex(std::string_view(words[2]).substr(isBySession ? kMasterKey.size() : 0));
        if (!secret || secret->empty()) {
            continue;
        }
        if (isBySession) {
            m_sessionSecrets.push_back(*secret);
        } else if (const auto random = fromHex(words[1])) {
            m_secrets.insert_or_assign(words[0] + ' ' + toHex(*random), *secret);
        }
    }
}

const ByteBuffer* KeyLog::find(std::string_view label, ByteView clientRandom) const {
    const auto found = m_secrets.find(std::string(label) + ' ' + toHex(clientRandom));
    return found == m_secrets.end() ? nullptr : &found->second;
}

}  // namespace brokerscope

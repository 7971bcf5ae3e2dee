#pragma once

#include "core/base/error.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// TLS secrets in the NSS key log format (RFC 9850), one to a line:
//   LABEL clientRandom:hex secret:hex    |    RSA Session-ID:hex Master-Key:hex
// The second form is what the Java agent extract-tls-secrets writes for TLS 1.2. Other lines are ignored. A value.
class KeyLog {
public:
    // The file that is named; without a name, those of $SSLKEYLOGFILE and of `capturePath` + ".keylog" that exist.
    // Errors: BadConfig for a named file that cannot be read or has no secret.
    static Result<KeyLog> forCapture(const std::string& capturePath, const std::string& named = {});

    void add(std::string_view text);
    bool isEmpty() const { return m_secrets.empty() && m_sessionSecrets.empty(); }
    const ByteBuffer* find(std::string_view label, ByteView clientRandom) const;  // null: there is none
    // Master secrets that are logged by session id, which a resumed or ticketed session does not show.
    const std::vector<ByteBuffer>& sessionSecrets() const { return m_sessionSecrets; }

private:
    std::map<std::string, ByteBuffer> m_secrets;  // by label and client random
    std::vector<ByteBuffer> m_sessionSecrets;
};

}  // namespace brokerscope

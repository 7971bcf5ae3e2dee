#pragma once

#include "core/security/digest.h"

#include <optional>

namespace brokerscope {

struct TlsSuite {
    enum class Aead : std::uint8_t { Aes128Gcm, Aes256Gcm, ChaCha20Poly1305 };

    Aead aead = Aead::Aes128Gcm;
    bool isTls13 = false;

    // By its number in the ServerHello. Nothing for a suite without one of these ciphers.
    static std::optional<TlsSuite> of(std::uint64_t number);
};

// Decrypts the records of one direction, in their order. A value.
class TlsRecordCipher {
public:
    // RFC 8446, 7.3.
    static TlsRecordCipher ofTrafficSecret(TlsSuite suite, ByteView secret);
    // RFC 5246, 6.3. `randoms`: the server's, then the client's.
    static TlsRecordCipher ofMasterSecret(TlsSuite suite, ByteView secret, ByteView randoms, bool isClient);

    // `record` has its header. Nothing if it is not authentic; then the sequence number stays. In TLS 1.3 the content
    // type and the padding are still at the end.
    std::optional<ByteBuffer> open(ByteView record);
    // TLS 1.3: the cipher after a KeyUpdate.
    TlsRecordCipher updated() const;

private:
    TlsSuite m_suite;
    ByteBuffer m_secret;
    ByteBuffer m_key;
    ByteBuffer m_iv;
    std::uint64_t m_sequence = 0;
};

}  // namespace brokerscope

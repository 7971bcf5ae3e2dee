#include "core/security/tls/tls_record_cipher.h"

#include "core/security/byte_cursor.h"
#include "core/security/openssl_handle.h"

#include <algorithm>
#include <array>
#include <openssl/evp.h>

namespace brokerscope {
namespace {

using Aead = TlsSuite::Aead;

constexpr std::size_t kRecordHeaderBytes = 5;
constexpr std::size_t kAeadNonceBytes = 12;
constexpr std::size_t kAeadTagBytes = 16;

constexpr auto kAeadOfSuite = std::to_array<std::pair<std::uint16_t, Aead>>({
    {0x1301, Aead::Aes128Gcm},
    {0x1302, Aead::Aes256Gcm},
    {0x1303, Aead::ChaCha20Poly1305},
    {0x009c, Aead::Aes128Gcm},
    {0x009e, Aead::Aes128Gcm},
    {0xc02b, Aead::Aes128Gcm},
    {0xc02f, Aead::Aes128Gcm},
    {0x009d, Aead::Aes256Gcm},
    {0x009f, Aead::Aes256Gcm},
    {0xc02c, Aead::Aes256Gcm},
    {0xc030, Aead::Aes256Gcm},
    {0xcca8, Aead::ChaCha20Poly1305},
    {0xcca9, Aead::ChaCha20Poly1305},
    {0xccaa, Aead::ChaCha20Poly1305},
});

DigestKind suiteDigest(TlsSuite suite) {
    return suite.aead == Aead::Aes256Gcm ? DigestKind::Sha384 : DigestKind::Sha256;
}

std::size_t suiteKeyBytes(TlsSuite suite) {
    return suite.aead == Aead::Aes128Gcm ? 16 : 32;
}

// HKDF-Expand-Label without a context, for at most one block of the digest.
ByteBuffer expandLabel(TlsSuite suite, ByteView secret, const std::string& label, std::size_t size) {
    const std::string name = "tls13 " + label;
    const std::string info =
        std::string{'\0', static_cast<char>(size), static_cast<char>(name.size())} + name + '\0' + '\x01';
    ByteBuffer block = hmac(suiteDigest(suite), secret, asBytes(info));
    block.resize(size);
    return block;
}

ByteBuffer bigEndianBytes(std::uint64_t value, std::size_t size) {
    ByteBuffer bytes(size);
    for (std::size_t i = 0; i < size; ++i) {
        bytes[size - 1 - i] = static_cast<std::uint8_t>(value >> (8 * i));
    }
    return bytes;
}

std::optional<ByteBuffer> openAead(Aead aead, ByteView key, ByteView nonce, ByteView associated, ByteView sealed) {
    constexpr std::array kCiphers{EVP_aes_128_gcm, EVP_aes_256_gcm, EVP_chacha20_poly1305};
    const OpenSslHandle<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> context(EVP_CIPHER_CTX_new());
    // Decrypted in place.
    ByteBuffer bytes(sealed.begin(), sealed.end());
    const auto size = static_cast<int>(sealed.size() - kAeadTagBytes);
    int written = 0;
    const bool isAuthentic =
        EVP_DecryptInit_ex(context.get(), kCiphers[static_cast<std::size_t>(aead)](), nullptr, key.data(),
                           nonce.data()) == 1 &&
        EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_SET_TAG, kAeadTagBytes, bytes.data() + size) == 1 &&
        EVP_DecryptUpdate(context.get(), nullptr, &written, associated.data(), static_cast<int>(associated.size())) ==
            1 &&
        EVP_DecryptUpdate(context.get(), bytes.data(), &written, bytes.data(), size) == 1 &&
        EVP_DecryptFinal_ex(context.get(), bytes.data() + size, &written) == 1;
    ERR_clear_error();
    bytes.resize(static_cast<std::size_t>(size));
    return isAuthentic ? std::optional(std::move(bytes)) : std::nullopt;
}

}  // namespace

std::optional<TlsSuite> TlsSuite::of(std::uint64_t number) {
    const auto found = std::ranges::find(kAeadOfSuite, number, &decltype(kAeadOfSuite)::value_type::first);
    return found == kAeadOfSuite.end() ? std::nullopt : std::optional(TlsSuite{found->second, number >> 8U == 0x13});
}

TlsRecordCipher TlsRecordCipher::ofTrafficSecret(TlsSuite suite, ByteView secret) {
    TlsRecordCipher cipher;
    cipher.m_suite = suite;
    cipher.m_secret.assign(secret.begin(), secret.end());
    cipher.m_key = expandLabel(suite, secret, "key", suiteKeyBytes(suite));
    cipher.m_iv = expandLabel(suite, secret, "iv", kAeadNonceBytes);
    return cipher;
}

TlsRecordCipher TlsRecordCipher::updated() const {
    return ofTrafficSecret(m_suite, expandLabel(m_suite, m_secret, "traffic upd", m_secret.size()));
}

TlsRecordCipher TlsRecordCipher::ofMasterSecret(TlsSuite suite, ByteView secret, ByteView randoms, bool isClient) {
    const std::size_t keyBytes = suiteKeyBytes(suite);
    // GCM has the other eight bytes of its nonce in each record (RFC 5288).
    const std::size_t ivBytes = suite.aead == Aead::ChaCha20Poly1305 ? kAeadNonceBytes : 4;
    const ByteBuffer seed = concatenated(asBytes("key expansion"), randoms);
    ByteBuffer block;
    for (ByteBuffer chained = seed; block.size() < 2 * (keyBytes + ivBytes);) {
        chained = hmac(suiteDigest(suite), secret, chained);
        block = concatenated(block, hmac(suiteDigest(suite), secret, concatenated(chained, seed)));
    }
    const ByteView key = ByteView(block).subspan(isClient ? 0 : keyBytes, keyBytes);
    const ByteView iv = ByteView(block).subspan(2 * keyBytes + (isClient ? 0 : ivBytes), ivBytes);
    TlsRecordCipher cipher;
    cipher.m_suite = suite;
    cipher.m_key.assign(key.begin(), key.end());
    cipher.m_iv.assign(iv.begin(), iv.end());
    return cipher;
}

std::optional<ByteBuffer> TlsRecordCipher::open(ByteView record) {
    ByteCursor cursor(record);
    const ByteView header = cursor.take(kRecordHeaderBytes);
    ByteBuffer nonce = concatenated(m_iv, cursor.take(kAeadNonceBytes - m_iv.size()));
    if (!cursor.ok() || cursor.rest().size() < kAeadTagBytes) {
        return std::nullopt;
    }
    const ByteBuffer sequence = bigEndianBytes(m_sequence, 8);
    if (m_iv.size() == kAeadNonceBytes) {
        std::transform(sequence.begin(), sequence.end(), nonce.begin() + 4, nonce.begin() + 4,
                       std::bit_xor<std::uint8_t>());
    }
    const ByteBuffer associated = m_suite.isTls13
                                      ? ByteBuffer(header.begin(), header.end())
                                      : concatenated(concatenated(sequence, header.first(3)),
                                                     bigEndianBytes(cursor.rest().size() - kAeadTagBytes, 2));
    auto plaintext = openAead(m_suite.aead, m_key, nonce, associated, cursor.rest());
    m_sequence += plaintext ? 1 : 0;
    return plaintext;
}

}  // namespace brokerscope

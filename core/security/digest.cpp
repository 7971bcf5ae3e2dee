#include "core/security/digest.h"

#include "core/security/openssl_handle.h"

#include <array>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

namespace brokerscope {
namespace {

const EVP_MD* digestMethod(DigestKind kind) {
    constexpr std::array kMethods{EVP_sha1, EVP_sha256, EVP_sha384, EVP_sha512};
    return kMethods[static_cast<std::size_t>(kind)]();
}

ByteBuffer digestBuffer(DigestKind kind) {
    return ByteBuffer(static_cast<std::size_t>(EVP_MD_get_size(digestMethod(kind))));
}

}  // namespace

ByteBuffer digest(DigestKind kind, ByteView data) {
    ByteBuffer out = digestBuffer(kind);
    EVP_Digest(data.data(), data.size(), out.data(), nullptr, digestMethod(kind), nullptr);
    return out;
}

ByteBuffer hmac(DigestKind kind, ByteView key, ByteView data) {
    ByteBuffer out = digestBuffer(kind);
    HMAC(digestMethod(kind), key.data(), static_cast<int>(key.size()), data.data(), data.size(), out.data(), nullptr);
    return out;
}

ByteBuffer pbkdf2(DigestKind kind, ByteView password, ByteView salt, int iterations) {
    ByteBuffer out = digestBuffer(kind);
    PKCS5_PBKDF2_HMAC(asText(password).data(), static_cast<int>(password.size()), salt.data(),
                      static_cast<int>(salt.size()), iterations, digestMethod(kind), static_cast<int>(out.size()),
                      out.data());
    return out;
}

ByteBuffer secureRandomBytes(std::size_t count) {
    ByteBuffer out(count);
    return RAND_bytes(out.data(), static_cast<int>(count)) == 1 ? out : ByteBuffer();
}

}  // namespace brokerscope

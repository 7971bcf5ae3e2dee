#pragma once

#include "core/base/bytes.h"

#include <cstdint>

namespace brokerscope {

enum class DigestKind : std::uint8_t { Sha1, Sha256, Sha384, Sha512 };

// OpenSSL's primitives over byte views. Any thread.
ByteBuffer digest(DigestKind kind, ByteView data);
ByteBuffer hmac(DigestKind kind, ByteView key, ByteView data);
// PBKDF2 with one block of output: SCRAM's Hi (RFC 5802).
ByteBuffer pbkdf2(DigestKind kind, ByteView password, ByteView salt, int iterations);
// Empty if the system's generator fails.
ByteBuffer secureRandomBytes(std::size_t count);

inline ByteBuffer concatenated(ByteView first, ByteView second) {
    ByteBuffer all(first.begin(), first.end());
    all.insert(all.end(), second.begin(), second.end());
    return all;
}

}  // namespace brokerscope

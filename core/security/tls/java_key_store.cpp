#include "core/security/tls/java_key_store.h"

#include "core/security/byte_cursor.h"
#include "core/security/config_text.h"
#include "core/security/digest.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kSha1Bytes = 20;
constexpr std::uint64_t kKeyEntry = 1;
constexpr std::uint64_t kTrustedEntry = 2;
// DER of the object identifier 1.3.6.1.4.1.42.2.17.1.1.
constexpr std::array<std::uint8_t, 10> kJksKeyProtector{0x2b, 0x06, 0x01, 0x04, 0x01, 0x2a, 0x02, 0x11, 0x01, 0x01};

ByteBuffer javaPasswordBytes(const std::string& password) {
    ByteBuffer bytes;
    for (const char16_t unit : utf16OfUtf8(password)) {
        bytes.push_back(static_cast<std::uint8_t>(unit >> 8));
        bytes.push_back(static_cast<std::uint8_t>(unit));
    }
    return bytes;
}

ByteBuffer takeCertificate(ByteCursor& cursor) {
    cursor.sized(2);
    const ByteView der = cursor.sized(4);
    return {der.begin(), der.end()};
}

// The content of the next DER element.
ByteView takeDer(ByteCursor& cursor) {
    cursor.take(1);
    const std::uint64_t length = cursor.number(1);
    return length < 0x80 ? cursor.take(length) : cursor.sized(length & 0x7fU);
}

}  // namespace

bool isJavaKeyStore(ByteView bytes) {
    const std::uint64_t magic = ByteCursor(bytes).number(4);
    return magic == 0xfeedfeed || magic == 0xcececece;
}

Result<JavaKeyStore> parseJavaKeyStore(ByteView bytes, const std::string& password, const std::string& name) {
    JavaKeyStore store;
    ByteCursor cursor(bytes);
    cursor.take(4);
    bool isKnown = cursor.number(4) == 2;
    for (std::uint64_t left = cursor.number(4); left > 0 && cursor.ok() && isKnown; --left) {
        const std::uint64_t tag = cursor.number(4);
        isKnown = tag == kKeyEntry || tag == kTrustedEntry;
        cursor.sized(2);
        cursor.take(8);
        const ByteView key = tag == kKeyEntry ? cursor.sized(4) : ByteView();
        std::vector<ByteBuffer> chain;
        for (std::uint64_t count = tag == kKeyEntry ? cursor.number(4) : 1; count > 0 && cursor.ok(); --count) {
            chain.push_back(takeCertificate(cursor));
        }
        store.trusted.insert(store.trusted.end(), chain.begin(), chain.end());
        if (!key.empty() && store.protectedKey.empty()) {
            store.protectedKey.assign(key.begin(), key.end());
            store.chain = std::move(chain);
        } else if (!key.empty()) {
            store.otherKeys.push_back({{key.begin(), key.end()}, std::move(chain)});
        }
    }
    const ByteView content = bytes.first(bytes.size() - cursor.rest().size());
    const ByteView stored = cursor.take(kSha1Bytes);
    if (!cursor.ok() || !isKnown) {
        return securityError(
            MessageId::BadConfig,
            fmt::format("{} is corrupt, or has an unsupported entry, near byte {}", name, content.size()),
            "Check it with keytool -list.");
    }
    const ByteBuffer prefix = concatenated(javaPasswordBytes(password), asBytes("Mighty Aphrodite"));
    if (!password.empty() && !std::ranges::equal(stored, digest(DigestKind::Sha1, concatenated(prefix, content)))) {
        return wrongStorePassword(name, password);
    }
    return store;
}

Result<ByteBuffer> recoverJavaKey(ByteView protectedKey, const std::string& password, const std::string& name) {
    ByteCursor outer(protectedKey);
    ByteCursor info(takeDer(outer));
    ByteCursor algorithm(takeDer(info));
    const ByteView data = takeDer(info);
    if (!std::ranges::equal(takeDer(algorithm), kJksKeyProtector) || data.size() <= 2 * kSha1Bytes) {
        return securityError(MessageId::BadConfig, "The key in " + name + " uses an unsupported protection algorithm",
                             "Convert the store: keytool -importkeystore -deststoretype PKCS12.");
    }
    // data = salt:20 body check:20; the key stream is a chain of SHA-1(password + previous block), from the salt on.
    const ByteBuffer secret = javaPasswordBytes(password);
    ByteBuffer block(data.begin(), data.begin() + kSha1Bytes);
    ByteBuffer key(data.begin() + kSha1Bytes, data.end() - kSha1Bytes);
    for (std::size_t i = 0; i < key.size(); ++i) {
        if (i % kSha1Bytes == 0) {
            block = digest(DigestKind::Sha1, concatenated(secret, block));
        }
        key[i] ^= block[i % kSha1Bytes];
    }
    if (!std::ranges::equal(data.last(kSha1Bytes), digest(DigestKind::Sha1, concatenated(secret, key)))) {
        return wrongKeyPassword(name, password);
    }
    return key;
}

}  // namespace brokerscope

// The inputs are the seeds of the fuzz programs: stores that keytool wrote, and conversations of OpenSSL with itself.
#include "core/security/byte_cursor.h"
#include "core/security/config_text.h"
#include "core/security/tls/key_store.h"
#include "core/security/tls/tls_decryptor.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

std::string storedFilePath(const std::string& name) {
    return BROKERSCOPE_SOURCE_DIR "/tests/unit/core/security/data/" + name;
}

TEST(JavaKeyStore, ATruststoreNeedsNoPasswordButNotAWrongOne) {
    const std::string path = storedFilePath("truststore");
    EXPECT_EQ(loadKeyStore({path, "", ""}).value().certificates.at(0).subject(), "CN=Test Root CA");
    EXPECT_EQ(loadKeyStore({path, "", "wrong"}).error().code(), "STORE_PASSWORD");
}

TEST(JavaKeyStore, TheKeyHasItsOwnPassword) {
    const StoreSource source{storedFilePath("keystore"), "", "store-secret"};
    const KeyStore store = loadKeyStore(source, "key-secret").value();
    EXPECT_NE(store.key, nullptr);
    ASSERT_EQ(store.certificates.size(), 2U);
    EXPECT_EQ(store.certificates[0].subject(), "CN=alice");
    EXPECT_EQ(loadKeyStore(source, "").error().code(), "KEY_PASSWORD");
}

// The application data of both directions, each byte fed alone, or the problem.
std::string decryptedConversation(const std::string& name, bool damagesTheEnd) {
    std::string file = readSecurityFile(storedFilePath(name)).value();
    file.back() = static_cast<char>(file.back() ^ (damagesTheEnd ? 1 : 0));
    ByteCursor cursor(asBytes(file));
    KeyLog keys;
    keys.add(asText(cursor.sized(2)));
    TlsDecryptor decryptor(keys);
    std::string text;
    while (!cursor.rest().empty()) {
        const bool isFromClient = cursor.number(1) == 1;
        for (const std::uint8_t& byte : cursor.sized(2)) {
            text += asText(decryptor.feed(isFromClient, {&byte, 1}));
        }
    }
    return text + '|' + decryptor.problem();
}

TEST(TlsDecryptor, GivesOnlyAuthenticData) {
    for (const char* name : {"tls12", "tls13"}) {
        EXPECT_EQ(decryptedConversation(name, false), "requestresponse|") << name;
        EXPECT_EQ(decryptedConversation(name, true), "request|a record cannot be decrypted") << name;
    }
}

}  // namespace
}  // namespace brokerscope

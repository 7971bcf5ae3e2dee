#include "core/security/tls/tls_decryptor.h"

#include "core/security/byte_cursor.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::uint8_t kChangeCipherRecord = 20;
constexpr std::uint8_t kHandshakeRecord = 22;
constexpr std::uint8_t kApplicationRecord = 23;
constexpr std::uint8_t kKeyUpdateMessage = 24;
constexpr std::size_t kMaxRecordBody = 16384 + 2048;
constexpr int kMaxHandshakeRecords = 16;
constexpr std::size_t kMaxTriedSecrets = 10'000;
constexpr const char* kNoSecret = "the key log has no secret for it";
constexpr const char* kNoHandshake = "its handshake is not in the capture";
constexpr const char* kNotAuthentic = "a record cannot be decrypted";

}  // namespace

void TlsDecryptor::stop(bool isFromClient, const std::string& why) {
    direction(isFromClient).isStopped = true;
    m_problem = m_problem.empty() ? why : m_problem;
}

ByteBuffer TlsDecryptor::feed(bool isFromClient, ByteView bytes) {
    Direction& own = direction(isFromClient);
    ByteBuffer out;
    if (own.isStopped) {
        return out;
    }
    own.pending.insert(own.pending.end(), bytes.begin(), bytes.end());
    ByteView rest = own.pending;
    while (!own.isStopped) {
        ByteCursor cursor(rest);
        cursor.take(3);
        const std::uint64_t length = cursor.number(2);
        cursor.take(length);
        if (length > kMaxRecordBody) {
            stop(isFromClient, "a record is too long");
        } else if (cursor.ok()) {
            takeRecord(isFromClient, rest.first(rest.size() - cursor.rest().size()), out);
            rest = cursor.rest();
        } else {
            break;
        }
    }
    own.pending = own.isStopped ? ByteBuffer() : ByteBuffer(rest.begin(), rest.end());
    return out;
}

void TlsDecryptor::takeRecord(bool isFromClient, ByteView record, ByteBuffer& out) {
    Direction& own = direction(isFromClient);
    const std::uint8_t type = record[0];
    if (own.random.empty() && type == kHandshakeRecord) {
        takeHello(isFromClient, record.subspan(5));
    } else if (!m_suite) {
        if (type == kApplicationRecord) {
            stop(isFromClient, kNoHandshake);
        }
    } else if (m_suite->isTls13) {
        if (type == kApplicationRecord) {
            openTls13(isFromClient, record, out);
        }
    } else if (!own.isEncrypted) {
        own.isEncrypted = type == kChangeCipherRecord;
    } else if (const auto plaintext = openTls12(isFromClient, record); !plaintext) {
        stop(isFromClient, own.hasOpened ? kNotAuthentic : kNoSecret);
    } else {
        own.hasOpened = true;
        if (type == kApplicationRecord) {
            out.insert(out.end(), plaintext->begin(), plaintext->end());
        }
    }
}

// hello = type:u8 length:u24 version:u16 random:32 sessionId:u8-sized, and from the server suite:u16
void TlsDecryptor::takeHello(bool isFromClient, ByteView body) {
    ByteCursor cursor(body);
    const bool isHello = cursor.number(1) == (isFromClient ? 1U : 2U);
    cursor.take(5);
    const ByteView random = cursor.take(32);
    cursor.sized(1);
    const std::uint64_t suite = cursor.number(2);
    if (!isHello || !cursor.ok()) {
        stop(isFromClient, kNoHandshake);
        return;
    }
    direction(isFromClient).random.assign(random.begin(), random.end());
    if (!isFromClient && !(m_suite = TlsSuite::of(suite))) {
        stop(isFromClient, fmt::format("its cipher suite 0x{:04x} is neither AES-GCM nor ChaCha20-Poly1305", suite));
    }
}

std::optional<ByteBuffer> TlsDecryptor::openTls12(bool isFromClient, ByteView record) {
    Direction& own = direction(isFromClient);
    if (own.hasOpened) {
        return own.cipher->open(record);
    }
    const ByteBuffer randoms = concatenated(direction(false).random, direction(true).random);
    const ByteBuffer* logged = m_keys.find("CLIENT_RANDOM", direction(true).random);
    const std::span<const ByteBuffer> candidates = logged != nullptr ? std::span(logged, 1) : m_keys.sessionSecrets();
    for (const ByteBuffer& secret : candidates.first(std::min(candidates.size(), kMaxTriedSecrets))) {
        own.cipher = TlsRecordCipher::ofMasterSecret(*m_suite, secret, randoms, isFromClient);
        if (auto plaintext = own.cipher->open(record)) {
            return plaintext;
        }
    }
    return std::nullopt;
}

// The encrypted handshake needs no keys of its own: it is what comes before the first record that the application's
// open.
void TlsDecryptor::openTls13(bool isFromClient, ByteView record, ByteBuffer& out) {
    Direction& own = direction(isFromClient);
    if (!own.cipher) {
        if (const auto* secret = m_keys.find(isFromClient ? "CLIENT_TRAFFIC_SECRET_0" : "SERVER_TRAFFIC_SECRET_0",
                                             direction(true).random)) {
            own.cipher = TlsRecordCipher::ofTrafficSecret(*m_suite, *secret);
        }
    }
    auto plaintext = own.cipher ? own.cipher->open(record) : std::nullopt;
    if (!plaintext) {
        if (!own.cipher || own.hasOpened || ++own.skipped > kMaxHandshakeRecords) {
            stop(isFromClient, own.cipher ? kNotAuthentic : kNoSecret);
        }
        return;
    }
    own.hasOpened = true;
    while (!plaintext->empty() && plaintext->back() == 0) {
        plaintext->pop_back();
    }
    if (plaintext->size() > 1 && plaintext->back() == kApplicationRecord) {
        out.insert(out.end(), plaintext->begin(), plaintext->end() - 1);
    } else if (plaintext->size() > 1 && plaintext->back() == kHandshakeRecord &&
               plaintext->front() == kKeyUpdateMessage) {
        own.cipher = own.cipher->updated();
    }
}

}  // namespace brokerscope

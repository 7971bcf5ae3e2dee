#pragma once

#include "core/security/tls/key_log.h"
#include "core/security/tls/tls_record_cipher.h"

#include <array>

namespace brokerscope {

// The application data of one captured TLS 1.2 or 1.3 connection with AES-GCM or ChaCha20-Poly1305, from its first byte
// on. Holds at most one record of each direction. Borrows the key log, which may grow meanwhile. Not thread safe.
//   record = type:u8 version:u16 length:u16 byte*
class TlsDecryptor {
public:
    explicit TlsDecryptor(const KeyLog& keys) : m_keys(keys) {}

    // Bytes of one direction in any chunks; gives the application data of the records that they complete.
    ByteBuffer feed(bool isFromClient, ByteView bytes);
    // Nothing more of that direction is decrypted. The first reason stays.
    void stop(bool isFromClient, const std::string& why);

    // Why some of the connection is not decrypted; empty: all is.
    const std::string& problem() const { return m_problem; }

private:
    struct Direction {
        ByteBuffer pending;
        ByteBuffer random;  // of its hello
        std::optional<TlsRecordCipher> cipher;
        bool isEncrypted = false;  // TLS 1.2: ChangeCipherSpec has passed
        bool hasOpened = false;
        bool isStopped = false;
        int skipped = 0;  // TLS 1.3: records that the application's keys did not open
    };

    void takeRecord(bool isFromClient, ByteView record, ByteBuffer& out);
    void takeHello(bool isFromClient, ByteView body);
    std::optional<ByteBuffer> openTls12(bool isFromClient, ByteView record);
    void openTls13(bool isFromClient, ByteView record, ByteBuffer& out);
    Direction& direction(bool isFromClient) { return m_directions[isFromClient ? 0 : 1]; }

    const KeyLog& m_keys;
    std::array<Direction, 2> m_directions;
    std::optional<TlsSuite> m_suite;
    std::string m_problem;
};

}  // namespace brokerscope

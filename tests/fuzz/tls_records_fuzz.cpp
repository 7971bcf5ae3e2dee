// A key log and a captured TLS connection: input = keyLog:u16-sized *( isFromClient:u8 bytes:u16-sized ).
#include "core/security/byte_cursor.h"
#include "core/security/tls/tls_decryptor.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    ByteCursor cursor({data, size});
    KeyLog keys;
    keys.add(asText(cursor.sized(2)));
    TlsDecryptor decryptor(keys);
    while (cursor.ok() && !cursor.rest().empty()) {
        const bool isFromClient = cursor.number(1) % 2 == 1;
        decryptor.feed(isFromClient, cursor.sized(2));
    }
    return 0;
}

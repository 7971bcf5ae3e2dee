// JKS files, and the protected keys within them.
#include "core/security/tls/java_key_store.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const ByteView bytes(data, size);
    const auto store = parseJavaKeyStore(bytes, "", "fuzz");
    std::ignore = recoverJavaKey(store ? ByteView(store->protectedKey) : bytes, "key-secret", "fuzz");
    return 0;
}

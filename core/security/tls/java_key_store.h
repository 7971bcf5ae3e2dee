#pragma once

#include "core/base/error.h"

#include <string>
#include <vector>

namespace brokerscope {

// A JKS file, or the certificates of a JCEKS file. Numbers are big-endian.
//   store       = magic:u32 version:u32 count:u32 entry* sha1:20
//   entry       = 1:u32 alias:text time:u64 key:bytes count:u32 certificate*  |  2:u32 alias:text time:u64 certificate
//   certificate = type:text der:bytes        text = length:u16 byte*        bytes = length:u32 byte*
struct JavaKeyStore {
    struct KeyEntry {
        ByteBuffer protectedKey;
        std::vector<ByteBuffer> chain;
    };

    std::vector<ByteBuffer> trusted;  // DER, the certificates of key entries included
    ByteBuffer protectedKey;          // of the first key entry, as EncryptedPrivateKeyInfo; empty: there is none
    std::vector<ByteBuffer> chain;    // of that entry, the leaf first
    std::vector<KeyEntry> otherKeys = {};
};

bool isJavaKeyStore(ByteView bytes);

// `name` is for messages. An empty password skips the integrity check, as in Java. Errors: BadConfig, StorePassword.
Result<JavaKeyStore> parseJavaKeyStore(ByteView bytes, const std::string& password, const std::string& name);

// The key as PKCS#8. Errors: BadConfig (JCEKS's protection), KeyPassword.
Result<ByteBuffer> recoverJavaKey(ByteView protectedKey, const std::string& password, const std::string& name);

}  // namespace brokerscope

#pragma once

#include "core/security/security_settings.h"
#include "core/security/tls/certificate.h"

#include <optional>

struct evp_pkey_st;

namespace brokerscope {

// A private key and its certificate chain, the leaf first.
struct ClientIdentity {
    std::shared_ptr<evp_pkey_st> key;
    std::vector<Certificate> chain;
};

struct KeyStore {
    std::vector<Certificate> certificates;             // with a key: its chain, perhaps among others
    std::shared_ptr<evp_pkey_st> key;                  // null: there is none, or it was not asked for
    std::vector<ClientIdentity> otherIdentities = {};  // further keys of a JKS or PKCS#12 file that the password opens
};

// Reads PEM (also with its line ends lost), DER, PKCS#12 (legacy algorithms too) or JKS, recognised by content, and a
// folder of PEM files. With `keyPassword` a key is read too; an empty one stands for the store's. Waits for the disk.
// Errors: BadConfig, StorePassword, KeyPassword.
Result<KeyStore> loadKeyStore(const StoreSource& source, const std::optional<std::string>& keyPassword = std::nullopt);

// The key's certificate and those that lead from it to a root. Empty if none matches the key.
std::vector<Certificate> chainOfKey(evp_pkey_st* key, std::vector<Certificate> certificates);

}  // namespace brokerscope

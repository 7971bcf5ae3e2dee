#pragma once

#include "core/security/certificate.h"
#include "core/security/security_settings.h"

#include <optional>

struct evp_pkey_st;

namespace brokerscope {

struct KeyStore {
    std::vector<Certificate> certificates;  // with a key: its chain
    std::shared_ptr<evp_pkey_st> key;       // null: there is none, or it was not asked for
};

// Reads PEM (also with its line ends lost), DER, PKCS#12 (legacy algorithms too) or JKS, recognised by content, and a
// folder of PEM files. With `keyPassword` a key is read too; an empty one stands for the store's. Waits for the disk.
// Errors: BadConfig, StorePassword, KeyPassword.
Result<KeyStore> loadKeyStore(const StoreSource& source, const std::optional<std::string>& keyPassword = std::nullopt);

}  // namespace brokerscope

#pragma once

#include "core/base/error.h"

#include <string>
#include <utility>

namespace brokerscope {

// `evidence` has no final period; `nextStep` is whole sentences. Neither may contain a secret.
inline tl::unexpected<Error> securityError(MessageId cause, std::string evidence, std::string nextStep) {
    return failure(cause, {std::move(evidence), std::move(nextStep)});
}

inline tl::unexpected<Error> wrongStorePassword(const std::string& store, const std::string& tried) {
    return securityError(MessageId::StorePassword,
                         (tried.empty() ? "A password is needed for " : "Wrong password for ") + store,
                         "Check ssl.truststore.password or ssl.keystore.password.");
}

inline tl::unexpected<Error> wrongKeyPassword(const std::string& store, const std::string& tried) {
    return securityError(MessageId::KeyPassword,
                         (tried.empty() ? "A password is needed for the key in " : "Wrong password for the key in ") +
                             store,
                         "Check ssl.key.password.");
}

// Whether the id says why a secured connection failed. The code of such a message is its cause in `bscope diagnose`.
inline bool isSecurityError(MessageId id) {
    return id >= MessageId::BadConfig && id <= MessageId::ControllerListener;
}

// Whether it is one that needs no connection to be found.
inline bool isConfigError(MessageId id) {
    return id >= MessageId::BadConfig && id <= MessageId::KeyPassword;
}

}  // namespace brokerscope

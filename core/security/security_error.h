#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>
#include <utility>

namespace brokerscope {

// `evidence` has no final period; `nextStep` is whole sentences. Neither may contain a secret.
inline std::unexpected<Error> securityError(MessageId cause, std::string evidence, std::string nextStep) {
    return failure(cause, {std::move(evidence), std::move(nextStep)});
}

// Whether the value begins and ends with the same quote, which a properties file does not remove.
inline bool isInQuotes(std::string_view value) {
    return value.size() >= 2 && (value.front() == '"' || value.front() == '\'') && value.back() == value.front();
}

inline constexpr const char* kRemoveQuotes = "In a properties file, quotes are part of the value: remove them.";

// The next step after a credential was refused. It may rightly have quotes, so they are named only then. `what` is
// "password" or the like; the value is never a part of the text.
inline std::string credentialAdvice(std::string_view what, std::string_view value, std::string usualAdvice) {
    if (!isInQuotes(value)) {
        return usualAdvice;
    }
    return "The " + std::string(what) +
           " begins and ends with a quote. In a properties file, quotes are part of the value: remove them unless they "
           "belong to it.";
}

inline std::unexpected<Error> wrongStorePassword(const std::string& store, const std::string& tried) {
    return securityError(
        MessageId::StorePassword, (tried.empty() ? "A password is needed for " : "Wrong password for ") + store,
        credentialAdvice("password", tried, "Check ssl.truststore.password or ssl.keystore.password."));
}

inline std::unexpected<Error> wrongKeyPassword(const std::string& store, const std::string& tried) {
    return securityError(MessageId::KeyPassword,
                         (tried.empty() ? "A password is needed for the key in " : "Wrong password for the key in ") +
                             store,
                         credentialAdvice("password", tried, "Check ssl.key.password."));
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

#pragma once

#include "core/base/error.h"

#include <string>
#include <utility>

namespace brokerscope {

// Why a secured connection failed. The code of each message is its cause in `bscope diagnose`.
namespace message {
extern const MessageId kBadConfig;
extern const MessageId kStorePassword;
extern const MessageId kKeyPassword;
extern const MessageId kTlsNotOffered;
extern const MessageId kTlsVersion;
extern const MessageId kTlsFailed;
extern const MessageId kUntrustedCertificate;
extern const MessageId kHostnameMismatch;
extern const MessageId kCertificateExpired;
extern const MessageId kClientCertificateRequired;
extern const MessageId kClientCertificateExpired;
extern const MessageId kClientCertificateRejected;
extern const MessageId kSaslRequired;
extern const MessageId kSaslNotOffered;
extern const MessageId kSaslProtocol;
extern const MessageId kMechanismNotEnabled;
extern const MessageId kBadCredentials;
extern const MessageId kUnknownUser;
extern const MessageId kTokenEndpoint;
extern const MessageId kTokenExpired;
extern const MessageId kTokenRejected;
extern const MessageId kKerberos;
extern const MessageId kAdvertisedListenerUnreachable;
extern const MessageId kControllerListener;
}  // namespace message

// `evidence` has no final period; `nextStep` is whole sentences. Neither may contain a secret.
inline tl::unexpected<Error> securityError(MessageId cause, std::string evidence, std::string nextStep) {
    return failure(cause, {std::move(evidence), std::move(nextStep)});
}

inline tl::unexpected<Error> wrongStorePassword(const std::string& store, const std::string& tried) {
    return securityError(message::kStorePassword,
                         (tried.empty() ? "A password is needed for " : "Wrong password for ") + store,
                         "Check ssl.truststore.password or ssl.keystore.password.");
}

inline tl::unexpected<Error> wrongKeyPassword(const std::string& store, const std::string& tried) {
    return securityError(message::kKeyPassword,
                         (tried.empty() ? "A password is needed for the key in " : "Wrong password for the key in ") +
                             store,
                         "Check ssl.key.password.");
}

// Whether the id is one of the messages above.
inline bool isSecurityError(MessageId id) {
    return id >= message::kBadConfig && id <= message::kControllerListener;
}

// Whether it is one that needs no connection to be found.
inline bool isConfigError(MessageId id) {
    return id >= message::kBadConfig && id <= message::kKeyPassword;
}

}  // namespace brokerscope

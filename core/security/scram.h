#pragma once

#include "core/security/sasl_mechanism.h"
#include "core/security/security_settings.h"

namespace brokerscope {

// SCRAM-SHA-256 and SCRAM-SHA-512 (RFC 5802, KIP-84) without channel binding. As in Kafka, the password is its UTF-8
// bytes without SASLprep, and a delegation token adds tokenauth=true (KIP-48). The server must repeat our nonce, ask
// for 4096 to 1 000 000 iterations, and prove that it knows the credentials; else the error is SaslProtocol. `nonce`:
// printable, without a comma, and never used again.
std::unique_ptr<SaslMechanism> scramMechanism(const SaslSettings& settings, std::string nonce);

// As a token has it: with "=" and "," escaped.
std::string scramUsername(const std::string& username);

}  // namespace brokerscope

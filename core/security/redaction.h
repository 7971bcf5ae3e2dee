#pragma once

#include "core/security/sasl_mechanism.h"
#include "core/security/security_settings.h"

// Keeps user names, paths and the like out of messages if a config provider supplied them. Passwords and other secrets
// never enter a message in the first place.
namespace brokerscope {

// Each value that occurs as a whole word becomes its reference. Of a security error, that concerns the evidence.
std::string redacted(std::string_view text, const ProvidedValues& values);
Error redacted(Error error, const ProvidedValues& values);

// The same for a mechanism's errors and details. In its masked tokens, the values become "*".
std::unique_ptr<SaslMechanism> redacted(std::unique_ptr<SaslMechanism> mechanism, const ProvidedValues& values);

}  // namespace brokerscope

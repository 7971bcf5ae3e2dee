#pragma once

#include "core/base/bytes.h"
#include "core/schema/schema_registry.h"

#include <memory>

namespace brokerscope {

// A raw SASL token as a message of its own, so that everything that shows, masks or writes messages can do so with it:
//   token = size:int32 bytes
// The size prefix of the frame is the length of the one field, "token", which is a secret as a whole.
std::shared_ptr<const MessageLayout> saslTokenLayout();

// Whether a frame begins as a request of the registry's does: a known API at a known version, and a client id that ends
// within the frame and is text. False for anything shorter than a header.
bool readsAsRequest(const SchemaRegistry& registry, ByteView frame);

// Whether a client's frame outside a SASL exchange may be a token all the same: it is no request, and it is text, as
// the tokens of PLAIN, SCRAM, OAUTHBEARER and AWS_MSK_IAM are, or starts like a GSS-API token. A request of an unknown
// API or version is neither: its header has several zero and control bytes.
bool mayBeSaslToken(const SchemaRegistry& registry, ByteView frame);

inline constexpr std::int16_t kSaslAuthenticateKey = 36;

// Exchange::saslMechanism of such a frame.
inline constexpr std::string_view kUnknownSaslMechanism = "?";

}  // namespace brokerscope

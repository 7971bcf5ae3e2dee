#include "core/codec/masked_requests.h"

#include "core/base/hex.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// SaslAuthenticate v0 with "pw", whose client id says that it is six bytes longer.
TEST(MaskedRequests, ASecretThatAWrongLengthTookInIsMasked) {
    const ByteBuffer frame = *fromHex("00000011 0024 0000 00000001 0007 63 00000002 7077");
    EXPECT_EQ(maskedRequests(SchemaRegistry::embedded(), frame),
              *fromHex("00000011 0024 0000 00000001 0007 2a2a2a2a2a2a2a"));
}

}  // namespace

}  // namespace brokerscope

// What servers send during SASL, one message to a line, and tokens.
#include "core/security/config_text.h"
#include "core/security/oauth_bearer.h"
#include "core/security/scram.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string_view text = asText({data, size});
    SaslSettings settings;
    settings.kind = SaslKind::ScramSha256;
    const auto token = BearerToken::of(text, "fuzz", 0);
    for (const auto& mechanism :
         {scramMechanism(settings, "nonce"), oauthBearerMechanism(token.value_or(BearerToken()), {})}) {
        mechanism->first();
        for (const std::string& challenge : splitList(text, "\n")) {
            if (!mechanism->respond(challenge)) {
                break;
            }
        }
        mechanism->explainRefusal("fuzz");
    }
    return 0;
}

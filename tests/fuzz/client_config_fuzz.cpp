// Client configurations: properties in both dialects, JAAS, and the settings that they make.
#include "core/security/client_config.h"
#include "core/security/jaas.h"
#include "core/security/refusals/client_refusals.h"
#include "core/security/security_settings.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string_view text = asText({data, size});
    std::ignore = parseJaas(text);
    const auto config = ClientConfig::parse(text, "fuzz");
    std::ignore = config.and_then(securitySettings);
    // Not resolved(), which would read the files that the input names.
    std::ignore = config.and_then(&ClientConfig::providerSources);
    // With TLS, the checks would read the stores.
    if (config && !ConfigReview(*config->files().front(), config->text("security.protocol")).usesTls()) {
        std::ignore = clientRefusals(*config);
    }
    std::ignore = storeFormatOf(text);
    return 0;
}

// Client configurations: properties in both dialects, JAAS, and the settings that they make.
#include "core/security/client_config.h"
#include "core/security/jaas.h"
#include "core/security/security_settings.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string_view text = asText({data, size});
    std::ignore = parseJaas(text);
    std::ignore = ClientConfig::parse(text, "fuzz").and_then(securitySettings);
    return 0;
}

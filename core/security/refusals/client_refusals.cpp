#include "core/security/refusals/client_refusals.h"

#include "core/security/config_keys.h"
#include "core/security/refusals/java_refusals.h"
#include "core/security/refusals/librdkafka_refusals.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::vector<ClientRefusal> refusalsOfFile(const WrittenConfig& written, const std::string& defaultProtocol) {
    const auto hasKey = [&written](bool (*isOfClient)(std::string_view)) {
        return std::ranges::any_of(written.properties, isOfClient, &Property::key);
    };
    if (hasKey(isBrokerscopeOnlyKey)) {
        return {};
    }
    const ConfigReview review(written, defaultProtocol);
    if (written.bytes.empty()) {
        return javaLoginRefusals(review);
    }
    if (hasKey(isJavaOnlyKey)) {
        return javaRefusals(review);
    }
    std::vector<ClientRefusal> ofLibrdkafka = librdkafkaRefusals(review);
    if (hasKey(isLibrdkafkaOnlyKey) || ofLibrdkafka.empty()) {
        return ofLibrdkafka;
    }
    std::vector<ClientRefusal> ofBoth = javaRefusals(review);
    if (!ofBoth.empty()) {
        ofBoth.insert(ofBoth.end(), ofLibrdkafka.begin(), ofLibrdkafka.end());
    }
    return ofBoth;
}

}  // namespace

std::vector<ClientRefusal> clientRefusals(const ClientConfig& config) {
    std::vector<ClientRefusal> all;
    for (const auto& written : config.files()) {
        std::ranges::move(refusalsOfFile(*written, config.text("security.protocol")), std::back_inserter(all));
    }
    return all;
}

}  // namespace brokerscope

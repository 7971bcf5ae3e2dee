#include "core/security/refusals/librdkafka_refusals.h"

#include "core/base/files/text_decoder.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/text_conversion.h"
#include "core/security/config_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kLibrdkafka = "librdkafka";

// Java's keys that do not make a file Java's. librdkafka refuses any key that it does not know.
constexpr auto kKeysUnknownToLibrdkafka = std::to_array<std::string_view>(
    {"ssl.protocol", "ssl.enabled.protocols", "config.providers", "partitioner.class",
     "sasl.login.callback.handler.class", "sasl.client.callback.handler.class", "sasl.oauthbearer.header.urlencode",
     "key.serializer", "value.serializer", "key.deserializer", "value.deserializer"});

void checkKcatSyntax(const ConfigReview& review, std::vector<ClientRefusal>& found) {
    review.checkUtf16("kcat", found);
    if (review.file().bytes.starts_with(kUtf8ByteOrderMark)) {
        found.push_back(review.refusal(1, "kcat refuses a file with a byte order mark", "Save the file without it."));
    }
    const std::vector<std::string_view> lines = physicalLines(review.file().bytes);
    for (std::size_t i = 0; i < lines.size() && found.empty(); ++i) {
        const std::string_view line = trimmed(lines[i]);
        const std::size_t equals = line.find('=');
        const bool isEntry = equals != std::string_view::npos && line.find_first_of(" \t:!") > equals;
        if (!line.empty() && !line.starts_with('#') && !isEntry) {
            found.push_back(review.refusal(
                i + 1, "kcat refuses a line that is not KEY=VALUE",
                "Write each setting on one line, with no space before \"=\". Begin a comment with \"#\"."));
        }
    }
}

void checkLibrdkafkaAddresses(const ConfigReview& review, std::string_view key, std::vector<ClientRefusal>& found) {
    const Property* servers = review.literal(key);
    if (servers == nullptr) {
        return;
    }
    const auto hasBlank = [](const std::string& address) { return address.find_first_of(" \t") != std::string::npos; };
    const auto hasOtherProtocol = [&review](const std::string& address) {
        const std::size_t end = address.find("://");
        const std::string protocol = review.protocol().empty() ? "plaintext" : review.protocol();
        return end != std::string::npos && !equalIgnoringCase(address.substr(0, end), protocol);
    };
    // One usable address is enough.
    const std::vector<std::string> addresses = splitList(servers->value, ",");
    if (addresses.empty()) {
        return;
    }
    if (std::ranges::all_of(addresses, hasBlank)) {
        found.push_back(review.refusal(servers->line, "librdkafka takes addresses that are separated by spaces for one",
                                       "Separate them with commas."));
    } else if (std::ranges::all_of(addresses, hasOtherProtocol)) {
        found.push_back(review.refusal(servers->line,
                                       "librdkafka refuses an address whose prefix differs from security.protocol",
                                       "Remove the prefix."));
    }
}

void checkLibrdkafkaStores(const ConfigReview& review, std::vector<ClientRefusal>& found) {
    for (const std::string_view key : {"ssl.ca.location", "ssl.certificate.location"}) {
        const StoreFormat format = review.storeFormat(key);
        if (format == StoreFormat::Der || format == StoreFormat::Pkcs12 || format == StoreFormat::JavaKeyStore) {
            found.push_back(review.refusal(review.find(key)->line,
                                           fmt::format("librdkafka reads only PEM from {}", key),
                                           "Export the certificates as PEM."));
        }
    }
    constexpr std::string_view kKeystore = "ssl.keystore.location";
    if (const StoreFormat format = review.storeFormat(kKeystore);
        format != StoreFormat::Unknown && format != StoreFormat::Pkcs12) {
        found.push_back(
            review.refusal(review.find(kKeystore)->line, "librdkafka reads only PKCS#12 from ssl.keystore.location",
                           "Convert the store, or put PEM in ssl.certificate.location and ssl.key.location."));
    }
    for (const std::string_view key :
         {"ssl.ca.location", "ssl.certificate.location", "ssl.key.location", "ssl.keystore.location"}) {
        review.checkHomePath(kLibrdkafka, key, found);
    }
}

}  // namespace

std::vector<ClientRefusal> librdkafkaRefusals(const ConfigReview& review) {
    std::vector<ClientRefusal> found;
    checkKcatSyntax(review, found);
    for (const std::string_view key : kKeysUnknownToLibrdkafka) {
        if (const Property* property = review.find(key)) {
            found.push_back(review.refusal(property->line, fmt::format("librdkafka refuses Java's key {}", key),
                                           "Remove it from the files of librdkafka and kcat."));
        }
    }
    checkLibrdkafkaAddresses(review, "bootstrap.servers", found);
    checkLibrdkafkaAddresses(review, "metadata.broker.list", found);
    if (review.usesSasl()) {
        review.checkMechanismCase(kLibrdkafka, "sasl.mechanism", found);
        review.checkMechanismCase(kLibrdkafka, "sasl.mechanisms", found);
    }
    if (review.usesTls()) {
        checkLibrdkafkaStores(review, found);
    }
    return found;
}

}  // namespace brokerscope

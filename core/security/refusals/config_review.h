#pragma once

#include "core/security/client_config.h"

#include <cstdint>

namespace brokerscope {

// Something in a configuration file that we accept, and the client that it was written for does not. No secret is in
// its texts.
struct ClientRefusal {
    std::string message;   // begins with the file and the line; no final period
    std::string nextStep;  // whole sentences
};

enum class StoreFormat : std::uint8_t { Unknown, Folder, Pem, PemWithTraditionalKey, Der, Pkcs12, JavaKeyStore };

// Of PEM text, or of a file's content.
StoreFormat storeFormatOf(std::string_view content);

// One file as it is written, for the checks of each client. Borrows the file.
class ConfigReview {
public:
    // `defaultProtocol` counts where the file has no security.protocol.
    ConfigReview(const WrittenConfig& file, const std::string& defaultProtocol);

    const WrittenConfig& file() const { return m_file; }
    const Property* find(std::string_view key) const;  // the last one with exactly this key; null: none
    // The same, but null also for a value that a config provider or a variable supplies.
    const Property* literal(std::string_view key) const;
    const std::string& protocol() const { return m_protocol; }  // in lower case
    bool usesSasl() const { return m_protocol.starts_with("sasl_"); }
    bool usesTls() const { return m_protocol.ends_with("ssl"); }
    // Reads the file that the key names. Unknown: the key is not set, or the file cannot be read.
    StoreFormat storeFormat(std::string_view key) const;

    ClientRefusal refusal(std::size_t line, std::string_view problem, std::string nextStep) const;
    // What neither client accepts: UTF-16, a mechanism that is not in upper case, and a path that begins with "~".
    // `client` begins a sentence.
    void checkUtf16(std::string_view client, std::vector<ClientRefusal>& found) const;
    void checkMechanismCase(std::string_view client, std::string_view key, std::vector<ClientRefusal>& found) const;
    void checkHomePath(std::string_view client, std::string_view key, std::vector<ClientRefusal>& found) const;

private:
    const WrittenConfig& m_file;
    std::string m_protocol;
};

// Without their line ends; the first is line 1.
std::vector<std::string_view> physicalLines(std::string_view text);

}  // namespace brokerscope

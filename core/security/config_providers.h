#pragma once

#include "core/security/client_config.h"

// Kafka's built-in config providers: env (KIP-887), file (KIP-297) and directory (KIP-632).
//   reference = "${" provider ":" [ path ":" ] key "}"
namespace brokerscope {

inline constexpr std::size_t kMaxProviderReferences = 100;  // in one value

struct ProviderReference {
    std::size_t offset = 0;  // in the value
    std::string text;        // as written
    std::string provider;
    std::string path;
    std::string key;
};

// In their order; it stops at one more than the max. As in Java, a reference to another provider is ordinary text.
std::vector<ProviderReference> findReferences(std::string_view value, const std::vector<std::string>& providers);

// What readReference() would read: "environment variable NAME" or "file PATH". Errors: BadConfig, also for another
// provider class and for what the provider's allowlist.pattern or allowed.paths excludes.
Result<std::string> referenceSource(const ProviderReference& reference, const ClientConfig& config);

// Waits for the disk. Errors: the same, also if there is no such value. None contains anything that was read.
Result<std::string> readReference(const ProviderReference& reference, const ClientConfig& config);

}  // namespace brokerscope

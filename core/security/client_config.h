#pragma once

#include "core/base/error.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The connection keys of a Java or librdkafka client configuration, each under one canonical name (docs/security.md).
// A JAAS entry is taken apart into such keys, and keys that have nothing to do with connecting are dropped. A value.
class ClientConfig {
public:
    struct Entry {
        std::string value;
        std::string origin;  // where and how it was written: "client.properties:3: ssl.ca.location"
    };
    using Entries = std::map<std::string, Entry, std::less<>>;

    // Reads a file's bytes; `name` is for messages. The syntax is librdkafka's if a key is that only librdkafka has
    // and none is that only Java has. A relative path that does not exist is looked for in `folder`. Commands are
    // dropped with a warning. Errors: BadConfig.
    static Result<ClientConfig> parse(std::string_view bytes, const std::string& name, const std::string& folder = {});
    static Result<ClientConfig> load(const std::string& path);

    // A setting that the user typed, in either dialect; it may be a command. Errors: BadConfig.
    Result<void> set(std::string_view key, std::string value, const std::string& place);
    // The other's entries win.
    void merge(const ClientConfig& other);

    const Entries& entries() const { return m_entries; }
    const Entry* find(std::string_view key) const;  // null: not set
    std::string text(std::string_view key, std::string_view fallback = {}) const;
    const std::vector<std::string>& warnings() const { return m_warnings; }

    // Of canonical keys. Unsupported ones count as secret, since nobody knows what they hold.
    static bool isSupported(std::string_view key);
    static bool isSecret(std::string_view key);

private:
    Result<void> setJaas(std::string_view text, const std::string& origin);

    Entries m_entries;
    std::vector<std::string> m_warnings;
};

}  // namespace brokerscope

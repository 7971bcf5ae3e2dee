#pragma once

#include "core/base/error.h"
#include "core/base/strings/properties.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A configuration file as it is written. It holds secrets.
struct WrittenConfig {
    std::string name;
    std::string folder;
    std::vector<Property> properties;
    std::string bytes = {};     // empty: it is an application's file, whose keys were translated
    bool isLibrdkafka = false;  // it was read in that syntax
};

// The connection keys of a Java or librdkafka client configuration, each under one canonical name
// (docs/reference/configuration.md). A JAAS entry is taken apart into such keys, and keys that have nothing to do with
// connecting are dropped. A value.
class ClientConfig {
public:
    struct Entry {
        std::string value;
        std::string origin;          // where and how it was written: "client.properties:3: ssl.ca.location"
        std::string parent = {};     // the setting that it is an option of, such as sasl.jaas.config
        std::string folder = {};     // of its file
        std::string reference = {};  // the value as written, if resolved() replaced it; for messages
        int layer = 0;               // an entry of a higher layer overrides it
    };
    using Entries = std::map<std::string, Entry, std::less<>>;

    // Reads a file's bytes; `name` is for messages. The syntax is librdkafka's if a key is that only librdkafka has
    // and none is that only Java has. A relative path that does not exist is looked for in `folder`. Commands are
    // dropped with a warning. References to config providers stay as they are. Errors: BadConfig.
    static Result<ClientConfig> parse(std::string_view bytes, const std::string& name, const std::string& folder = {});
    // As parse(), for entries that another syntax gave.
    static Result<ClientConfig> fromProperties(const std::vector<Property>& properties, const std::string& name,
                                               const std::string& folder = {});

    // A setting that the user typed, in either dialect; it may be a command. Errors: BadConfig.
    Result<void> set(std::string_view key, std::string value, const std::string& place);
    // The other's entries win. A JAAS entry is replaced as a whole.
    void merge(const ClientConfig& other);
    // A login is the SASL settings and the client's key. The mechanism, the handshake and the trust store are not.
    bool hasLogin() const;
    void removeLogin();

    // With each reference such as ${env:NAME} replaced by the value of its config provider. Nothing else reads those
    // variables and files. Errors: BadConfig.
    Result<ClientConfig> resolved() const;
    // What resolved() would read: "environment variable NAME for sasl.password". Errors: BadConfig.
    Result<std::vector<std::string>> providerSources() const;
    // Whether resolved() would replace the value.
    bool isUnresolved(std::string_view key) const;

    const Entries& entries() const { return m_entries; }
    const Entry* find(std::string_view key) const;  // null: not set
    std::string text(std::string_view key, std::string_view fallback = {}) const;
    const std::vector<std::string>& warnings() const { return m_warnings; }
    const std::vector<std::shared_ptr<const WrittenConfig>>& files() const { return m_files; }
    // Where a file set a command, by its key.
    const std::map<std::string, std::string>& ignoredCommands() const { return m_ignoredCommands; }
    void addWarning(std::string warning) { m_warnings.push_back(std::move(warning)); }

    // Of canonical keys. Unsupported ones count as secret, since nobody knows what they hold.
    static bool isSupported(std::string_view key);
    static bool isSecret(std::string_view key);
    // Whether the key identifies the client to a broker: a part of a SASL login, or of a client certificate.
    static bool isLogin(std::string_view key);

private:
    static Result<ClientConfig> fromFile(WrittenConfig written);
    Result<void> add(std::string_view key, Entry entry);
    Result<void> addOptions(std::string_view key, const Entry& compound);
    void put(const std::string& key, Entry entry);

    Entries m_entries;
    std::vector<std::shared_ptr<const WrittenConfig>> m_files;
    std::vector<std::string> m_warnings;
    std::map<std::string, std::string> m_ignoredCommands;
    std::set<std::string> m_compoundKeys;  // that were set, even without options
    int m_layer = 0;                       // of the next entry
};

}  // namespace brokerscope

#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The name under which expanded values refer to Kafka's EnvVarConfigProvider.
inline constexpr std::string_view kEnvironmentProvider = "environment";

// In an expanded value, a "$" that begins no placeholder. It is a character of Unicode's private use area.
inline constexpr const char* kLiteralDollar = "\xee\x80\x80";
std::string withLiteralDollars(const std::string& value);

// Expands ${NAME} and ${NAME:default} as Spring and Quarkus do: from the environment, else from another key of the
// file, else from the default. A variable of the environment is not read here. It becomes ${environment:NAME}, so it is
// announced, hidden and left unstored like any value of a config provider.
class Placeholders {
public:
    // `values`: by dottedKey(). References to `providers` stay as they are. `isShell`: the default follows ":-" or "-".
    Placeholders(std::map<std::string, std::string> values, std::vector<std::string> providers, bool isShell)
        : m_values(std::move(values)), m_providers(std::move(providers)), m_isShell(isShell) {}

    // What has no value, refers to itself or exceeds the limits stays as it is written.
    std::string expand(const std::string& value);
    bool wasUsed(const std::string& dotted) const { return m_used.contains(dotted); }

private:
    std::string expand(const std::string& value, int depth);
    std::string withBraces(const std::string& value) const;
    std::string replacement(const std::string& body, int depth);

    std::map<std::string, std::string> m_values;
    std::vector<std::string> m_providers;
    bool m_isShell;
    std::set<std::string> m_used;
    std::size_t m_expandedBytes = 0;
};

// An expanded value with the environment's values in place of the references to them. Not for a secret.
std::string withEnvironmentValues(const std::string& value);

// The first placeholder in a value, such as {{ API_KEY }}, <password> or ${NAME}; empty: none. Kafka's clients take
// these literally, so for their own files (`isLiteral`) only a value that is nothing else counts.
std::string unfilledPlaceholder(std::string_view value, const std::vector<std::string>& providers, bool isLiteral);

}  // namespace brokerscope

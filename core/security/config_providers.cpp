#include "core/security/config_providers.h"

#include "core/base/strings/properties.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <regex>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxAllowlistBytes = 256;
constexpr std::size_t kMaxVariableNameBytes = 128;
constexpr int kMaxPatternOperators = 4;

struct ProviderSource {
    enum class Kind : std::uint8_t { Variable, PropertiesFile, WholeFile };

    Kind kind;
    std::string name;  // of the variable or file
};

// std::regex recurses and backtracks: its work grows exponentially with the operators of one alternative.
bool isCheapPattern(const std::string& pattern) {
    const auto isOperator = [](char c) { return std::string_view("*+?(").find(c) != std::string_view::npos; };
    const bool hasPlainAlternatives = pattern.find_first_of("([\\") == pattern.npos;
    return pattern.size() <= kMaxAllowlistBytes && !std::regex_search(pattern, std::regex(R"([)*+?][*+]|\{)")) &&
           std::ranges::all_of(splitList(pattern, hasPlainAlternatives ? "|" : ""), [&](const std::string& part) {
               return std::ranges::count_if(part, isOperator) <= kMaxPatternOperators;
           });
}

// Nothing: the pattern is invalid or too complex.
std::optional<bool> matchesAllowlist(const std::string& name, const std::string& pattern) {
    try {
        if (!isCheapPattern(pattern)) {
            return std::nullopt;
        }
        return name.size() <= kMaxVariableNameBytes && std::regex_match(name, std::regex(pattern));
    } catch (const std::regex_error&) {
        return std::nullopt;
    }
}

Result<ProviderSource> variableSource(const ProviderReference& reference, const ClientConfig::Entry* allowlist) {
    if (!reference.path.empty()) {
        return securityError(MessageId::BadConfig, "EnvVarConfigProvider takes no path or default value",
                             fmt::format("Write ${{{}:NAME}}.", reference.provider));
    }
    const auto isAllowed = allowlist == nullptr ? true : matchesAllowlist(reference.key, allowlist->value);
    if (!isAllowed.has_value()) {
        return securityError(MessageId::BadConfig, allowlist->origin + " is invalid or too complex",
                             "Use a simple regular expression, such as KAFKA_.*|APP_.*.");
    }
    if (!*isAllowed) {
        return securityError(MessageId::BadConfig, allowlist->origin + " excludes " + reference.key,
                             "Use another variable, or extend the pattern.");
    }
    return ProviderSource{ProviderSource::Kind::Variable, reference.key};
}

bool isWithinPath(const std::string& path, const std::string& allowed) {
    std::error_code ignored;
    const std::filesystem::path relative = std::filesystem::relative(path, allowed, ignored);
    return !relative.empty() && *relative.begin() != "..";
}

Result<ProviderSource> fileSource(const ProviderReference& reference, ProviderSource::Kind kind,
                                  const ClientConfig::Entry* allowedPaths) {
    const bool isWhole = kind == ProviderSource::Kind::WholeFile;
    if (reference.path.empty() || (isWhole && reference.key.find_first_of("/\\") != std::string::npos)) {
        return securityError(
            MessageId::BadConfig, "The reference is invalid",
            fmt::format("Write ${{{}:{}}}.", reference.provider, isWhole ? "DIRECTORY:FILE_NAME" : "FILE:KEY"));
    }
    const std::string path = isWhole ? reference.path + '/' + reference.key : reference.path;
    if (allowedPaths != nullptr && !allowedPaths->value.empty() &&
        std::ranges::none_of(splitList(allowedPaths->value, ","),
                             [&path](const std::string& allowed) { return isWithinPath(path, allowed); })) {
        return securityError(MessageId::BadConfig, allowedPaths->origin + " excludes " + path,
                             "Use another file, or add its path.");
    }
    return ProviderSource{kind, path};
}

Result<ProviderSource> providerSource(const ProviderReference& reference, const ClientConfig& config) {
    const std::string package = "org.apache.kafka.common.config.provider.";
    const std::string prefix = "config.providers." + reference.provider;
    const std::string className = config.text(prefix + ".class");
    if (className == package + "EnvVarConfigProvider") {
        return variableSource(reference, config.find(prefix + ".param.allowlist.pattern"));
    }
    if (const bool isFile = className == package + "FileConfigProvider";
        isFile || className == package + "DirectoryConfigProvider") {
        return fileSource(reference, isFile ? ProviderSource::Kind::PropertiesFile : ProviderSource::Kind::WholeFile,
                          config.find(prefix + ".param.allowed.paths"));
    }
    return securityError(
        MessageId::BadConfig,
        className.empty() ? prefix + ".class is missing"
                          : fmt::format("{}.class is the Java class {}, which cannot be run here", prefix, className),
        "Use " + package + "EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider.");
}

Result<std::string> readProviderSource(const ProviderSource& source, const std::string& key) {
    if (source.kind == ProviderSource::Kind::Variable) {
        if (const char* value = std::getenv(source.name.c_str())) {
            return value;
        }
        return securityError(MessageId::BadConfig, "The environment variable " + source.name + " is not set",
                             "Set it before starting Brokerscope.");
    }
    // A pipe or a terminal would block.
    if (std::error_code ignored; std::filesystem::is_other(source.name, ignored)) {
        return securityError(MessageId::BadConfig, source.name + " is not a regular file", "Check the path.");
    }
    auto text = readSecurityFile(source.name).and_then([&source](const std::string& bytes) {
        return decodeConfigText(bytes, source.name);
    });
    if (!text || source.kind == ProviderSource::Kind::WholeFile) {
        return text;
    }
    const std::vector<Property> properties = parseProperties(*text, PropertySyntax::Java);
    const auto last = std::ranges::find(properties.rbegin(), properties.rend(), key, &Property::key);
    if (last == properties.rend()) {
        return securityError(MessageId::BadConfig, fmt::format("{} has no key \"{}\"", source.name, key),
                             "Add it, or correct the reference.");
    }
    return last->value;
}

}  // namespace

std::vector<ProviderReference> findReferences(std::string_view value, const std::vector<std::string>& providers) {
    std::vector<ProviderReference> references;
    for (std::size_t end = 0; references.size() <= kMaxProviderReferences;) {
        const std::size_t begin = value.find("${", end);
        end = value.find('}', begin);
        if (end == value.npos) {
            break;
        }
        const std::string body(value.substr(begin + 2, end - begin - 2));
        const std::size_t colon = body.find(':');
        if (colon == body.npos || std::ranges::count(providers, body.substr(0, colon)) == 0) {
            continue;
        }
        const std::string rest = body.substr(colon + 1);
        const bool hasDrive = rest.find(":/") == 1 || rest.find(":\\") == 1;
        const std::size_t pathEnd = rest.find(':', hasDrive ? 2 : 0);
        const bool hasPath = pathEnd != rest.npos;
        references.push_back({begin, "${" + body + '}', body.substr(0, colon), rest.substr(0, hasPath ? pathEnd : 0),
                              rest.substr(hasPath ? pathEnd + 1 : 0)});
    }
    return references;
}

Result<std::string> referenceSource(const ProviderReference& reference, const ClientConfig& config) {
    return providerSource(reference, config).transform([](const ProviderSource& source) {
        return (source.kind == ProviderSource::Kind::Variable ? "environment variable " : "file ") + source.name;
    });
}

Result<std::string> readReference(const ProviderReference& reference, const ClientConfig& config) {
    return providerSource(reference, config).and_then([&reference](const ProviderSource& source) {
        return readProviderSource(source, reference.key);
    });
}

}  // namespace brokerscope

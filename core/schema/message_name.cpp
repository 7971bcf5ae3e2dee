#include "core/schema/message_name.h"

#include "core/base/strings/parse_integer.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>

namespace brokerscope {
namespace {

bool isOfRelease(const SchemaRegistry& registry, const std::string& definition, const std::string& release) {
    return registry.spec(definition, {release, false}).has_value();
}

}  // namespace

Result<std::string> definitionNamed(const SchemaRegistry& registry, const SchemaChoice& choice,
                                    const std::string& name) {
    const std::string& release = choice.release;
    auto definition = registry.resolveName(name);
    if (!definition || release.empty() || isOfRelease(registry, *definition, release)) {
        return definition;
    }
    if (const auto key = parseInteger<int>(name)) {
        const std::vector<ApiInfo> apis = registry.apis({release, false});
        const auto found = std::ranges::find(apis, *key, [](const ApiInfo& api) { return int{api.key}; });
        if (found != apis.end()) {
            return found->name + "Request";
        }
    }
    if (std::ranges::find(registry.releases(), release) == registry.releases().end()) {
        return unknownRelease(release, registry.releases());
    }
    std::vector<std::string> having;
    std::ranges::copy_if(registry.releases(), std::back_inserter(having),
                         [&](const std::string& each) { return isOfRelease(registry, *definition, each); });
    const std::string others =
        having.empty() ? std::string("no release has it") : fmt::format("it is in {}", fmt::join(having, ", "));
    return failure(MessageId::NotInRelease, {*definition, release, others});
}

std::unexpected<Error> unknownRelease(const std::string& release, const std::vector<std::string>& known) {
    return failure(MessageId::UnknownRelease, {release, fmt::format("{}", fmt::join(known, ", "))});
}

Result<std::int16_t> requestNamed(const SchemaRegistry& registry, const SchemaChoice& choice, const std::string& name,
                                  const std::string& what) {
    const auto definition = definitionNamed(registry, choice, name);
    if (!definition) {
        return std::unexpected(definition.error());
    }
    const auto spec = registry.spec(*definition, choice);
    if (!spec) {
        return std::unexpected(spec.error());
    }
    if ((*spec)->type != MessageType::Request) {
        return failure(MessageId::InvalidValue, {what, name, "a request"});
    }
    return *(*spec)->apiKey;
}

}  // namespace brokerscope

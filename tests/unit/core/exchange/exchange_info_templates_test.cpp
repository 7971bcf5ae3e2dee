#include "core/schema/schema_registry.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <fstream>
#include <regex>
#include <set>

namespace brokerscope {
namespace {

nlohmann::json infoTemplates() {
    return nlohmann::json::parse(std::ifstream(BROKERSCOPE_SOURCE_DIR "/resources/exchange_info.json")).at("apis");
}

void addFieldNames(const StructLayout& structure, std::set<std::string>& names) {
    for (const auto* fields : {&structure.fields, &structure.tagged}) {
        for (const FieldLayout& field : *fields) {
            names.insert(field.spec->jsonName);
            if (field.structure != nullptr) {
                addFieldNames(*field.structure, names);
            }
        }
    }
}

std::set<std::string> fieldNamesOf(const ApiInfo& api, bool isRequest) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    std::set<std::string> names;
    for (int version = 0; version <= api.request.max; ++version) {
        if (const auto layout = isRequest ? registry.request(api.key, version) : registry.response(api.key, version)) {
            addFieldNames(*(*layout)->root, names);
        }
    }
    return names;
}

TEST(ExchangeInfoTemplates, EveryApiOfClientsAndOperatorsHasOne) {
    const nlohmann::json templates = infoTemplates();
    int count = 0;
    for (const ApiInfo& api : SchemaRegistry::embedded().apis()) {
        if (!api.clusterAction && std::ranges::count(api.listeners, "broker") > 0) {
            EXPECT_TRUE(templates.contains(api.name)) << api.name << " has only the default template";
            ++count;
        }
    }
    EXPECT_GT(count, 60);
}

// A misspelt field would silently leave its part out.
TEST(ExchangeInfoTemplates, NameOnlyFieldsOfTheirApi) {
    const std::regex path(R"(\b(request|response)((?:\.\w+(?:\[\w+[^\]]*\])?)+))");
    const std::regex step(R"([.\[](\w+))");
    const nlohmann::json templates = infoTemplates();
    for (const ApiInfo& api : SchemaRegistry::embedded().apis()) {
        const std::string text = templates.value(api.name, nlohmann::json()).dump();
        for (std::sregex_iterator found(text.begin(), text.end(), path); found != std::sregex_iterator(); ++found) {
            const std::set<std::string> names = fieldNamesOf(api, found->str(1) == "request");
            const std::string steps = found->str(2);
            for (std::sregex_iterator name(steps.begin(), steps.end(), step); name != std::sregex_iterator(); ++name) {
                EXPECT_TRUE(names.contains(name->str(1))) << api.name << ": " << found->str();
            }
        }
    }
}

}  // namespace
}  // namespace brokerscope

#include "core/requests/collections/collection_template.h"

#include "core/requests/collections/request_file_changes.h"
#include "core/schema/definitions/embedded_text.h"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {

const std::vector<CollectionTemplate>& collectionTemplates() {
    static const std::vector<CollectionTemplate> kAll = [] {
        std::vector<CollectionTemplate> all;
        for (const auto& entry : nlohmann::ordered_json::parse(*embeddedText("resources/collection_templates.json"))) {
            CollectionTemplate chain{entry.at("name").get<std::string>(), entry.at("title").get<std::string>(), {}};
            for (const auto& request : entry.at("requests")) {
                const auto headers = request.at("headers").get<std::vector<std::string>>();
                const std::string body =
                    request.contains("body") ? fmt::format("\n{}\n", request.at("body").dump(2)) : std::string();
                chain.files.emplace_back(fmt::format("{}-{}{}", chain.files.size() + 1,
                                                     request.at("file").get<std::string>(), kRequestSuffix),
                                         fmt::format("{}\n{}", fmt::join(headers, "\n"), body));
            }
            all.push_back(std::move(chain));
        }
        return all;
    }();
    return kAll;
}

Result<std::string> writeTemplate(const CollectionTemplate& chain, const std::string& collection,
                                  const std::function<bool(std::size_t written)>& continues) {
    const std::string folder = collection + '/' + chain.name;
    std::error_code code;
    if (!std::filesystem::create_directories(folder, code)) {
        return failure(MessageId::FileUnwritable, {folder, code ? code.message() : "it already exists"});
    }
    for (std::size_t written = 0; const auto& [name, text] : chain.files) {
        const auto saved = continues && !continues(written++)
                               ? failure(MessageId::Cancelled)
                               : saveRequestFile(folder + '/' + name, *RequestFile::parse(text));
        if (!saved) {
            std::filesystem::remove_all(folder, code);
            return std::unexpected(saved.error());
        }
    }
    return folder + '/' + chain.files.front().first;
}

}  // namespace brokerscope

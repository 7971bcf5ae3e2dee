#include "core/requests/files/json_completion.h"

#include "core/base/strings/ascii.h"
#include "core/value/indented_json.h"

#include <algorithm>

namespace brokerscope {
namespace {

// An object or array that the text has opened and not closed.
struct OpenJsonLevel {
    const StructLayout* structure = nullptr;  // of the object, or of the array's elements; null: not known
    bool isArray = false;
    bool wantsValue = false;                   // behind the colon of the last name
    std::vector<std::string_view> names = {};  // with their quotes
};

std::vector<const FieldLayout*> fieldsWithin(const OpenJsonLevel& level) {
    std::vector<const FieldLayout*> fields;
    if (level.structure != nullptr && !level.isArray) {
        for (const auto* some : {&level.structure->fields, &level.structure->tagged}) {
            std::ranges::transform(*some, std::back_inserter(fields), [](const FieldLayout& field) { return &field; });
        }
    }
    return fields;
}

std::string quotedNameOf(const FieldLayout* field) {
    return '"' + field->spec->jsonName + '"';
}

const FieldLayout* lastNamed(const OpenJsonLevel& level) {
    const auto fields = fieldsWithin(level);
    const auto found = level.names.empty() ? fields.end() : std::ranges::find(fields, level.names.back(), quotedNameOf);
    return found == fields.end() ? nullptr : *found;
}

void takeJsonToken(std::vector<OpenJsonLevel>& levels, std::string_view token) {
    OpenJsonLevel& level = levels.back();
    if (token == "{" || token == "[") {
        const FieldLayout* field = lastNamed(level);
        const StructLayout* named = field != nullptr ? field->structure : nullptr;
        levels.push_back({level.isArray ? level.structure : named, token == "["});
    } else if ((token == "}" || token == "]") && levels.size() > 1) {
        levels.pop_back();
    } else if (token == ":" || token == ",") {
        level.wantsValue = token == ":";
    } else if (token.starts_with('"') && !level.wantsValue && !level.isArray) {
        level.names.push_back(token);
    }
}

std::vector<std::string> offersWithin(const OpenJsonLevel& level) {
    std::vector<std::string> offers;
    if (!level.wantsValue) {
        for (const FieldLayout* field : fieldsWithin(level)) {
            if (std::ranges::find(level.names, quotedNameOf(field)) == level.names.end()) {
                offers.push_back(quotedNameOf(field) + ": ");
            }
        }
    } else if (const FieldLayout* field = lastNamed(level)) {
        if (field->type == FieldType::Bool && !field->isArray) {
            offers = {"true", "false"};
        } else if (field->nullable) {
            offers = {"null"};
        }
    }
    return offers;
}

}  // namespace

JsonCompletion completeJson(const MessageLayout& layout, std::string_view before) {
    std::vector<OpenJsonLevel> levels{{layout.root, true}};  // as if the body stood in an array
    std::size_t at = 0;
    // A token that is still being typed runs on into this letter.
    const std::string text = std::string(before) + 'x';
    for (std::size_t end = 0; (end = endOfJsonToken(text, at)) < text.size(); at = end) {
        takeJsonToken(levels, before.substr(at, end - at));
    }
    std::string typed = asciiLowered(before.substr(at));
    if (!levels.back().wantsValue && !typed.starts_with('"')) {
        typed.insert(typed.begin(), '"');
    }
    JsonCompletion completion{at, offersWithin(levels.back())};
    std::erase_if(completion.offers, [&typed](const std::string& offer) {
        return offer == typed || !asciiLowered(offer).starts_with(typed);
    });
    return completion;
}

}  // namespace brokerscope

#include "app/cli/output/preview_output.h"

#include "app/cli/support/text_columns.h"
#include "core/text/assignment_text.h"
#include "core/text/json_object.h"
#include "core/value/json_text.h"
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

void appendEffectJson(std::string& out, const WriteEffect& effect) {
    JsonObject object(out);
    object.add("resource", shownName(effect.resource));
    object.add("name", shownName(effect.name));
    for (const auto& [key, value] : {std::pair{"from", effect.from}, std::pair{"to", effect.to}}) {
        if (value) {
            object.add(key, shownName(*value));
        } else {
            object.addNull(key);
        }
    }
    if (!effect.note.empty()) {
        object.add("note", effect.note);
    }
}

}  // namespace

std::string writePreviewText(const WritePreview& preview) {
    TextColumns table({"RESOURCE", "NAME", "NOW", "AFTER", ""});
    for (const WriteEffect& effect : preview.effects) {
        table.add({escapedName(effect.resource), escapedName(effect.name), escapedName(effect.from.value_or("(none)")),
                   escapedName(effect.to.value_or("(none)")), effect.note});
    }
    std::string text = preview.effects.empty() ? std::string() : table.text();
    for (const std::string& sentence : preview.sentences()) {
        text += escapedName(sentence) + '\n';
    }
    return text;
}

std::string writePreviewJson(const WritePreview& preview, int apiKey, const std::string& api, int version) {
    std::string out;
    {
        JsonObject object(out);
        object.addKey("api");
        {
            JsonObject named(out);
            named.add("key", apiKey);
            named.add("name", api);
            named.add("version", version);
        }
        object.addKey("effects");
        {
            JsonArray effects(out);
            for (const WriteEffect& effect : preview.effects) {
                effects.next();
                appendEffectJson(out, effect);
            }
        }
        object.addKey("warnings");
        {
            JsonArray warnings(out);
            for (const std::string& warning : preview.warnings) {
                warnings.next();
                appendJsonString(out, shownName(warning));
            }
        }
        object.add("irreversible", preview.isIrreversible);
        object.add("complete", preview.problems.empty());
        if (!preview.problems.empty()) {
            object.add("problem", shownName(fmt::format("{}", fmt::join(preview.problems, "; "))));
        }
    }
    return out;
}

}  // namespace brokerscope

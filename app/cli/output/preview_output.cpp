#include "app/cli/output/preview_output.h"

#include "app/cli/streams/text_columns.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"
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

void addSentencesJson(JsonObject& object, std::string& out, std::string_view key,
                      const std::vector<std::string>& sentences) {
    object.addKey(key);
    JsonArray array(out);
    for (const std::string& sentence : sentences) {
        array.next();
        appendJsonString(out, shownName(sentence));
    }
}

void appendDestinationJson(std::string& out, const WriteDestination& destination) {
    JsonObject object(out);
    object.add("address", shownName(destination.address));
    object.addTextOrNull("clusterId", shownName(destination.clusterId));
    if (destination.isSameCluster) {
        object.add("sameCluster", *destination.isSameCluster);
    } else {
        object.addNull("sameCluster");
    }
}

}  // namespace

std::string writePreviewText(const WritePreview& preview, std::string_view titleSuffix) {
    TextColumns table({"RESOURCE", "NAME", "NOW", "AFTER", ""});
    for (const WriteEffect& effect : preview.effects) {
        table.add({escapedName(effect.resource), escapedName(effect.name), escapedName(effect.from.value_or("(none)")),
                   escapedName(effect.to.value_or("(none)")), effect.note});
    }
    const std::string origin = preview.origin.label.empty() ? "" : escapedName(preview.origin.label) + ": ";
    std::string text =
        fmt::format("{}{} v{}{}\n{}\n{}", origin, preview.api, preview.version, titleSuffix,
                    escapedName(preview.destination.description), preview.effects.empty() ? "" : table.text());
    for (const std::string& sentence : preview.sentences()) {
        text += escapedName(sentence) + '\n';
    }
    for (const std::string& caveat : preview.caveats) {
        text += "Caveat: " + escapedName(caveat) + '\n';
    }
    return origin.empty() ? text : text + '\n';
}

std::string writePreviewJson(const WritePreview& preview) {
    std::string out;
    {
        JsonObject object(out);
        if (preview.origin.frame) {
            object.add("request", *preview.origin.frame);
        } else if (!preview.origin.label.empty()) {
            object.add("request", shownName(preview.origin.label));
        }
        object.addKey("api");
        {
            JsonObject named(out);
            named.add("key", preview.apiKey);
            named.add("name", preview.api);
            named.add("version", preview.version);
        }
        object.addKey("effects");
        {
            JsonArray effects(out);
            for (const WriteEffect& effect : preview.effects) {
                effects.next();
                appendEffectJson(out, effect);
            }
        }
        addSentencesJson(object, out, "warnings", preview.warnings);
        object.add("irreversible", preview.isIrreversible);
        object.add("complete", preview.problems.empty());
        if (!preview.problems.empty()) {
            object.add("problem", shownName(fmt::format("{}", fmt::join(preview.problems, "; "))));
        }
        addSentencesJson(object, out, "caveats", preview.caveats);
        object.addKey("destination");
        appendDestinationJson(out, preview.destination);
    }
    return out;
}

}  // namespace brokerscope

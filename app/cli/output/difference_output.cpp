#include "app/cli/output/difference_output.h"

#include "core/base/strings/text_scan.h"
#include "core/value/json_object.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Of a value on a line for people.
constexpr std::size_t kLongestValue = 200;

void addValue(JsonObject& object, std::string_view key, const std::string& value) {
    if (value.empty()) {
        object.addNull(key);
    } else {
        object.addJson(key, value);
    }
}

std::string shortened(const std::string& value) {
    if (value.empty()) {
        return "nothing";
    }
    return value.size() > kLongestValue ? std::string(leadingCharacters(value, kLongestValue)) + " …" : value;
}

}  // namespace

std::string differencesJson(const ExchangeDifferences& differences) {
    std::string out;
    {
        JsonArray array(out);
        for (const ExchangeDifference& difference : differences.all) {
            array.next();
            JsonObject object(out);
            object.add("path", difference.path);
            object.add("change", difference.change);
            addValue(object, "from", difference.from);
            addValue(object, "to", difference.to);
            object.add("volatile", difference.isVolatile());
            if (difference.isVolatile()) {
                object.add("why", difference.volatileWhy);
            }
        }
    }
    return out;
}

void printDifferences(const CommandContext& context, const ExchangeDifferences& differences, std::string_view indent,
                      bool withVolatile) {
    for (const ExchangeDifference& difference : differences.all) {
        if (withVolatile || !difference.isVolatile()) {
            context.line(fmt::format("{}{}: {} -> {}{}", indent, difference.path, shortened(difference.fromText()),
                                     shortened(difference.toText()),
                                     difference.isVolatile() ? " (" + difference.volatileWhy + ')' : std::string()));
        }
    }
    if (differences.isCut) {
        context.line(fmt::format("{}… more differences not shown", indent));
    }
}

}  // namespace brokerscope

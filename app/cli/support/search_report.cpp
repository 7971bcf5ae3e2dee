#include "app/cli/support/search_report.h"

#include "core/base/strings/shell_word.h"

#include <fmt/format.h>

namespace brokerscope {

int reportSearch(const CommandContext& context, const Filter& filter, const SearchTally& tally, std::string_view noun) {
    int status = kDone;
    if (tally.unknown() > 0) {
        status = context.fail(kDataError, fmt::format("--filter: {}. To list them, use --filter {}",
                                                      tally.unknownText(noun), shellWord(filter.textOfUnknown())));
    }
    if (const std::string error = tally.schemaError(); !error.empty() && status == kDone) {
        return context.fail(kUsageError, "--filter: " + error);
    }
    if (tally.matches() > 0) {
        return status;
    }
    context.remark(tally.noMatchText(noun));
    for (const std::string& sentence : tally.advice(filter)) {
        context.remark(sentence);
    }
    return status;
}

}  // namespace brokerscope

#include "app/cli/other_tools.h"

#include "core/security/config_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string suggestionFor(std::string_view word, const std::string& nearest) {
    // Their words, and ours.
    static constexpr auto kCounterparts = std::to_array<std::pair<std::string_view, std::string_view>>({
        {"get list ls describe -L --list --describe", R"("topics" or "groups")"},
        {"cat read tail -C", R"("fetch")"},
        {"write publish -P", R"("produce")"},
        {"lag", R"("groups list --lag")"},
        {"consumer-groups consumergroups -G", R"("groups")"},
        {"cluster brokers metadata", R"("diagnose" or "send Metadata")"},
        {"create delete", R"("send CreateTopics" or "send DeleteTopics")"},
        {"-t --topic", "the topic as an argument"},
        {"-p --partition", R"("TOPIC:PARTITION")"},
        {"-o", R"("--from" for the offset of fetch, or "--json")"},
        {"--offset --from-beginning", R"("--from")"},
        {"-J --output", R"("--json" or "--format")"},
        {"-c --count --num --max-messages", R"("--max")"},
        {"-e --exit", R"(to leave it out: reading ends unless "--follow" is given)"},
        {"-k --key", R"("--key-separator")"},
        {"-w --watch", R"("--follow" or "groups watch")"},
        {"--brokers --broker-list", R"("--bootstrap")"},
        {"--force", R"("--yes")"},
        {"--to-offset --to-datetime --shift-by", R"("--to")"},
    });
    // A short option may have its value attached.
    const std::string_view name = word.starts_with('-') && !word.starts_with("--") ? word.substr(0, 2) : word;
    for (const auto& [theirs, ours] : kCounterparts) {
        if (std::ranges::count(splitList(theirs, " "), name) > 0) {
            return fmt::format("; did you mean {}?", ours);
        }
    }
    return nearest.empty() ? "" : fmt::format("; did you mean \"{}\"?", nearest);
}

}  // namespace brokerscope

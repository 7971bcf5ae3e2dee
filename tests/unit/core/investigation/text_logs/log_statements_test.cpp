#include "core/investigation/findings/finding_catalog.h"
#include "core/investigation/text_logs/log_statements.h"
#include "core/schema/definitions/embedded_text.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

// With a 7 for each placeholder.
std::string exampleOf(std::string pattern) {
    for (std::size_t at = 0; (at = pattern.find('{', at)) != std::string::npos; ++at) {
        pattern[at + 1] == '{' ? pattern.erase(at, 1) : pattern.replace(at, pattern.find('}', at) + 1 - at, "7");
    }
    return pattern;
}

TEST(LogStatements, EveryRowIsValidAndNoOtherHidesIt) {
    const auto file = nlohmann::json::parse(embeddedText("resources/log_statements.json").value_or(""));
    std::size_t index = 0;
    for (const auto& writer : file.at("writers")) {
        for (const auto& row : writer.at("statements")) {
            const LogStatement& statement = logStatements()[index++];
            const std::string pattern = row.at("pattern");
            SCOPED_TRACE(pattern);
            EXPECT_GE(statement.pattern.anchor().size(), kMinLogAnchorBytes);
            EXPECT_EQ(pattern.find("}{"), std::string::npos);
            EXPECT_LE(statement.fact, LogFact::Finding);
            EXPECT_EQ(groupReasonName(statement.reason), row.value("reason", "unknown"));
            EXPECT_EQ(loggedError(statement.error).name, statement.error);
            const bool needsPrefix = statement.needsGroup && statement.writer->keys.empty();
            std::string line = (needsPrefix ? exampleOf(writer.at("context").at(0)) + ' ' : "") + exampleOf(pattern);
            const std::string record = statement.writer->keys.empty() ? "" : "group=g groupId=g generation=7";
            for (int shift = 0; shift < 4; ++shift, line.insert(0, " ")) {
                EXPECT_EQ(matchLogStatement(line, record).value_or(LogMatch()).statement, &statement);
            }
        }
    }
}

TEST(LogStatements, EveryWordingOfAKnownErrorIsFound) {
    for (const KnownError& known : knownErrors()) {
        EXPECT_TRUE(findingKinds().contains(known.finding)) << known.finding;
        for (const KnownError::Wording& wording : known.wordings) {
            const std::string line = exampleOf(wording.pattern);
            const auto isOwn = [&known](const LogMatch& match) { return match.statement->known == &known; };
            EXPECT_TRUE(std::ranges::any_of(matchLogErrors(line), isOwn)) << wording.pattern;
        }
    }
}

TEST(LogStatements, ValuesMayLookLikeStatements) {
    const LogMatch match = matchLogStatement("[Group night shift] Member team-member 2 has left group through explicit "
                                             "request; client reason: Member x in group g has failed, removing it",
                                             {})
                               .value_or(LogMatch());
    ASSERT_EQ(match.captures.size(), 3U);
    EXPECT_EQ(match.statement->reason, GroupReason::Left);
    EXPECT_EQ(match.captures[0].text, "team-member 2");
    EXPECT_EQ(match.captures[1].text, "night shift");
}

}  // namespace
}  // namespace brokerscope

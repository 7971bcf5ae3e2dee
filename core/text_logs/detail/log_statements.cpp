#include "core/text_logs/detail/log_statements.h"

#include "core/base/ascii.h"
#include "core/schema/embedded_text.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <deque>
#include <nlohmann/json.hpp>
#include <set>

namespace brokerscope {
namespace {

// By LogFact.
constexpr auto kLogFactNames = std::to_array<std::string_view>(
    {"context",     "idOffered",      "idWithdrawn",   "join",       "rejoin",     "departure", "replaced", "away",
     "refused",     "partitionAdded", "preparing",     "completing", "stable",     "empty",     "deleted",  "loaded",
     "epoch",       "target",         "memberState",   "started",    "notified",   "joining",   "joined",   "synced",
     "roster",      "memberEpoch",    "sessionEnded",  "assigned",   "added",      "revoked",   "cleared",  "closing",
     "pollTimeout", "commitFailed",   "commitSkipped", "resetCause", "outOfRange", "reset",     "finding"});
constexpr std::size_t kAnchorStride = kMinLogAnchorBytes - sizeof(std::uint64_t) + 1;

// Of eight bytes, ignoring case.
std::uint16_t windowHash(std::string_view text, std::size_t at) {
    std::uint64_t word = 0;
    std::memcpy(&word, &text[at], sizeof word);
    return static_cast<std::uint16_t>(((word | 0x2020202020202020U) * 0x9e3779b97f4a7c15U) >> 48U);
}

LogStatement readLogStatement(const LogWriter& writer, const nlohmann::json& row) {
    auto reason = GroupReason::Rejoined;
    while (reason != GroupReason::Unknown && groupReasonName(reason) != row.value("reason", "")) {
        reason = static_cast<GroupReason>(static_cast<int>(reason) - 1);
    }
    return {&writer,
            LogPattern(row.at("pattern").get<std::string>()),
            static_cast<LogFact>(std::ranges::find(kLogFactNames, row.at("fact").get<std::string>()) -
                                 kLogFactNames.begin()),
            groupTypeByName(row.value("type", "")).value_or(GroupType::Unknown),
            reason,
            row.value("message", ""),
            row.value("error", ""),
            row.value("follows", 0U),
            row.value("finding", "")};
}

struct StatementTable {
    struct Window {
        std::size_t statement;
        std::size_t offset;
    };

    StatementTable() {
        for (const auto& entry : file.at("writers")) {
            LogWriter& writer = writers.emplace_back(LogWriter{entry.at("name"),
                                                               entry.value("isBroker", false),
                                                               entry.value("needsGroup", false),
                                                               entry.value("hasJsonFields", false),
                                                               {}});
            for (const auto& pattern : entry.at("context")) {
                writer.context.emplace_back(pattern.get<std::string>());
            }
            for (const auto& row : entry.at("statements")) {
                statements.push_back(readLogStatement(writer, row));
            }
        }
        for (std::size_t index = 0; index < statements.size(); ++index) {
            for (std::size_t offset = 0; offset < kAnchorStride; ++offset) {
                std::uint16_t& bucket = bucketOfHash[windowHash(statements[index].pattern.anchor(), offset)];
                if (bucket == 0) {
                    bucket = static_cast<std::uint16_t>(buckets.size());
                    buckets.emplace_back();
                }
                buckets[bucket].push_back({index, offset});
            }
        }
    }

    // Calls `found` with statement and position, until it returns false.
    template <typename Found>
    void findAnchors(std::string_view text, Found found) const {
        for (std::size_t at = 0; at + sizeof(std::uint64_t) <= text.size(); at += kAnchorStride) {
            const std::uint16_t bucket = bucketOfHash[windowHash(text, at)];
            if (bucket == 0) {
                continue;
            }
            for (const auto& [statement, offset] : buckets[bucket]) {
                const std::string& anchor = statements[statement].pattern.anchor();
                if (at >= offset && equalIgnoringCase(text.substr(at - offset, anchor.size()), anchor) &&
                    !found(statement, at - offset)) {
                    return;
                }
            }
        }
    }

    nlohmann::json file = nlohmann::json::parse(embeddedText("resources/log_statements.json").value_or(""));
    std::deque<LogWriter> writers;
    std::vector<LogStatement> statements;
    std::vector<std::uint16_t> bucketOfHash = std::vector<std::uint16_t>(std::size_t{1} << 16U);
    std::vector<std::vector<Window>> buckets{1};
};

const StatementTable& statementTable() {
    static const StatementTable kTable;
    return kTable;
}

bool holdsAnyText(const std::string& lowered, const nlohmann::json& texts) {
    return std::any_of(texts.begin(), texts.end(), [&](const nlohmann::json& text) {
        return lowered.find(text.get_ref<const std::string&>()) != std::string::npos;
    });
}

}  // namespace

std::span<const LogStatement> logStatements() {
    return statementTable().statements;
}

std::size_t findLogAnchor(std::string_view line) {
    std::size_t position = std::string_view::npos;
    statementTable().findAnchors(line, [&position](std::size_t, std::size_t at) {
        position = at;
        return false;
    });
    return position;
}

std::optional<LogMatch> matchLogStatement(std::string_view message, bool isJsonObject) {
    std::set<std::size_t> candidates;
    statementTable().findAnchors(message, [&candidates](std::size_t statement, std::size_t) {
        candidates.insert(statement);
        return true;
    });
    const std::string lowered = asciiLowered(message);
    std::optional<LogMatch> best;
    for (const std::size_t index : candidates) {
        const LogStatement& statement = logStatements()[index];
        std::vector<LogCapture> captures;
        const auto start = statement.writer->hasJsonFields == isJsonObject
                               ? statement.pattern.match(message, lowered, captures)
                               : std::nullopt;
        if (!start || (best && best->start <= *start)) {
            continue;
        }
        for (const LogPattern& context : statement.writer->context) {
            context.match(message, lowered, captures);
        }
        if (!statement.writer->needsGroup || statement.follows > 0 ||
            std::ranges::count(captures, LogField::Group, &LogCapture::field) > 0) {
            best = {&statement, *start, std::move(captures)};
        }
    }
    return best;
}

std::string_view rejoinKind(std::string_view reason) {
    const std::string lowered = asciiLowered(reason);
    const nlohmann::json& kinds = statementTable().file.at("rejoinReasons");
    for (const char* kind : {"subscriptionChanged", "metadataChanged", "secondRound", "routine"}) {
        if (holdsAnyText(lowered, kinds.at(kind))) {
            return kind;
        }
    }
    return reason.empty() ? "routine" : "";
}

LoggedError loggedError(std::string_view text) {
    const std::string lowered = asciiLowered(text);
    for (const auto& error : statementTable().file.at("errors")) {
        const std::string name = error.at("name");
        if (text.find(name) != std::string_view::npos || holdsAnyText(lowered, error.at("texts"))) {
            return {error.at("code"), name};
        }
    }
    return {};
}

}  // namespace brokerscope

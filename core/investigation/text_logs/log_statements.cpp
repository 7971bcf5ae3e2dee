#include "core/investigation/text_logs/log_statements.h"

#include "core/base/strings/ascii.h"
#include "core/capture/log_lines/keyed_values.h"
#include "core/schema/definitions/embedded_text.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <cstring>
#include <deque>
#include <nlohmann/json.hpp>
#include <set>

namespace brokerscope {
namespace {

// By LogFact.
constexpr auto kLogFactNames = std::to_array<std::string_view>({"context",
                                                                "idOffered",
                                                                "idWithdrawn",
                                                                "join",
                                                                "rejoin",
                                                                "departure",
                                                                "replaced",
                                                                "away",
                                                                "refused",
                                                                "partitionAdded",
                                                                "preparing",
                                                                "completing",
                                                                "stable",
                                                                "empty",
                                                                "deleted",
                                                                "loaded",
                                                                "epoch",
                                                                "target",
                                                                "memberState",
                                                                "started",
                                                                "notified",
                                                                "joining",
                                                                "joined",
                                                                "synced",
                                                                "roster",
                                                                "memberEpoch",
                                                                "sessionEnded",
                                                                "assigned",
                                                                "added",
                                                                "revoked",
                                                                "cleared",
                                                                "closing",
                                                                "pollTimeout",
                                                                "commitFailed",
                                                                "commitSkipped",
                                                                "resetCause",
                                                                "outOfRange",
                                                                "reset",
                                                                "seek",
                                                                "coordinatorSilent",
                                                                "unknown",
                                                                "tableHeader",
                                                                "connected",
                                                                "serving",
                                                                "controllerStarted",
                                                                "controllerElected",
                                                                "finding"});
constexpr std::size_t kWindowBytes = sizeof(std::uint64_t);
constexpr std::size_t kWindowBuckets = 16'384;
constexpr std::size_t kAnchorStride = kMinLogAnchorBytes - kWindowBytes + 1;

constexpr unsigned kWindowHashBits = 20;

// Eight bytes, ignoring case.
std::uint64_t windowAt(std::string_view text, std::size_t at) {
    std::uint64_t word = 0;
    std::memcpy(&word, &text[at], sizeof word);
    return word | 0x2020202020202020U;
}

std::size_t windowHash(std::uint64_t window) {
    return static_cast<std::size_t>((window * 0x9e3779b97f4a7c15U) >> (64U - kWindowHashBits));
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
            row.value("finding", ""),
            row.value("needsGroup", writer.needsGroup)};
}

struct StatementTable {
    struct Window {
        std::size_t statement;
        std::size_t offset;  // in the anchor
        std::size_t anchorSize;
        std::uint64_t anchorEnd;  // its last window, which rules out most anchors that start alike
    };

    StatementTable() {
        for (const auto& entry : file.at("writers")) {
            addWriter(entry);
        }
        addErrors();
        addWindows();
    }

    // Wherever an anchor starts, the scan meets one of its windows. A window that many anchors have, such as
    // "partitio", is frequent in logs too, so the rarest are taken.
    void addWindows() {
        std::vector<std::uint16_t> uses(hashes.size());
        for (const LogStatement& statement : statements) {
            const std::string& anchor = statement.pattern.anchor();
            for (std::size_t at = 0; at + kWindowBytes <= anchor.size(); ++at) {
                ++uses[windowHash(windowAt(anchor, at))];
            }
        }
        for (std::size_t index = 0; index < statements.size(); ++index) {
            const std::string& anchor = statements[index].pattern.anchor();
            const auto hashAt = [&anchor](std::size_t at) { return windowHash(windowAt(anchor, at)); };
            for (std::size_t first = 0; first < kAnchorStride && anchor.size() >= kMinLogAnchorBytes; ++first) {
                std::size_t rarest = first;
                for (std::size_t at = first; at + kWindowBytes <= anchor.size(); at += kAnchorStride) {
                    rarest = uses[hashAt(at)] < uses[hashAt(rarest)] ? at : rarest;
                }
                hashes.set(hashAt(rarest));
                windows[hashAt(rarest) % kWindowBuckets].push_back(
                    {index, rarest, anchor.size(), windowAt(anchor, anchor.size() - kWindowBytes)});
            }
        }
    }

    void addWriter(const nlohmann::json& entry) {
        LogWriter& writer = writers.emplace_back(
            LogWriter{entry.at("name"), entry.value("isBroker", false), entry.value("needsGroup", false), {}});
        for (const auto& pattern : entry.at("context")) {
            writer.context.emplace_back(pattern.get<std::string>());
        }
        for (const auto& [key, field] : entry.value("keys", std::map<std::string, std::string>())) {
            writer.keys.emplace_back(key, logFieldByName(field));
        }
        for (const auto& row : entry.at("statements")) {
            statements.push_back(readLogStatement(writer, row));
        }
    }

    void addErrors() {
        for (const std::string& pattern : knownErrorContext()) {
            errorWriter.context.emplace_back(pattern);
        }
        for (const KnownError& known : knownErrors()) {
            for (const KnownError::Wording& wording : known.wordings) {
                statements.push_back({.writer = &errorWriter,
                                      .pattern = LogPattern(wording.pattern),
                                      .fact = LogFact::Error,
                                      .message = {},
                                      .error = {},
                                      .known = &known,
                                      .isGeneric = wording.isGeneric,
                                      .library = wording.library});
            }
        }
    }

    // Calls `found` with statement and position, until it returns false.
    template <typename Found>
    void findAnchors(std::string_view text, Found found) const {
        for (std::size_t at = 0; at + kWindowBytes <= text.size(); at += kAnchorStride) {
            const std::size_t hash = windowHash(windowAt(text, at));
            if (!hashes[hash]) {
                continue;
            }
            for (const Window& one : windows[hash % kWindowBuckets]) {
                if (at >= one.offset && hasAnchor(text.substr(at - one.offset), one) &&
                    !found(one.statement, at - one.offset)) {
                    return;
                }
            }
        }
    }

    bool hasAnchor(std::string_view text, const Window& window) const {
        return text.size() >= window.anchorSize &&
               windowAt(text, window.anchorSize - kWindowBytes) == window.anchorEnd &&
               equalIgnoringCase(text.substr(0, window.anchorSize), statements[window.statement].pattern.anchor());
    }

    // Those whose anchor is in the text, in the order of the table.
    std::set<const LogStatement*> candidatesFor(std::string_view text, bool areErrors) const {
        std::set<const LogStatement*> candidates;
        findAnchors(text, [&](std::size_t index, std::size_t) {
            if ((statements[index].fact == LogFact::Error) == areErrors) {
                candidates.insert(&statements[index]);
            }
            return true;
        });
        return candidates;
    }

    nlohmann::json file = nlohmann::json::parse(embeddedText("resources/log_statements.json").value_or(""));
    std::deque<LogWriter> writers;
    LogWriter errorWriter;
    std::vector<LogStatement> statements;
    std::bitset<std::size_t{1} << kWindowHashBits> hashes;  // of `windows`
    std::vector<std::vector<Window>> windows{kWindowBuckets};
};

const StatementTable& statementTable() {
    static const StatementTable kTable;
    return kTable;
}

bool hasRequiredFields(const LogStatement& statement, const std::vector<LogCapture>& captures) {
    const auto has = [&captures](LogField field) {
        return std::ranges::count(captures, field, &LogCapture::field) > 0;
    };
    return (!statement.needsGroup || statement.follows > 0 || has(LogField::Group)) &&
           (statement.fact != LogFact::Joined || has(LogField::Epoch));
}

// In capitals, and neither part of a setting such as KAFKA_REQUEST_TIMED_OUT_MS nor of a longer name. librdkafka's
// bindings put ERR_ before it.
bool isErrorNameAt(std::string_view line, std::size_t start, std::string_view name) {
    const std::size_t end = start + name.size();
    const bool startsWord =
        start == 0 || !isLogWordCharacter(line[start - 1]) || line.substr(0, start).ends_with("ERR_");
    return line.substr(start).starts_with(name) && startsWord && (end == line.size() || !isLogWordCharacter(line[end]));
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

void captureKeys(const LogWriter& writer, std::string_view record, std::vector<LogCapture>& captures) {
    for (const auto& [key, field] : writer.keys) {
        if (const LogCapture capture{field, keyedValue(record, key), {}}; !capture.text.empty() && fitsField(capture)) {
            captures.push_back(capture);
        }
    }
}

std::optional<LogMatch> matchLogStatement(std::string_view message, std::string_view record) {
    const std::string lowered = asciiLowered(message);
    std::optional<LogMatch> best;
    for (const LogStatement* statement : statementTable().candidatesFor(message, false)) {
        std::vector<LogCapture> captures;
        const auto start = statement->pattern.match(message, lowered, captures);
        if (!start || (best && (best->start <= *start || statement->fact == LogFact::Unknown))) {
            continue;
        }
        for (const LogPattern& context : statement->writer->context) {
            context.match(message, lowered, captures);
        }
        captureKeys(*statement->writer, message, captures);
        captureKeys(*statement->writer, record, captures);
        if (hasRequiredFields(*statement, captures)) {
            best = {statement, *start, std::move(captures)};
        }
    }
    return best;
}

bool isMoreSpecificError(const LogStatement& one, const LogStatement& other) {
    if (one.known->rank != other.known->rank) {
        return one.known->rank < other.known->rank;
    }
    return one.pattern.anchor().size() > other.pattern.anchor().size();
}

std::vector<LogMatch> matchLogErrors(std::string_view line) {
    const std::set<const LogStatement*> candidates = statementTable().candidatesFor(line, true);
    const std::string lowered = candidates.empty() ? std::string() : asciiLowered(line);
    std::vector<LogMatch> matches;
    for (const LogStatement* statement : candidates) {
        std::vector<LogCapture> captures;
        const auto start = statement->pattern.match(line, lowered, captures);
        const bool isName = statement->known->isProtocolError && statement->isGeneric;
        if (start && (!isName || isErrorNameAt(line, *start, statement->known->error))) {
            matches.push_back({statement, *start, std::move(captures)});
        }
    }
    std::ranges::stable_sort(matches, [](const LogMatch& one, const LogMatch& other) {
        return isMoreSpecificError(*one.statement, *other.statement);
    });
    return matches;
}

std::vector<LogCapture> errorContext(std::string_view line) {
    const std::string lowered = asciiLowered(line);
    std::vector<LogCapture> captures;
    for (const LogPattern& context : statementTable().errorWriter.context) {
        context.match(line, lowered, captures);
    }
    return captures;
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
    static const auto kRefusals = statementTable().file.at("refusals").get<std::set<std::string>>();
    for (const LogMatch& match : matchLogErrors(text)) {
        const KnownError& known = *match.statement->known;
        if (known.isProtocolError && kRefusals.contains(known.error)) {
            return {known.errorCode, known.error};
        }
    }
    return {};
}

const LogStatement& unrecognizedStatement() {
    static const LogStatement kStatement{.writer = &statementTable().errorWriter,
                                         .pattern = LogPattern(""),
                                         .fact = LogFact::Error,
                                         .message = {},
                                         .error = {},
                                         .known = &knownErrorNamed("NOT_OBSERVED/lines")};
    return kStatement;
}

}  // namespace brokerscope

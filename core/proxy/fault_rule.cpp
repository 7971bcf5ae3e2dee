#include "core/proxy/fault_rule.h"
#include "core/base/files/text_decoder.h"
#include "core/proxy/path_edit.h"
#include "core/value/json_reader_document.h"

#include "core/capture/exchange_fields.h"
#include "core/schema/release_history.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::array kFaultPresets{
    FaultPreset{"leader-moved", "Leader moved",
                "api:Produce or api:Fetch or api:ShareFetch => error NOT_LEADER_OR_FOLLOWER count=3"},
    FaultPreset{"coordinator-lost", "Coordinator lost",
                "api:Heartbeat or api:ConsumerGroupHeartbeat or api:ShareGroupHeartbeat or api:StreamsGroupHeartbeat "
                "or api:OffsetCommit => error NOT_COORDINATOR count=3"},
    FaultPreset{"heartbeats-dropped", "Heartbeats dropped",
                "api:Heartbeat or (request.memberEpoch>0 (api:ConsumerGroupHeartbeat or api:ShareGroupHeartbeat or "
                "api:StreamsGroupHeartbeat)) => drop"},
    FaultPreset{"response-lost", "Response lost after the write", "api:Produce => drop response count=1"},
    FaultPreset{"throttled", "Throttled",
                "api:Produce or api:Fetch or api:ShareFetch => set response.throttleTimeMs=500"},
    FaultPreset{"old-broker", "Old broker (Kafka 2.3)", "=> cap kafka=2.3"}};

constexpr std::array<std::string_view, 10> kActionNames{"delay", "drop",  "close",     "error",  "set",
                                                        "cap",   "pause", "bandwidth", "remove", "pieces"};
constexpr std::array<std::string_view, 5> kResponseColumns{"error", "latency", "throttle", "responseBytes", "answered"};
constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kUnusableColumns{
    {{"frame", "only captures have packet numbers"},
     {"mechanism", "rules do not apply to raw SASL tokens"},
     {"note", "diagnostics are added after forwarding"}}};
constexpr double kMaxRuleMs = 86'400'000;
constexpr std::string_view kRuleBlanks = " \t";

bool testsResponse(const FilterNode& node, const FilterVocabulary& vocabulary) {
    if (node.kind == FilterNode::Kind::Test) {
        return node.test.column ? std::ranges::count(kResponseColumns, vocabulary.columns[*node.test.column].name) > 0
                                : node.test.path.scope == PathScope::Response;
    }
    return std::ranges::any_of(node.children,
                               [&](const FilterNode& child) { return testsResponse(child, vocabulary); });
}

std::string filterWarning(const FilterNode& node, const FilterVocabulary& vocabulary) {
    for (const auto& [column, reason] : kUnusableColumns) {
        if (node.kind == FilterNode::Kind::Test && node.test.column &&
            vocabulary.columns[*node.test.column].name == column) {
            return fmt::format("{} does not work in a rule: {}", column, reason);
        }
    }
    for (const FilterNode& child : node.children) {
        if (std::string warning = filterWarning(child, vocabulary); !warning.empty()) {
            return warning;
        }
    }
    return {};
}

// The first position of `what` outside double quotes.
std::size_t findUnquoted(std::string_view text, std::initializer_list<std::string_view> what) {
    bool isQuoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '"') {
            isQuoted = !isQuoted;
        } else if (isQuoted && text[i] == '\\') {
            ++i;
        } else if (!isQuoted && std::ranges::any_of(what, [&](auto one) { return text.substr(i).starts_with(one); })) {
            return i;
        }
    }
    return text.size();
}

// A JSON array or object after "=" may have blanks.
std::size_t ruleWordLength(std::string_view text) {
    const std::size_t blank = findUnquoted(text, {" ", "\t"});
    std::size_t at = findUnquoted(text, {"="}) + 1;
    int depth = 0;
    while (at < text.size() &&
           (depth > 0 || (at < blank && text[at - 1] == '=' && (text[at] == '[' || text[at] == '{')))) {
        depth += text[at] == '[' || text[at] == '{' ? 1 : -1;
        if (depth == 0) {
            return std::max(blank, at + 1);
        }
        at += 1 + findUnquoted(text.substr(at + 1), {"[", "{", "]", "}"});
    }
    return blank;
}

class RuleParser {
public:
    RuleParser(std::string_view line, std::size_t number, const FilterVocabulary& vocabulary)
        : m_line(line), m_rest(line), m_number(number), m_vocabulary(vocabulary) {}

    Result<FaultRule> parse() {
        const std::size_t arrow = findUnquoted(m_line, {"=>"});
        if (arrow == m_line.size()) {
            return invalid(m_line.substr(arrow), "expected FILTER => ACTION, such as api:Produce => delay 200ms");
        }
        auto filter = Filter::parse(m_line.substr(0, arrow), m_vocabulary);
        if (!filter) {
            const std::size_t at = filter.error().where ? filter.error().where->offset : 0;
            return invalid(m_line.substr(std::min(at, arrow)), filter.error().text());
        }
        m_rest = m_line.substr(arrow + 2);
        if (auto read = readActions(); !read) {
            return std::unexpected(std::move(read.error()));
        }
        if (!m_rule.isOnResponse && filter->root() != nullptr && testsResponse(*filter->root(), m_vocabulary)) {
            return invalid(m_line, "the filter tests the response, but the action applies to the request");
        }
        m_rule.warning = filter->root() != nullptr ? filterWarning(*filter->root(), m_vocabulary) : std::string();
        m_rule.filters.push_back(std::move(*filter));
        m_rule.text = m_line;
        m_rule.line = m_number;
        return std::move(m_rule);
    }

private:
    // `at` is part of the line.
    std::unexpected<Error> invalid(std::string_view at, std::string cause) const {
        const auto column = std::count_if(m_line.data(), at.data(), [](char c) { return (c & 0xC0) != 0x80; }) + 1;
        return failure(MessageId::RuleInvalid, {std::to_string(m_number), std::to_string(column), std::move(cause)});
    }

    std::string_view takeWord() {
        m_rest.remove_prefix(std::min(m_rest.find_first_not_of(kRuleBlanks), m_rest.size()));
        const std::string_view word = m_rest.substr(0, ruleWordLength(m_rest));
        m_rest.remove_prefix(word.size());
        return word;
    }

    Result<double> readDuration(std::string_view word) const {
        const FilterLiteral literal = FilterLiteral::make(word, false);
        if (literal.unit != FilterLiteral::Unit::Duration || *literal.number < 0 || *literal.number > kMaxRuleMs) {
            return invalid(word, "expected a duration of at most 24h, such as 200ms or 30s");
        }
        return *literal.number;
    }

    Result<std::int16_t> readCode(std::string_view word, FilterKind kind, std::string_view name) const {
        const auto literal = literalFor(FilterLiteral::make(word, false), kind, name, m_vocabulary.registry);
        if (!literal || !literal->integer || *literal->integer < INT16_MIN || *literal->integer > INT16_MAX) {
            return invalid(word, literal ? fmt::format("{} is out of range", name) : literal.error().text());
        }
        return static_cast<std::int16_t>(*literal->integer);
    }

    bool takeKeyword(std::string_view keyword) {
        const std::string_view before = m_rest;
        if (takeWord() != keyword) {
            m_rest = before;
            return false;
        }
        return true;
    }

    Result<void> readActions() {
        Result<void> read = readAction().and_then([this] { return readOptions(); });
        while (read && takeKeyword("and")) {
            const std::string_view at = m_rest;
            const FaultRule previous = m_rule.furtherActions.empty() ? m_rule : m_rule.furtherActions.back();
            FaultRule first = std::exchange(m_rule, {});
            read = readAction();
            const FaultRule& next = first.furtherActions.emplace_back(std::move(m_rule));
            const bool hasEnded = previous.action == FaultAction::Drop || previous.action == FaultAction::Close ||
                                  previous.action == FaultAction::Pause;
            if (read && (hasEnded || !next.filters.empty() || next.isOnBothSides || previous.isOnBothSides)) {
                return invalid(at, "nothing can follow drop, close or pause; a preset must come first, and bandwidth "
                                   "needs its direction");
            }
            if (read && !next.isOnResponse && (previous.isOnResponse || previous.action == FaultAction::Error)) {
                return invalid(at, "actions on the request must come before error and before those on the response");
            }
            m_rule = std::move(first);
            read = read.and_then([this] { return readOptions(); });
        }
        return read;
    }

    Result<void> readPace() {
        const std::string_view size = takeWord();
        const FilterLiteral bytes = FilterLiteral::make(size, false);
        if (!m_rule.isOnResponse || bytes.unit == FilterLiteral::Unit::Duration || bytes.number < 1 ||
            bytes.number > WritePace::kLargestPiece) {
            return invalid(size, "expected pieces response SIZE [every 10ms], with 1 byte to 1MiB");
        }
        m_rule.pace.pieceBytes = static_cast<std::size_t>(*bytes.number);
        return (takeKeyword("every") ? readDuration(takeWord()) : 0).transform([this](double ms) {
            m_rule.pace.pause = std::chrono::milliseconds(static_cast<std::int64_t>(ms));
        });
    }

    // only=matching or leader=BROKER:EPOCH, for the rule's error.
    Result<void> readErrorOption(std::string_view word) {
        const auto further = std::ranges::find(m_rule.furtherActions, FaultAction::Error, &FaultRule::action);
        FaultRule& error = further != m_rule.furtherActions.end() ? *further : m_rule;
        const std::string_view value = word.substr(word.find('=') + 1);
        const std::size_t colon = value.find(':');
        const auto id = FilterLiteral::make(value.substr(0, colon), false).integer.value_or(-1);
        const auto epoch = FilterLiteral::make(value.substr(colon + 1), false).integer.value_or(-1);
        const bool isLeader = word.starts_with("leader=") && colon != std::string_view::npos &&
                              std::min(id, epoch) >= 0 && std::max(id, epoch) <= INT32_MAX;
        if (error.action != FaultAction::Error || (word != "only=matching" && !isLeader)) {
            return invalid(word, "expected only=matching or leader=BROKER:EPOCH, after the action error");
        }
        if (isLeader) {
            error.leaderId = static_cast<std::int32_t>(id);
            error.leaderEpoch = static_cast<std::int32_t>(epoch);
        } else {
            error.failsOnlyMatching = true;
        }
        return {};
    }

    Result<void> readAction() {
        const std::string_view word = takeWord();
        if (word == "preset") {
            return readPreset();
        }
        const auto name = std::ranges::find(kActionNames, word);
        if (name == kActionNames.end()) {
            return invalid(
                word,
                "expected an action: delay, bandwidth, drop, close, error, set, remove, pieces, cap, pause or preset");
        }
        m_rule.action = static_cast<FaultAction>(name - kActionNames.begin());
        if (m_rule.action <= FaultAction::Error || m_rule.action == FaultAction::Pieces ||
            m_rule.action == FaultAction::Bandwidth) {
            const std::string_view before = m_rest;
            const std::string_view side = takeWord();
            m_rule.isOnResponse = side == "response";
            m_rest = m_rule.isOnResponse || side == "request" ? m_rest : before;
            m_rule.isOnBothSides = m_rule.action == FaultAction::Bandwidth && m_rest == before;
        }
        switch (m_rule.action) {
            case FaultAction::Delay:
                return readDuration(takeWord()).transform([this](double ms) { m_rule.delayMs = ms; });
            case FaultAction::Bandwidth:
                return readRate(takeWord());
            case FaultAction::Error:
                return readCode(takeWord(), FilterKind::ErrorCode, "error").transform([this](std::int16_t code) {
                    m_rule.errorCode = code;
                });
            case FaultAction::Pieces:
                return readPace();
            case FaultAction::Remove:
            case FaultAction::Set:
                return readAssignment(takeWord());
            case FaultAction::Cap:
                return readCaps(takeWord());
            default:
                return {};
        }
    }

    Result<void> readRate(std::string_view word) {
        const FilterLiteral size = FilterLiteral::make(word.substr(0, word.rfind('/')), false);
        if (!word.ends_with("B/s") || size.unit != FilterLiteral::Unit::Size || *size.number < 1) {
            return invalid(word, "expected bytes per second (1 or more), such as 100kB/s or 2MiB/s");
        }
        m_rule.bytesPerSecond = *size.number;
        return {};
    }

    // "2.3" means the last 2.3.x.
    Result<void> readRelease(std::string_view name) {
        const std::vector<std::string>& releases = kafkaReleases();
        const auto release = std::find_if(releases.rbegin(), releases.rend(), [name](const std::string& known) {
            return (known + '.').starts_with(std::string(name) + '.');
        });
        if (release == releases.rend()) {
            return invalid(name,
                           fmt::format("expected a Kafka release from {} to {}", releases.front(), releases.back()));
        }
        m_rule.caps[kOtherApis] = kHiddenApi;
        for (const ApiInfo& api : m_vocabulary.registry->apis()) {
            const auto [versions, isLatestUnstable] = versionsInRelease(api.key, *release);
            if (!versions.isEmpty()) {
                m_rule.caps[api.key] = static_cast<std::int16_t>(versions.max - (isLatestUnstable ? 1 : 0));
            }
        }
        return {};
    }

    Result<void> readPreset() {
        const std::string_view name = takeWord();
        std::string names;
        for (const FaultPreset& preset : kFaultPresets) {
            if (preset.name == name) {
                return RuleParser(preset.rule, m_number, m_vocabulary).parse().transform([this](FaultRule rule) {
                    m_rule = std::move(rule);
                });
            }
            names += fmt::format("{}{}", names.empty() ? "" : ", ", preset.name);
        }
        return invalid(name, "expected a preset: " + names);
    }

    Result<void> readAssignment(std::string_view word) {
        const std::size_t equals = findUnquoted(word, {"="});
        const std::string_view value = word.substr(std::min(word.size(), equals + 1));
        auto split = splitSelectors(word.substr(0, equals));
        if (!split) {
            return invalid(word, split.error().text());
        }
        const std::string_view path = split->plain;
        const auto parsed = FilterPath::parse(path);
        const bool isRemoval = m_rule.action == FaultAction::Remove;
        if ((equals == word.size()) != isRemoval || !parsed ||
            (parsed->scope != PathScope::Request && parsed->scope != PathScope::Response)) {
            return invalid(word, isRemoval ? "expected request.PATH[] or response.PATH[N]"
                                           : "expected request.PATH=VALUE or response.PATH=VALUE");
        }
        // As a filter, so that names are checked and quotes mean the same.
        const auto name = Filter::parse(fmt::format("{}:0", path), m_vocabulary);
        if (!name && name.error().id == MessageId::UnknownField && path.find("._") == std::string_view::npos) {
            return invalid(word, name.error().text());
        }
        m_rule.path = *parsed;
        m_rule.selectors = std::move(split->selectors);
        m_rule.isOnResponse = parsed->scope == PathScope::Response;
        const auto test = Filter::parse(fmt::format("clientId:{}", value), m_vocabulary);
        const auto json = parseJson(value, {});
        if (isRemoval || (value == "null" && parsed->steps.back().isElement)) {
            m_rule.action = FaultAction::Remove;
        } else if (json && json->as<std::string>() != nullptr) {
            m_rule.value = FilterLiteral::make(*json->as<std::string>(), true);
        } else if (json && value.find_first_of("[{") == 0) {
            m_rule.json = value;
        } else if (test && test->root()->kind == FilterNode::Kind::Test) {
            m_rule.value = FilterLiteral::make(test->root()->test.literal.text, value.starts_with('"'));
        } else {
            return invalid(value, json ? "expected one value" : json.error().text());
        }
        if (auto why = whyInvalidEdit(*m_vocabulary.registry, pathEditOf(m_rule))) {
            return invalid(isRemoval ? word : value,
                           json || value.find_first_of("[{") != 0 ? std::move(*why) : json.error().text());
        }
        return {};
    }

    Result<void> readCaps(std::string_view list) {
        m_rule.isOnResponse = true;
        if (list.starts_with("kafka=")) {
            return readRelease(list.substr(list.find('=') + 1));
        }
        do {
            const std::string_view item = list.substr(0, list.find(','));
            list.remove_prefix(std::min(list.size(), item.size() + 1));
            const std::size_t equals = item.find('=');
            if (equals == std::string_view::npos) {
                return invalid(item, "expected API=VERSION, such as Fetch=11");
            }
            const auto api = readCode(item.substr(0, equals), FilterKind::Api, "api");
            const auto version = readCode(item.substr(equals + 1), FilterKind::Integer, "version");
            if (!api || !version) {
                return std::unexpected(api ? version.error() : api.error());
            }
            if (*version < 0) {
                return invalid(item, "a version is 0 or more");
            }
            m_rule.caps[*api] = *version;
        } while (!list.empty());
        return {};
    }

    Result<void> readOptions() {
        for (std::string_view word = takeWord(); !word.empty() && !word.starts_with('#'); word = takeWord()) {
            const std::string_view value = word.substr(word.find('=') + 1);
            const FilterLiteral literal = FilterLiteral::make(value, false);
            const double number = literal.unit == FilterLiteral::Unit::None ? literal.number.value_or(-1) : -1;
            if (word == "and") {
                m_rest = m_line.substr(static_cast<std::size_t>(word.data() - m_line.data()));
                break;
            }
            if (word.starts_with("only=") || word.starts_with("leader=")) {
                if (auto read = readErrorOption(word); !read) {
                    return read;
                }
            } else if (word.starts_with("count=") && number >= 1 && literal.integer) {
                m_rule.count = static_cast<std::uint64_t>(*literal.integer);
            } else if (word.starts_with("probability=") && number >= 0 && number <= 1) {
                m_rule.probability = number;
            } else if (word.starts_with("skip=") && number >= 0 && literal.integer) {
                m_rule.skip = static_cast<std::uint64_t>(*literal.integer);
            } else if (!word.starts_with("for=") && !word.starts_with("after=") && !word.starts_with("jitter=")) {
                return invalid(word, "expected count=N (1 or more), probability=P (0 to 1), skip=N, or for=, after= or "
                                     "jitter= with a duration");
            } else if (word.starts_with("jitter=") && m_rule.action != FaultAction::Delay &&
                       m_rule.action != FaultAction::Bandwidth) {
                return invalid(word, "jitter needs the action delay or bandwidth first");
            } else if (const auto ms = readDuration(value)) {
                double& option = word.starts_with("for=")     ? m_rule.durationMs.emplace()
                                 : word.starts_with("after=") ? m_rule.afterMs
                                                              : m_rule.jitterMs;
                option = *ms;
            } else {
                return std::unexpected(ms.error());
            }
        }
        return {};
    }

    std::string_view m_line;
    std::string_view m_rest;
    std::size_t m_number;
    const FilterVocabulary& m_vocabulary;
    FaultRule m_rule;
};

}  // namespace

std::span<const FaultPreset> faultPresets() {
    return kFaultPresets;
}

Result<std::vector<FaultRule>> parseFaultRules(std::string_view bytes, const SchemaRegistry& registry) {
    if (bytes.size() > kMaxFaultRulesBytes) {
        return failure(MessageId::RuleInvalid, {"1", "1", fmt::format("more than {} bytes", kMaxFaultRulesBytes)});
    }
    const auto decoded = decodeText(bytes, NonUtf8::Refuse);
    if (!decoded) {
        return failure(MessageId::RuleInvalid, {"1", "1", decoded.error().text()});
    }
    std::string_view text = *decoded;
    const FilterVocabulary vocabulary = exchangeVocabulary(registry);
    std::vector<FaultRule> rules;
    for (std::size_t number = 1; !text.empty(); ++number) {
        std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        text.remove_prefix(line.size());
        text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1));
        line = line.substr(0, line.find_last_not_of(kRuleBlanks) + 1);
        if (line.empty() || line[line.find_first_not_of(kRuleBlanks)] == '#') {
            continue;
        }
        if (rules.size() == kMaxFaultRules) {
            return failure(MessageId::RuleInvalid,
                           {std::to_string(number), "1", fmt::format("more than {} rules", kMaxFaultRules)});
        }
        auto rule = RuleParser(line, number, vocabulary).parse();
        if (!rule) {
            return std::unexpected(std::move(rule.error()));
        }
        rules.push_back(std::move(*rule));
    }
    return rules;
}

}  // namespace brokerscope

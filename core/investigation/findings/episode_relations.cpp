#include "core/investigation/findings/episode_relations.h"

#include "core/groups/events/undated_time.h"
#include "core/investigation/findings/known_errors.h"
#include "core/schema/definitions/embedded_text.h"
#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using Selectors = std::set<std::string, std::less<>>;

constexpr std::int64_t kRelationClockErrorMs = 2'000;
constexpr std::int64_t kMaxYieldDistanceMs = 60'000;

struct EpisodeRelation {
    enum class Scope : std::uint8_t { Any, Group, Subject, Process, Problem, Outage, Stop };

    Selectors causes = {};
    Selectors effects = {};
    Selectors exceptions = {};
    Scope scope = Scope::Process;
    bool replaces = true;
    bool makesNote = false;
    bool acceptsNotes = true;
    std::int64_t beforeMs = kMaxYieldDistanceMs;
    std::int64_t afterMs = kMaxYieldDistanceMs;
};

const nlohmann::json& relationFile() {
    static const auto kFile = nlohmann::json::parse(embeddedText("resources/finding_relations.json").value_or(""));
    return kFile;
}

Selectors readSelectors(const nlohmann::json& row, const char* key) {
    Selectors selectors;
    for (const std::string& name : row.value(key, Selectors())) {
        selectors.merge(relationFile().at("sets").value(name, Selectors{name}));
    }
    return selectors;
}

std::vector<EpisodeRelation> readRelations() {
    constexpr auto kScopes =
        std::to_array<std::string_view>({"any", "group", "subject", "process", "problem", "outage", "stop"});
    std::vector<EpisodeRelation> relations;
    for (const KnownError& known : knownErrors()) {
        if (!known.yieldsTo.empty()) {
            relations.push_back({.causes = {known.yieldsTo.begin(), known.yieldsTo.end()}, .effects = {known.finding}});
        }
    }
    for (const auto& row : relationFile().at("relations")) {
        const bool replaces = row.contains("replaces");
        const auto scope = std::ranges::find(kScopes, row.at("scope").get<std::string>()) - kScopes.begin();
        relations.push_back({.causes = readSelectors(row, "kinds"),
                             .effects = readSelectors(row, replaces ? "replaces" : "explains"),
                             .exceptions = readSelectors(row, "except"),
                             .scope = static_cast<EpisodeRelation::Scope>(scope),
                             .replaces = replaces,
                             .makesNote = row.value("makesNote", false),
                             .acceptsNotes = row.value("alsoNotes", false),
                             .beforeMs = row.value("beforeMs", kRelationClockErrorMs),
                             .afterMs = row.at("afterMs")});
    }
    return relations;
}

// The names by which a row may refer to it.
std::vector<std::string> selectorsOf(const EpisodePart& part) {
    const KnownError* known = part.latest.values.known;
    const char* logged = known != nullptr && known->isRoutine ? "@routine" : "@logged";
    const std::string code(part.code());
    return {code, part.name == code ? code + '/' : std::string(part.name), ':' + part.latest.values.error,
            known != nullptr ? logged : "@observed", code + (part.latest.isInferred ? "?" : "")};
}

std::vector<std::string> outageScopes(const EpisodePart& part, bool isCause) {
    const OccurrenceValues& values = part.latest.values;
    if (!isCause && values.broker >= 0) {
        return {fmt::format("broker {}", values.broker), "broker -1"};
    }
    if (!isCause && part.subject.group) {
        return {"group " + *part.subject.group, "all"};
    }
    if (!isCause) {
        return {"client " + part.subject.clientId.value_or(""), "clients", "all"};
    }
    if (values.reach == nullptr) {
        return {};
    }
    std::vector<std::string> scopes{fmt::format("broker {}", part.subject.broker.value_or(-1))};
    if (values.reach->mayAffectAll || values.reach->clientIds.empty()) {
        scopes.emplace_back(values.reach->mayAffectAll ? "all" : "clients");
    }
    std::ranges::for_each(values.reach->groups, [&](const auto& group) { scopes.push_back("group " + group); });
    std::ranges::for_each(values.reach->clientIds, [&](const auto& id) { scopes.push_back("client " + id); });
    return scopes;
}

std::vector<std::string> stopScopes(const EpisodePart& part, bool isCause) {
    const auto& reach = part.latest.values.reach;
    if (!isCause || reach == nullptr || !reach->stoppedGroups) {
        return outageScopes(part, isCause);
    }
    std::vector<std::string> scopes;
    for (const std::string& group : *reach->stoppedGroups) {
        scopes.push_back("group " + group);
    }
    return scopes;
}

// The same problem of one group or, unless both name a group, in one file.
std::vector<std::string> problemScopes(const EpisodePart& part, bool isCause) {
    const std::string problem(part.code() == "REQUEST_FAILING" ? part.latest.values.error : part.code());
    const auto& group = part.subject.group;
    std::vector<std::string> scopes;
    if (group) {
        scopes.push_back(problem + " group " + *group);
    }
    for (const Citation& line : part.citations[EpisodePart::Lines]) {
        if (isCause || !group) {
            scopes.push_back(problem + " file " + line.place.line->file);
        }
        if (!isCause || !group) {
            scopes.push_back(problem + " ungrouped " + line.place.line->file);
        }
    }
    return scopes;
}

// A cause and its effect have one of these in common.
std::vector<std::string> scopesOf(EpisodeRelation::Scope scope, const EpisodePart& part, bool isCause) {
    using Scope = EpisodeRelation::Scope;
    using Scopes = std::vector<std::string>;
    switch (scope) {
        case Scope::Group:
            return part.subject.group ? Scopes{*part.subject.group} : Scopes();
        case Scope::Subject:
            return {std::string(part.code()) + part.subject.toString()};
        case Scope::Process:
            return part.latest.values.known != nullptr ? Scopes{std::to_string(part.latest.values.process)} : Scopes();
        case Scope::Problem:
            return problemScopes(part, isCause);
        case Scope::Outage:
            return outageScopes(part, isCause);
        case Scope::Stop:
            return stopScopes(part, isCause);
        case Scope::Any:
            break;
    }
    return {""};
}

// The periods in which the causes of one row apply, by scope.
class CauseWindows {
public:
    explicit CauseWindows(const EpisodeRelation& relation) : m_relation(relation) {}

    // In the order of their onsets.
    void add(EpisodePart& cause) {
        const std::vector<std::string> scopes = scopesOf(m_relation.scope, cause, true);
        const auto& reach = cause.latest.values.reach;
        for (const std::string& scope : scopes) {
            // Only the connections to a broker fail for as long as it is away.
            const bool isOfBroker = m_relation.scope == EpisodeRelation::Scope::Outage && scope == scopes.front();
            const std::int64_t endMs = reach != nullptr && !isOfBroker ? reach->untilMs : cause.span.toMs;
            const Window window{cause.onsetMs - m_relation.beforeMs, endMs + m_relation.afterMs, &cause};
            std::vector<Window>& windows = m_windows[scope];
            if (!windows.empty() && windows.back().toMs >= window.fromMs &&
                (windows.back().cause->subject == cause.subject || windows.back().toMs >= window.toMs)) {
                windows.back().toMs = std::max(windows.back().toMs, window.toMs);
            } else {
                windows.push_back(window);
            }
        }
    }

    // A repeat has to overlap a window, and an effect has to lie in it. Null: it does not.
    EpisodePart* causeOf(const EpisodePart& effect) {
        const auto& [fromMs, toMs, count] = effect.span;
        for (const std::string& scope : scopesOf(m_relation.scope, effect, false)) {
            const std::vector<Window>& windows = m_windows[scope];
            if (isUndated(fromMs) && !windows.empty() && isUndated(windows.front().cause->onsetMs)) {
                return windows.front().cause;
            }
            const auto next =
                std::ranges::upper_bound(windows, m_relation.replaces ? toMs : fromMs, {}, &Window::fromMs);
            const std::int64_t endMs = m_relation.replaces ? fromMs : std::max(fromMs, toMs - kEpisodePartMs);
            if (next != windows.begin() && std::prev(next)->toMs >= endMs && beganWithin(effect, *std::prev(next))) {
                return std::prev(next)->cause;
            }
        }
        return nullptr;
    }

private:
    struct Window {
        std::int64_t fromMs;
        std::int64_t toMs;
        EpisodePart* cause;
    };

    // A member is removed long after it fell silent. Where its onset is known, that counts.
    bool beganWithin(const EpisodePart& effect, const Window& window) const {
        if (m_relation.scope != EpisodeRelation::Scope::Stop || effect.onsetMs == effect.span.fromMs) {
            return true;
        }
        std::int64_t endMs = window.toMs - m_relation.afterMs;
        const auto& reach = window.cause->latest.values.reach;
        if (const std::string group = effect.subject.group.value_or(""); reach && reach->resumedMs.contains(group)) {
            endMs = std::max(endMs, reach->resumedMs.at(group));
        }
        // Commits that were queued during the outage arrive just after it.
        return effect.onsetMs >= window.fromMs && effect.onsetMs <= endMs + m_relation.beforeMs;
    }

    const EpisodeRelation& m_relation;
    std::map<std::string, std::vector<Window>> m_windows;
};

void linkEffect(const EpisodeRelation& relation, EpisodePart& cause, EpisodePart& effect) {
    if (relation.replaces) {
        effect.span.count = 0;
        if (relation.scope == EpisodeRelation::Scope::Problem && cause.latest.next.empty()) {
            cause.latest.next = effect.latest.next;
        }
        return;
    }
    effect.effectOf = cause.code();
    if (effect.code() != cause.code()) {
        cause.effects.emplace(effect.code(), effect.span.fromMs);
    }
    // Looking for a new leader is no loss of progress.
    if (cause.latest.values.reach != nullptr && effect.subject.group && !isInRelationSet(effect, "connectionEffects")) {
        cause.affectedGroups.insert(*effect.subject.group);
    }
    if (relation.makesNote) {
        effect.severity = Severity::Note;
    }
}

}  // namespace

void relateEpisodes(std::vector<EpisodePart>& parts) {
    static const std::vector<EpisodeRelation> kRelations = readRelations();
    std::map<std::string, std::vector<EpisodePart*>> bySelector;
    for (EpisodePart& part : parts) {
        std::ranges::for_each(selectorsOf(part), [&](const auto& name) { bySelector[name].push_back(&part); });
    }
    const auto select = [&bySelector](const Selectors& selectors) {
        std::set<std::pair<std::int64_t, EpisodePart*>> selected;  // by onset
        for (const std::string& selector : selectors) {
            std::ranges::for_each(bySelector[selector],
                                  [&](EpisodePart* part) { selected.emplace(part->onsetMs, part); });
        }
        return selected;
    };
    for (const EpisodeRelation& relation : kRelations) {
        const auto effects = select(relation.effects);
        const auto exceptions = select(relation.exceptions);
        CauseWindows windows(relation);
        for (const auto& [onsetMs, cause] : select(effects.empty() ? Selectors() : relation.causes)) {
            const bool counts = (relation.acceptsNotes || cause->severity != Severity::Note) &&
                                (relation.replaces || cause->span.count > 0);
            if (counts && !effects.contains({onsetMs, cause}) && !exceptions.contains({onsetMs, cause})) {
                windows.add(*cause);
            }
        }
        for (const auto& [onsetMs, effect] : effects) {
            const bool isOpen =
                effect->span.count > 0 &&
                (effect->effectOf.empty() || (relation.makesNote && effect->severity != Severity::Note)) &&
                !exceptions.contains({onsetMs, effect});
            EpisodePart* cause = isOpen ? windows.causeOf(*effect) : nullptr;
            if (cause != nullptr && !(cause->isBrief() && effect->severity == Severity::Note)) {
                linkEffect(relation, *cause, *effect);
            }
        }
    }
    std::erase_if(parts, [](const EpisodePart& part) { return part.span.count == 0 || part.isBrief(); });
}

bool isInRelationSet(const EpisodePart& part, const std::string& set) {
    static const auto kSets = relationFile().at("sets").get<std::map<std::string, Selectors>>();
    return std::ranges::any_of(selectorsOf(part),
                               [&set](const std::string& name) { return kSets.at(set).contains(name); });
}

std::vector<std::string> explainedCodes(const std::string& code) {
    Selectors codes;
    for (const auto& row : relationFile().at("relations")) {
        const Selectors causes = readSelectors(row, "kinds");
        for (const std::string& effect :
             causes.contains(code) || causes.contains(code + '/') ? readSelectors(row, "explains") : Selectors()) {
            codes.insert(effect.starts_with(':') ? "REQUEST_FAILING/" + effect.substr(1)
                                                 : effect.substr(0, effect.find_last_not_of("/?") + 1));
        }
    }
    return {codes.begin(), codes.end()};
}

}  // namespace brokerscope

#include "core/findings/finding_analysis.h"

#include "core/findings/detail/analysed_groups.h"
#include "core/findings/detail/client_libraries.h"
#include "core/findings/detail/offset_follower.h"
#include "core/topology/node_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxTimeMs = std::int64_t{1} << 52;  // differences of foreign times must not overflow

// A fault rule or a refusal; notes of that code are changes that cause no error.
bool isAlteration(const Diagnostic& note) {
    return note.severity > Severity::Note && messageCode(note.id) == "PROXY_ALTERED";
}

// An effect whose cause was found in the same group comes last, without advice of its own.
void adviseByCause(std::vector<Finding>& findings) {
    std::map<std::pair<std::string, std::string_view>, std::string> causes;  // by group and effect
    for (const Finding& finding : findings) {
        const auto kind = findingKinds().find(finding.code);
        for (const std::string& effect : kind->second.explains) {
            if (finding.subject.group && finding.severity > Severity::Note) {
                causes.try_emplace({*finding.subject.group, effect}, finding.code);
            }
        }
    }
    for (Finding& finding : findings) {
        if (const auto cause = causes.find({finding.subject.group.value_or(""), finding.code}); cause != causes.end()) {
            finding.advice = "Probably an effect of this group's " + cause->second + ": fix that first.";
        }
    }
    std::ranges::stable_partition(findings, [&](const Finding& finding) {
        return !causes.contains({finding.subject.group.value_or(""), finding.code});
    });
}

// Bytes that a capture lacks are not the client's fault.
std::optional<std::string> whyMalformed(const Exchange& exchange) {
    const MessageId failure = exchange.failure ? exchange.failure->error.id : MessageId::Other;
    if (failure == MessageId::AnswerIncomplete ||
        std::ranges::count(exchange.notes, MessageId::RequestIncomplete, &Diagnostic::id) > 0) {
        return std::nullopt;
    }
    if (failure == MessageId::NotKafka || messageCode(failure).starts_with("FRAME_SIZE")) {
        return exchange.failure->text();
    }
    return exchange.malformed ? std::optional(exchange.malformed->text()) : std::nullopt;
}

}  // namespace

struct FindingAnalysis::Consumers {
    AnalysedGroups groups;
    OffsetFollower offsets;
    ClientLibraries libraries = {};
};

FindingAnalysis::FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_registry(registry)
    , m_choice(choice)
    , m_limits(limits)
    , m_consumers(new Consumers{{registry, choice, limits}, OffsetFollower(m_tallies)}) {}

FindingAnalysis::~FindingAnalysis() = default;

void FindingAnalysis::add(std::span<const GroupEvent> events) {
    m_consumers->groups.add(events);
}

void FindingAnalysis::add(const Exchange& exchange, std::uint64_t number) {
    m_consumers->groups.add(exchange, number);
    if (exchange.internal || exchange.request == nullptr || exchange.saslMechanism) {
        return;
    }
    if (std::ranges::any_of(exchange.notes, isAlteration)) {
        m_tallies.markAltered(number);
    }
    const auto request = requestTree(m_registry, exchange, m_choice, m_limits);
    const std::int64_t sentMs = std::clamp<std::int64_t>(exchange.times.wallMs, 0, kMaxTimeMs);
    const auto latencyMs = static_cast<std::int64_t>(std::max(0.0, timingOf(exchange.times).totalMs));
    ObservedExchange seen{exchange, number, sentMs, sentMs + latencyMs, std::nullopt, bodyOf(request), {}};
    if (const auto header = NodeRef::root(request).find("header")) {
        seen.clientId = textField(*header, "clientId");
    }
    if (auto cause = whyMalformed(exchange)) {
        m_tallies.hit("MALFORMED_FRAME", {seen.clientId}, seen.occurrence(std::move(*cause)));
    }
    if (!exchange.apiKey || m_registry.api(*exchange.apiKey) == nullptr || !seen.request.isValid() ||
        request->hasErrors()) {
        return;
    }
    if (exchange.response != nullptr && !failureOf(exchange)) {
        seen.response = bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
    } else if (const auto member = textField(seen.request, "memberId")) {
        m_tallies.markUnanswered(*member, number);
    }
    m_requests.observe(seen);
    m_producers.observe(seen);
    m_consumers->offsets.observe(seen);
    m_consumers->libraries.observe(seen);
}

bool FindingAnalysis::hasGroup(const std::string& group) const {
    return m_consumers->groups.timelines().timelines().contains(group);
}

std::vector<Finding> FindingAnalysis::findings() const {
    FindingTallies tallies = m_tallies;
    m_consumers->groups.report(tallies);
    m_consumers->offsets.report(m_consumers->groups.timelines(), tallies);
    std::vector<Finding> findings = tallies.findings();
    adviseByCause(findings);
    for (Finding& finding : findings) {
        if (finding.cause == "streams" && m_consumers->offsets.hasAbandonedSession(finding.subject.clientId)) {
            finding.severity = findingCatalog().at(finding.code).severity;
            finding.advice = findingCatalog().at(finding.code).advice;
        }
        m_consumers->libraries.translate(finding);
    }
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    return findings;
}

}  // namespace brokerscope

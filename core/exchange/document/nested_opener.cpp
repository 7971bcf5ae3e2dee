#include "core/exchange/document/nested_opener.h"

#include "core/codec/decoder.h"
#include "core/records/record_trees.h"
#include "core/schema/overlays.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/own_formats.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace brokerscope {

namespace {

constexpr std::size_t kPrefixSize = 2;
constexpr std::size_t kFieldSize = 4;

// The message's own structure around a node, not its frame.
NodeRef messageAround(const NodeRef& node) {
    NodeRef at = node;
    for (NodeRef up = at.parent(); up.isValid() && up.kind() != NodeKind::Frame; up = at.parent()) {
        at = up;
    }
    return at;
}

ReadOverlayValues valuesOf(const NodeRef& message) {
    return message.isValid() ? overlayValues(message) : ReadOverlayValues();
}

// What the selector tells comes before what was known.
ReadOverlayValues factsWithin(const NestedSelector& selector, const FactSources& facts, std::string_view at) {
    std::map<std::string, std::vector<OverlayValue>> told;
    for (const ToldFact& fact : selector.tells) {
        const auto values = fact.place.read(facts, at);
        if (!values.empty() && !std::holds_alternative<NullValue>(values.front())) {
            told[fact.name] = values;
        }
    }
    if (told.empty()) {
        return facts.group;
    }
    return [told = std::move(told), outer = facts.group](const std::string& name) {
        const auto found = told.find(name);
        if (found != told.end()) {
            return found->second;
        }
        return outer ? outer(name) : std::vector<OverlayValue>();
    };
}

struct AskedApi {
    int apiKey = 0;
    int version = 0;
};

// Of a decoded request with its header; nothing where the header could not be read.
std::optional<AskedApi> askedIn(const std::shared_ptr<const ValueTree>& frame) {
    const NodeRef root = NodeRef::root(frame);
    const auto apiKey = root.find("header.requestApiKey");
    const auto version = root.find("header.requestApiVersion");
    if (!apiKey || !version || apiKey->isUnread() || version->isUnread()) {
        return std::nullopt;
    }
    return AskedApi{static_cast<int>(apiKey->node().integer), static_cast<int>(version->node().integer)};
}

NodeRef bodyWithin(const std::shared_ptr<const ValueTree>& frame) {
    constexpr std::size_t kBody = 2;  // after Size and header
    const NodeRef root = NodeRef::root(frame);
    const bool isThere = root.childCount() > kBody && root.child(kBody).kind() == NodeKind::Struct;
    return isThere ? root.child(kBody) : NodeRef();
}

void remark(NestedStructure& structure, Severity severity, MessageId id, std::vector<std::string> arguments,
            const ByteSpan& where, const std::string& path) {
    structure.remarks.push_back({severity, id, std::move(arguments), where, path});
}

bool fitsExactly(const std::shared_ptr<const ValueTree>& tree) {
    return tree != nullptr && tree->unread == 0 && !tree->hasErrors();
}

// Not those whose structure has the secrets.
bool staysSecret(const NodeRef& node) {
    const FieldMeaning* meaning = node.field()->spec->meaning;
    return meaning == nullptr || !meaning->secretUnlessDecoded;
}

}  // namespace

std::optional<NestedStructure> NestedView::open(const NodeRef& node, bool mask) const {
    const bool isHidden = mask && isSecret(node);
    if (opener == nullptr || (isHidden && staysSecret(node))) {
        return std::nullopt;
    }
    auto structure = opener->open(node, context);
    const bool isWhole =
        structure && structure->tree != nullptr && structure->tree->unread == 0 && !structure->tree->hasErrors();
    if (isHidden && structure && !isWhole) {
        structure->tree = nullptr;
    }
    return structure;
}

NestedView NestedView::within(const NestedStructure& structure) const {
    NestedView inner = *this;
    inner.context.group = structure.group;
    inner.context.request = structure.request;
    return inner;
}

std::int64_t structureVersion(const NestedStructure& structure) {
    return structure.prefixes.empty() ? structure.tree->layouts.back()->version : structure.prefixes.back().value;
}

ByteSpan contentSpan(const NodeRef& node) {
    const Node self = node.node();
    const std::uint64_t before = std::uint64_t{self.tagPrefixSize} + self.prefixSize;
    return {BufferId::Main, self.offset + before, self.size - before};
}

bool NestedOpener::concerns(const MessageSpec& message) const {
    return m_registry.overlays().nested().concern(message.name);
}

// Null: the node is no bytes field, or none that may hold a structure.
const NestedRule* NestedOpener::ruleOf(const NodeRef& node) const {
    const bool isBytes = node.isValid() && node.kind() == NodeKind::Bytes && node.field() != nullptr;
    if (!isBytes || node.isNull() || node.content().empty() || node.tree().layouts.empty()) {
        return nullptr;
    }
    const MessageLayout& message = *node.tree().layouts.back();
    const NestedRules& rules = m_registry.overlays().nested();
    return rules.concern(message.spec->name) ? rules.find(message.spec->name, node.path(), message.version) : nullptr;
}

bool NestedOpener::mayOpen(const NodeRef& node) const {
    return ruleOf(node) != nullptr;
}

std::optional<NestedStructure> NestedOpener::open(const NodeRef& node, const NestedContext& context) const {
    const NestedRule* rule = ruleOf(node);
    if (rule == nullptr) {
        return std::nullopt;
    }
    const std::string path = node.path();
    const FactSources facts{valuesOf(messageAround(node)), valuesOf(context.request), context.connection,
                            context.group};
    NestedStructure structure;
    const NestedSelector* selector = rule->choose(facts, path);
    if (selector == nullptr) {
        remark(structure, Severity::Note, MessageId::NestedUnknown, {rule->whyNone(facts, path)}, contentSpan(node),
               path);
        return structure;
    }
    if (selector->frame == NestedFrame::None) {
        structure = readBest(*rule, *selector, facts, {node.tree().bytes, contentSpan(node), path});
        structure.request = context.request;
        return structure;
    }
    structure.group = factsWithin(*selector, facts, path);
    structure.request = context.request;
    readFrame(structure, *selector, node, context.request);
    return structure;
}

std::optional<NestedStructure> NestedOpener::open(const LooseBytes& loose) const {
    const NestedRule* rule = m_registry.overlays().nested().find(loose.message, loose.path, loose.version);
    if (rule == nullptr || loose.bytes == nullptr || loose.bytes->empty()) {
        return std::nullopt;
    }
    const Place place{loose.bytes, {BufferId::Main, 0, loose.bytes->size()}, std::string(loose.path)};
    NestedStructure structure;
    const NestedSelector* selector = rule->choose(loose.facts, loose.path);
    if (selector == nullptr || selector->frame != NestedFrame::None) {
        remark(structure, Severity::Note, MessageId::NestedUnknown, {rule->whyNone(loose.facts, loose.path)},
               place.span, place.path);
        return structure;
    }
    return readBest(*rule, *selector, loose.facts, place);
}

NestedStructure NestedOpener::readBest(const NestedRule& rule, const NestedSelector& first, const FactSources& facts,
                                       const Place& place) const {
    NestedStructure usual = readAs(first, facts, place);
    const auto holds = [&](const NestedCondition& condition) { return condition.holds(facts, place.path); };
    for (const NestedSelector& selector : rule.selectors) {
        if (fitsExactly(usual.tree) || &selector == &first || selector.frame != NestedFrame::None ||
            !std::ranges::all_of(selector.when, holds)) {
            continue;
        }
        if (NestedStructure other = readAs(selector, facts, place); fitsExactly(other.tree)) {
            remark(other, Severity::Note, MessageId::OtherLayout, {first.definition}, place.span, place.path);
            return other;
        }
    }
    return usual;
}

NestedStructure NestedOpener::readAs(const NestedSelector& selector, const FactSources& facts,
                                     const Place& place) const {
    NestedStructure structure;
    structure.group = factsWithin(selector, facts, place.path);
    if (selector.versionFrom != NestedVersion::Size) {
        read(structure, selector, place);
    } else if (structure.tree = fitting(selector, versionsOf(selector), place); structure.tree == nullptr) {
        remark(structure, Severity::Warning, MessageId::NestedUnknown,
               {"no version of " + selector.definition + " matches the bytes exactly"}, place.span, place.path);
    }
    return structure;
}

void NestedOpener::read(NestedStructure& structure, const NestedSelector& selector, const Place& place) const {
    const auto& [bytes, whole, path] = place;
    const ByteView content = ByteView(*bytes).subspan(whole.offset, whole.length);
    ByteSpan span = whole;
    std::int64_t version = selector.version;
    if (selector.versionFrom != NestedVersion::Fixed) {
        const bool isPrefix = selector.versionFrom == NestedVersion::Prefix;
        const std::size_t size = isPrefix ? kPrefixSize : kFieldSize;
        if (content.size() < size) {
            remark(structure, Severity::Error, MessageId::TruncatedValue,
                   {std::to_string(size), std::to_string(content.size())}, span, path);
            return;
        }
        version = readInteger(isPrefix ? FieldType::Int16 : FieldType::Int32, content.data());
        if (isPrefix) {
            structure.prefixes.push_back({"version", {span.buffer, span.offset, size}, version});
            span = {span.buffer, span.offset + size, span.length - size};
        }
    }
    if (const Layout chosen = layoutOrRemark(structure, selector, version, whole, path)) {
        structure.tree = decodeWithin(chosen, bytes, span, m_limits);
    }
    if (structure.tree == nullptr || !structure.tree->hasErrors() || !selector.readNewerAsNewest) {
        return;
    }
    const auto declared = static_cast<std::int16_t>(structure.tree->layouts.back()->version);
    const VersionRange older{versionsOf(selector).min, static_cast<std::int16_t>(declared - 1)};
    if (auto tree = fitting(selector, older, {bytes, span, path})) {
        remark(structure, Severity::Warning, MessageId::OlderLayout,
               {selector.definition, std::to_string(version), std::to_string(tree->layouts.back()->version)}, whole,
               path);
        structure.tree = std::move(tree);
    }
}

// A message that another one carries, such as a broker's Envelope to the controller. A response lies in one to the
// request that its own request carries.
void NestedOpener::readFrame(NestedStructure& structure, const NestedSelector& selector, const NodeRef& node,
                             const NodeRef& request) const {
    std::shared_ptr<const ValueTree> tree;
    if (selector.frame == NestedFrame::Request) {
        structure.request = NodeRef();
        tree = decodeRequestWithin(m_registry, node.tree().bytes, contentSpan(node), m_choice, m_limits);
    } else {
        const auto asked = request.isValid() ? request.find(selector.answers) : std::nullopt;
        const auto inner =
            asked && !asked->content().empty()
                ? decodeRequestWithin(m_registry, asked->tree().bytes, contentSpan(*asked), m_choice, m_limits)
                : nullptr;
        const auto api = inner != nullptr ? askedIn(inner) : std::nullopt;
        if (!api) {
            remark(structure, Severity::Note, MessageId::NestedUnknown, {"the matching request is unknown"},
                   contentSpan(node), node.path());
            return;
        }
        structure.request = bodyWithin(inner);
        tree = decodeResponseWithin(m_registry, api->apiKey, api->version, node.tree().bytes, contentSpan(node),
                                    m_choice, m_limits);
    }
    if (!tree->layouts.empty()) {
        structure.tree = std::move(tree);
        return;
    }
    for (const NodeDiagnostic& entry : tree->diagnostics) {
        structure.remarks.push_back(entry.diagnostic);
    }
}

std::shared_ptr<const ValueTree> NestedOpener::fitting(const NestedSelector& selector, VersionRange versions,
                                                       const Place& place) const {
    for (int version = versions.max; version >= versions.min; --version) {
        const Layout candidate = layout(selector, version);
        auto tree = candidate != nullptr ? decodeWithin(candidate, place.bytes, place.span, m_limits) : nullptr;
        if (fitsExactly(tree)) {
            return tree;
        }
    }
    return nullptr;
}

NestedOpener::Layout NestedOpener::layout(const NestedSelector& selector, std::int64_t version) const {
    const int number = static_cast<int>(version);
    // Asking for a name that the registry lacks would have it look for the nearest one, which takes long.
    if (m_registry.versionsOf(selector.definition, m_choice).contains(number)) {
        if (auto found = m_registry.layout(selector.definition, number, m_choice)) {
            return *found;
        }
    }
    return OwnFormats::embedded().layout(selector.definition, number);
}

VersionRange NestedOpener::versionsOf(const NestedSelector& selector) const {
    return m_registry.versionsOf(selector.definition, m_choice)
        .hull(OwnFormats::embedded().versionsOf(selector.definition));
}

NestedOpener::Layout NestedOpener::layoutOrRemark(NestedStructure& structure, const NestedSelector& selector,
                                                  std::int64_t version, const ByteSpan& where,
                                                  const std::string& path) const {
    if (Layout found = layout(selector, version)) {
        return found;
    }
    const VersionRange known = versionsOf(selector);
    if (version > known.max && selector.readNewerAsNewest && !known.isEmpty()) {
        remark(structure, Severity::Warning, MessageId::NewerVersion,
               {selector.definition, std::to_string(version), std::to_string(known.max)}, where, path);
        return layout(selector, known.max);
    }
    remark(structure, Severity::Note, MessageId::UnknownVersion,
           {selector.definition, std::to_string(version), known.toString()}, where, path);
    return nullptr;
}

}  // namespace brokerscope

#include "ui/models/draft/draft_document.h"

#include "core/exchange/brokers/named_topic_ids.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_emptiness.h"
#include "core/value/draft/draft_rebind.h"
#include "ui/models/base/pool_release.h"

#include <algorithm>
#include <atomic>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::size_t kPreviewNodes = 100'000;  // 3 MB

}  // namespace

DraftDocument::DraftDocument(const SchemaRegistry& registry, ValueDraft header, ValueDraft body, int version,
                             std::shared_ptr<const DraftContext> context)
    : m_context(std::move(context)), m_registry(registry), m_version(version) {
    replace(std::move(header), std::move(body));
    findLayouts();
}

Result<std::shared_ptr<const MessageLayout>> DraftDocument::knownBody(int version) const {
    return side().body(m_body.spec->apiKey.value_or(-1), version);
}

Result<std::shared_ptr<const MessageLayout>> DraftDocument::knownHeader(int version) const {
    if (m_header.headerVersion) {
        return side().header(*m_header.headerVersion);
    }
    return side().headerVersion(m_body.spec->apiKey.value_or(-1), version).and_then([this](int headerVersion) {
        return side().header(headerVersion);
    });
}

std::shared_ptr<const MessageLayout> DraftDocument::bind(ValueDraft& draft,
                                                         std::shared_ptr<const MessageLayout> known) {
    if (known->spec == draft.spec) {
        return known;
    }
    if (draft.spec->validVersions.contains(known->version)) {
        return MessageLayout::make(draft.spec, known->version);
    }
    draft = rebindDraft(draft, known->spec);
    return known;
}

bool DraftDocument::fits(int version) const {
    const auto header = knownHeader(version);
    const auto body = knownBody(version);
    return (!header || m_header.spec->validVersions.contains((*header)->version)) &&
           (!body || m_body.spec->validVersions.contains(version));
}

void DraftDocument::findLayouts() {
    const auto header = knownHeader(m_version);
    const auto body = knownBody(m_version);
    m_headerLayout = header ? bind(m_header, *header) : nullptr;
    // Another release's definition has no place for expanded values.
    const bool rebinds = m_isExpanded && body && !m_body.spec->validVersions.contains((*body)->version);
    if (rebinds) {
        m_body = collapsedBody(m_body);
    }
    m_bodyLayout = body ? bind(m_body, *body) : nullptr;
    if (rebinds) {
        expandBody(m_body, m_version, *m_context);
    }
    changed();
}

void DraftDocument::setVersion(int version) {
    m_version = version;
    findLayouts();
}

std::optional<ValueDraft> DraftDocument::carriedBody(int version, const TopicIdMapping& topics) const {
    const auto layout = knownBody(version);
    const bool needsNewerFields = layout && version > m_body.spec->validVersions.max;
    ValueDraft carried = needsNewerFields ? rebindDraft(body(), (*layout)->spec) : m_body.clone();
    return carryOverValues(carried, m_version, version, topics) ? std::optional(std::move(carried)) : std::nullopt;
}

void DraftDocument::setAutomatic(std::string clientId, std::int32_t correlationId) {
    const bool isSame = clientId == m_clientId && correlationId == m_correlationId;
    m_clientId = std::move(clientId);
    m_correlationId = correlationId;
    if (m_isExpanded || resolvesTopicNames()) {
        changed();  // the context has a part in the body
    } else if (!isSame) {
        headerChanged();
    }
}

void DraftDocument::replace(ValueDraft header, ValueDraft body) {
    m_header = std::move(header);
    if (ValueDraft before = std::exchange(m_body, std::move(body)); before.spec != nullptr) {
        releaseOnPool(std::move(before));
    }
    if (m_context != nullptr) {
        expandBody(m_body, m_version, *m_context);
    }
    changed();
}

void DraftDocument::changed() {
    m_isExpanded = m_context != nullptr && encodeBatches(m_body, m_context->nowMs);
    m_collapsed.reset();
    m_stored.reset();
    m_writtenBody.reset();
    m_isBodyWritten = false;
    m_bodyDiagnostics.reset();
    static std::atomic<std::uint64_t> lastRevision = 0;
    m_revision = ++lastRevision;
    headerChanged();
}

void DraftDocument::headerChanged() {
    m_filledHeader = nullptr;
    m_preview = nullptr;
    m_opened = nullptr;
    m_problems.reset();
    m_remarks.reset();
}

const ValueDraft& DraftDocument::body() const {
    if (m_isExpanded && !m_collapsed) {
        m_collapsed = collapsedBody(m_body);
    }
    return m_collapsed ? *m_collapsed : m_body;
}

const ValueDraft& DraftDocument::storedBody() const {
    if (m_isExpanded && !m_stored) {
        m_stored = storableBody(m_body);
    }
    return m_stored ? *m_stored : m_body;
}

bool DraftDocument::resolvesTopicNames() const {
    return std::ranges::any_of(m_body.spec->structs, [this](const auto& structure) {
        const FieldSpec* name = fieldOfEntity(*structure, "topicName");
        return name != nullptr && !name->versions.contains(m_version) &&
               fieldOfEntity(*structure, "topicId") != nullptr;
    });
}

const ValueDraft& DraftDocument::writtenBody() const {
    if (!m_isBodyWritten) {
        m_writtenBody = withNullsAsEmpty(body(), m_version);
        m_topicWarnings.clear();
        if (m_context != nullptr && resolvesTopicNames()) {
            m_writtenBody = m_writtenBody ? std::move(*m_writtenBody) : body().clone();
            const auto& cluster = m_heldCluster != nullptr ? m_heldCluster : m_context->cluster;
            m_topicWarnings = resolveTopicNames(m_writtenBody->root, m_version, cluster.get());
        }
        m_isBodyWritten = true;
    }
    return m_writtenBody ? *m_writtenBody : body();
}

const ValueDraft& DraftDocument::filledHeader() const {
    if (m_filledHeader == nullptr) {
        m_filledHeader = std::make_unique<ValueDraft>(m_header.clone());
        const auto fill = [&](std::string_view name, DraftValue value) {
            const FieldSpec* field = m_header.spec->root.find(name);
            if (field != nullptr && std::holds_alternative<std::monostate>(m_filledHeader->root.fields[field->index])) {
                m_filledHeader->root.fields[field->index] = std::move(value);
            }
        };
        fill("RequestApiKey", std::int64_t{m_body.spec->apiKey.value_or(-1)});
        fill("RequestApiVersion", std::int64_t{m_version});
        fill("CorrelationId", std::int64_t{m_correlationId});
        fill("ClientId", DraftText{m_clientId});
    }
    return *m_filledHeader;
}

const MessageLayout* DraftDocument::layout(bool ofHeader) const {
    return ofHeader ? m_headerLayout.get() : m_bodyLayout.get();
}

int DraftDocument::layoutVersion(bool ofHeader) const {
    const MessageLayout* chosen = layout(ofHeader);
    return chosen != nullptr ? chosen->version : m_version;
}

std::shared_ptr<const ValueTree> DraftDocument::preview() const {
    if (m_preview == nullptr && m_headerLayout != nullptr && m_bodyLayout != nullptr) {
        m_preview =
            encodeFrame(m_headerLayout, filledHeader(), m_bodyLayout, writtenBody(), std::nullopt, kPreviewNodes);
    }
    return m_preview;
}

const std::shared_ptr<OpenDocument>& DraftDocument::opened() const {
    if (m_opened == nullptr && preview() != nullptr) {
        // Only what the form has as rows is opened, and SyncGroup does not name its protocol type before v5.
        DocumentContext context = m_context->document();
        context.nested.group = [](const std::string& fact) {
            return fact == "protocolType" ? std::vector<OverlayValue>{std::string("consumer")}
                                          : std::vector<OverlayValue>();
        };
        m_opened = std::make_shared<OpenDocument>(preview(), std::move(context));
    }
    return m_opened;
}

const FormProblems& DraftDocument::problems() const {
    if (!m_problems) {
        std::vector<Diagnostic>& found = m_problems.emplace().diagnostics;
        if (m_headerLayout != nullptr) {
            found = validateDraft(*m_headerLayout, filledHeader());
            for (Diagnostic& problem : found) {
                problem.path = problem.path.empty() ? "header" : "header." + problem.path;
            }
        }
        // Version 3 is version 2 with a name for a tag.
        const int usual = side().headerVersion(m_body.spec->apiKey.value_or(-1), m_version).value_or(-1);
        if (m_header.headerVersion && std::min<int>(*m_header.headerVersion, 2) != std::min(usual, 2)) {
            found.push_back({Severity::Warning,
                             MessageId::Other,
                             {"Kafka expects header v" + std::to_string(usual) + " here"},
                             {},
                             "header"});
        }
        if (m_bodyLayout != nullptr) {
            if (!m_bodyDiagnostics) {
                m_bodyDiagnostics = validateDraft(*m_bodyLayout, writtenBody());
            }
            std::ranges::copy(*m_bodyDiagnostics, std::back_inserter(found));
            found.insert(found.begin(), m_topicWarnings.begin(), m_topicWarnings.end());
        }
        const Limits limits = m_context->document().limits;
        m_problems->add(m_header, "header", limits);
        m_problems->add(m_body, {}, limits);
    }
    return *m_problems;
}

const PathRemarks& DraftDocument::remarks() const {
    if (!m_remarks) {
        m_remarks.emplace(problems().diagnostics);
    }
    return *m_remarks;
}

}  // namespace brokerscope

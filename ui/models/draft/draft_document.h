#pragma once

#include "core/codec/encoder.h"
#include "core/schema/message_side.h"
#include "core/value/draft/draft_moves.h"
#include "core/value/draft/value_draft.h"
#include "ui/models/draft/draft_problems.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/models/draft/path_remarks.h"
#include "ui/models/message/open_document.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

// A message being written: header and body drafts, the chosen version, and what follows from them: layouts, the bytes
// as they would be sent, and the problems. What follows is made when asked for and kept until changed() is called.
class DraftDocument {
public:
    // With a context the body is expanded (embedded_values.h). Without one, there is neither opened() nor problems().
    DraftDocument(const SchemaRegistry& registry, ValueDraft header, ValueDraft body, int version,
                  std::shared_ptr<const DraftContext> context = nullptr);

    ValueDraft& header() { return m_header; }
    ValueDraft& expandedBody() { return m_body; }
    const ValueDraft& body() const;        // collapsed
    const ValueDraft& storedBody() const;  // as storableBody() says; never encode it
    int version() const { return m_version; }
    MessageSide side() const { return {m_registry, m_body.spec->type}; }
    // True when the drafts' own definitions have that version; otherwise setVersion() binds them to other releases'
    // definitions, which makes every pointer into the drafts stale.
    bool fits(int version) const;
    // Versions that nobody knows are taken too: nothing is encoded at them.
    void setVersion(int version);
    // The body after carryOverValues(); nothing: it suits that version as it is.
    std::optional<ValueDraft> carriedBody(int version, const TopicIdMapping& topics) const;
    void setAutomatic(std::string clientId, std::int32_t correlationId);
    void replace(ValueDraft header, ValueDraft body);
    void changed();
    std::uint64_t revision() const { return m_revision; }  // each changed() of any document has its own
    bool isExpanded() const { return m_isExpanded; }       // it has batches or embedded structures

    // As the version writes it (withNullsAsEmpty), with the ids of topics that have only a name.
    const ValueDraft& writtenBody() const;
    bool resolvesTopicNames() const;  // the version has topic ids where others have names
    // Topic names are resolved with this cluster, unless it is null, instead of the context's. Returns the previous
    // one.
    std::shared_ptr<const ClusterSnapshot> holdCluster(std::shared_ptr<const ClusterSnapshot> cluster) {
        return std::exchange(m_heldCluster, std::move(cluster));
    }
    // With api key, version, correlation and client id filled in where they are untouched.
    const ValueDraft& filledHeader() const;
    const MessageLayout* layout(bool ofHeader) const;  // null: no such version
    int layoutVersion(bool ofHeader) const;
    std::shared_ptr<const ValueTree> preview() const;  // null where the version has no layout
    // The preview with what has been opened of it; null as that.
    const std::shared_ptr<OpenDocument>& opened() const;
    const FormProblems& problems() const;  // header paths begin with "header."
    const PathRemarks& remarks() const;    // the same by path

private:
    void findLayouts();
    void headerChanged();
    // The layout of the draft's own definition where that has the version of `known`; else the draft is bound to that
    // of `known`.
    static std::shared_ptr<const MessageLayout> bind(ValueDraft& draft, std::shared_ptr<const MessageLayout> known);
    Result<std::shared_ptr<const MessageLayout>> knownHeader(int version) const;
    Result<std::shared_ptr<const MessageLayout>> knownBody(int version) const;

    std::shared_ptr<const DraftContext> m_context;
    std::shared_ptr<const ClusterSnapshot> m_heldCluster;
    const SchemaRegistry& m_registry;
    ValueDraft m_header;
    ValueDraft m_body;
    int m_version;
    std::string m_clientId;
    std::int32_t m_correlationId = 0;
    std::shared_ptr<const MessageLayout> m_headerLayout;
    std::shared_ptr<const MessageLayout> m_bodyLayout;
    std::uint64_t m_revision = 0;
    bool m_isExpanded = false;
    mutable std::optional<ValueDraft> m_collapsed;
    mutable std::optional<ValueDraft> m_stored;
    mutable std::unique_ptr<ValueDraft> m_filledHeader;
    mutable std::optional<ValueDraft> m_writtenBody;  // nothing: as it is, or not asked for
    mutable std::vector<Diagnostic> m_topicWarnings;
    mutable bool m_isBodyWritten = false;
    mutable std::shared_ptr<const ValueTree> m_preview;
    mutable std::shared_ptr<OpenDocument> m_opened;
    mutable std::optional<std::vector<Diagnostic>> m_bodyDiagnostics;
    mutable std::optional<FormProblems> m_problems;
    mutable std::optional<PathRemarks> m_remarks;
};

}  // namespace brokerscope

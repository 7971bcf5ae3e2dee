#pragma once

#include "core/exchange/brokers/node_values.h"
#include "core/text/exchanges/cell_text.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/preview/write_gate.h"

#include <map>
#include <set>

namespace brokerscope {

// Reads from the cluster for the previews of one run, and fills them in. It sends nothing that read-only mode would
// refuse. For one thread, which it blocks.
class PreviewBuilder {
public:
    // With an `obstacle`, nothing is read.
    PreviewBuilder(PreviewSource source, const CancelToken& cancel, std::optional<Error> obstacle);

    void begin(WritePreview& preview, const PlannedRequest& planned);  // borrows both until the next call
    // The request will not meet the present state, so it must be listed even if it would change nothing now.
    void followEarlierWrite();
    bool followsWrite() const { return m_followsWrite; }
    bool followsWriteTo(const std::string& resource) const { return m_earlierResources.contains(resource); }
    // Warns that the present state makes the broker reject a change. False: an earlier write may alter that.
    bool isRejected(const std::string& reason);
    bool hasPendingValues() const { return m_planned->isPending != nullptr; }
    bool isPending(const NodeRef& structure, std::string_view field) const;
    const RequestTarget& target() const { return m_planned->request.target; }

    const ClusterClient& client() const { return m_client; }
    // As the client's, but each item is read once for the whole run.
    std::vector<ReadResult<TopicInfo>> topics(const std::vector<std::string>& names);
    std::vector<ReadResult<GroupOffsets>> committedOffsets(const std::vector<std::string>& groups, bool isShare);
    // Whether an item was read. If not, that is recorded: for `subject` if the error is an error code.
    template <typename Value>
    bool isReadable(const ReadResult<Value>& result, const std::string& subject = {}) {
        if (!result) {
            addReadProblem(result.error(), subject);
        }
        return result.has_value();
    }

    void add(WriteEffect effect);
    void addIfChanged(WriteEffect effect);
    void warn(const std::string& sentence);
    void warnIrreversible(const std::string& sentence);
    void addProblem(const std::string& problem);
    void addCaveat(const std::string& sentence);  // may be empty

    const PreviewSource& source() const { return m_source; }
    const CellText& cells() const { return m_cells; }
    std::string cell(const NodeRef& structure, std::string_view field) const;  // as CellText::value()
    std::string resourceName(const NodeRef& structure) const;                  // by its type and name: "topic orders"
    MessageEntities entities(const NodeRef& body);
    WritePreview& preview() { return *m_preview; }

private:
    void addReadProblem(const ReadError& error, const std::string& subject);

    PreviewSource m_source;
    ClusterClient m_client;
    CellText m_cells;
    WritePreview* m_preview = nullptr;
    const PlannedRequest* m_planned = nullptr;
    bool m_followsWrite = false;
    std::set<std::string> m_resources;  // of this write
    std::set<std::string> m_earlierResources;
    std::map<std::string, ReadResult<TopicInfo>> m_topics;
    std::map<bool, std::map<std::string, ReadResult<GroupOffsets>>> m_offsets;  // by whether they are share offsets
};

void addPreviewSentence(std::vector<std::string>& all, const std::string& sentence,
                        const char* more = "There are more warnings.");
bool isMissingTopic(const ReadResult<TopicInfo>& topic);  // not merely unreadable

}  // namespace brokerscope

#pragma once

#include "core/text/detail/cell_text.h"
#include "core/topology/node_values.h"
#include "core/workbench/client/detail/cluster_client.h"
#include "core/workbench/preview/detail/write_preview.h"

#include <fmt/format.h>

namespace brokerscope {

// Reads from the cluster for one preview, and collects its result. It sends nothing that read-only mode would refuse.
// For one thread, which it blocks. The source must outlive it.
class PreviewBuilder {
public:
    PreviewBuilder(const PreviewSource& source, const CancelToken& cancel);

    const ClusterClient& client() const { return m_client; }
    // Whether an item was read. If not, that is recorded: for `subject` if the error is an error code.
    template <typename Value>
    bool isReadable(const ReadResult<Value>& result, const std::string& subject = {}) {
        if (!result) {
            addReadProblem(result.error(), subject);
        }
        return result.has_value();
    }

    void add(WriteEffect effect) { m_preview.effects.push_back(std::move(effect)); }
    void addIfChanged(WriteEffect effect);
    void warn(const std::string& sentence);
    void warnIrreversible(const std::string& sentence);
    void addProblem(const std::string& problem);

    const PreviewSource& source() const { return m_source; }
    const CellText& cells() const { return m_cells; }
    std::string cell(const NodeRef& structure, std::string_view field) const;  // as CellText::value()
    std::string resourceName(const NodeRef& structure) const;                  // by its type and name: "topic orders"
    MessageEntities entities(const NodeRef& body);
    WritePreview& preview() { return m_preview; }

private:
    void addReadProblem(const ReadError& error, const std::string& subject);

    const PreviewSource& m_source;
    ClusterClient m_client;
    CellText m_cells;
    WritePreview m_preview;
};

std::string countWithNoun(std::int64_t count, std::string_view noun);  // "1 record", "2 records"

}  // namespace brokerscope

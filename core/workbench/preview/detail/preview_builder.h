#pragma once

#include "core/text/detail/cell_text.h"
#include "core/topology/node_values.h"
#include "core/workbench/preview/detail/write_preview.h"
#include <fmt/ranges.h>

namespace brokerscope {

// Reads from the cluster for one preview, and collects its result. It sends nothing that read-only mode would refuse.
// For one thread, which it blocks. The source must outlive it.
class PreviewBuilder {
public:
    struct Read {
        std::string body;                         // JSON
        std::optional<std::int32_t> broker = {};  // nothing: where the API is routed
    };

    PreviewBuilder(const PreviewSource& source, CancelToken cancel);

    // The bodies of the responses, in order. One is invalid if it is missing or has a top-level error; that is
    // recorded.
    std::vector<NodeRef> readEach(std::int16_t apiKey, const std::vector<Read>& reads,
                                  std::optional<std::int16_t> version = {});
    NodeRef read(std::int16_t apiKey, std::string body) { return readEach(apiKey, {{std::move(body)}}).front(); }
    // The first element of an array in a response; invalid, and recorded, if there is none.
    NodeRef firstResult(const NodeRef& response, std::string_view array);
    // Whether this part of a response exists and has no error. An error is recorded.
    bool isReadable(const NodeRef& part, const std::string& subject);
    bool isAdvertised(std::int16_t apiKey) const;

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
    NodeRef responseBody(const std::string& api, const Result<SendResult>& result);

    const PreviewSource& m_source;
    CancelToken m_cancel;
    CellText m_cells;
    std::string m_obstacle;  // why nothing is read; empty: none
    WritePreview m_preview;
};

std::string jsonTextOrNull(const std::optional<std::string>& text);
std::string countWithNoun(std::int64_t count, std::string_view noun);  // "1 record", "2 records"

}  // namespace brokerscope

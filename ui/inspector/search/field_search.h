#pragma once

#include "ui/inspector/search/search_walk.h"

#include <unordered_map>

namespace brokerscope {

// Looks for fields by a part of their name, any case, or by their value, in the order of the rows: those of a part come
// after the field in whose bytes it lies. Elements have no names.
class FieldSearch : public SearchWalk {
public:
    FieldSearch(const SearchQuery& query, const CancelToken& cancel, SearchProgress* progress);

private:
    bool walkBuffer(OpenDocument& document, const DocumentPart& whole) override;
    bool visit(OpenDocument& document, const NodeRef& node) override;
    bool visitContent(OpenDocument& document, const NodeRef& node, const Opened& opened);
    bool take(const OpenDocument& document, const NodeRef& node);
    bool isNamed(const NodeRef& node);
    bool hasValue(const OpenDocument& document, const NodeRef& node) const;

    std::string m_text;
    std::unordered_map<std::string, bool> m_names;  // whether a field's name has the text
    std::optional<std::int64_t> m_number;           // the text, where a value is looked for and it is one
};

}  // namespace brokerscope

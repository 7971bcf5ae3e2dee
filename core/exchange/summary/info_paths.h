#pragma once

#include "core/exchange/summary/info_values.h"

#include <functional>
#include <optional>
#include <span>

namespace brokerscope {

// The node that the first word of a path stands for; may be invalid.
using InfoRoots = std::function<NodeRef(std::string_view name)>;

// Collects the values at any number of paths of `info` templates in one pass, so that the elements of a large array
// are decoded once. Paths run through arrays, and skip structures that have an error code. Borrows the paths. Not
// thread safe.
class InfoPaths {
public:
    void add(std::string_view path) { stepAt(path).isEnd = true; }
    void collect(const InfoRoots& roots);  // once, after the last add()
    const InfoValues& at(std::string_view path) { return stepAt(path).values; }

private:
    // "[FIELD=x]" with any relation.
    struct Condition {
        std::string_view field;
        char relation = '=';
        std::string_view literal;
        std::optional<std::int64_t> integer;  // the literal, if it is one
    };
    struct Step {
        std::string_view text;  // the name and the condition
        std::string_view name;
        std::optional<Condition> condition;
        bool isEnd = false;  // of a path
        InfoValues values;
        std::vector<Step> next;  // those with the same name are neighbours
    };

    Step& stepAt(std::string_view path);
    static Step parseStep(std::string_view text);
    static std::span<Step> takeSameField(std::span<Step>& steps);
    static void collect(const NodeCursor& node, std::span<Step> steps);
    static bool holds(const Condition& condition, const NodeCursor& field);

    std::vector<Step> m_roots;
};

}  // namespace brokerscope

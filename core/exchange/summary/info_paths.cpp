#include "core/exchange/summary/info_paths.h"

#include "core/base/strings/parse_integer.h"
#include "core/exchange/summary/node_cursor.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

bool hasOwnErrorCode(const NodeCursor& structure) {
    bool hasCode = false;
    structure.visitField("errorCode", [&hasCode](const NodeCursor& code) {
        hasCode = code.kind() == NodeKind::Scalar && code.node().integer != 0;
    });
    return hasCode;
}

}  // namespace

InfoPaths::Step InfoPaths::parseStep(std::string_view text) {
    Step step;
    step.text = text;
    step.name = text.substr(0, text.find('['));
    const std::string_view brackets = text.substr(step.name.size());
    if (const std::size_t mark = brackets.find_first_of(kInfoRelations); mark != std::string_view::npos) {
        const std::string_view literal = brackets.substr(mark + 1, brackets.size() - mark - 2);
        step.condition =
            Condition{brackets.substr(1, mark - 1), brackets[mark], literal, parseInteger<std::int64_t>(literal)};
    }
    return step;
}

InfoPaths::Step& InfoPaths::stepAt(std::string_view path) {
    for (std::vector<Step>* steps = &m_roots;;) {
        const std::string_view text = path.substr(0, path.find('.'));
        auto step = std::ranges::find(*steps, text, &Step::text);
        if (step == steps->end()) {
            Step added = parseStep(text);
            const auto neighbour = std::ranges::find(*steps, added.name, &Step::name);
            step = steps->insert(neighbour, std::move(added));
        }
        if (text.size() + 1 >= path.size()) {
            return *step;
        }
        path.remove_prefix(text.size() + 1);
        steps = &step->next;
    }
}

std::span<InfoPaths::Step> InfoPaths::takeSameField(std::span<Step>& steps) {
    std::size_t count = 1;
    while (count < steps.size() && steps[count].name == steps.front().name) {
        ++count;
    }
    return std::exchange(steps, steps.subspan(count)).first(count);
}

void InfoPaths::collect(const InfoRoots& roots) {
    for (Step& step : m_roots) {
        if (const NodeRef root = roots(step.name); root.isValid()) {
            collect(NodeCursor(root), {&step, 1});
        }
    }
}

// `steps` all lead to `node`, and differ in their conditions.
void InfoPaths::collect(const NodeCursor& node, std::span<Step> steps) {
    const bool isStructure = node.kind() == NodeKind::Struct;
    if (!node.hasValue() || (isStructure && hasOwnErrorCode(node))) {
        return;
    }
    if (node.kind() == NodeKind::Array) {
        for (Step& step : steps) {
            step.values.isFound = true;
        }
        node.anyChild([steps](const NodeCursor& element) {
            collect(element, steps);
            return false;
        });
        return;
    }
    for (Step& step : steps) {
        bool passes = !isStructure || !step.condition;
        if (!passes) {
            const Condition& condition = *step.condition;
            node.visitField(condition.field, [&](const NodeCursor& field) { passes = holds(condition, field); });
        }
        if (passes && step.isEnd) {
            step.values.add(node);
        }
        for (std::span<Step> rest = step.next; passes && !rest.empty();) {
            const std::span<Step> same = takeSameField(rest);
            node.visitField(same.front().name, [same](const NodeCursor& field) { collect(field, same); });
        }
    }
}

bool InfoPaths::holds(const Condition& condition, const NodeCursor& field) {
    // The usual conditions are decided without collecting the field's values, which would allocate.
    const Node& node = field.node();
    const bool isEquality = condition.relation == '=' || condition.relation == '!';
    if (isEquality && condition.integer && node.kind == NodeKind::Scalar && node.field->type != FieldType::Float64) {
        return (node.integer == *condition.integer) == (condition.relation == '=');
    }
    if (isEquality && condition.literal.empty() && node.kind == NodeKind::Array && node.integer == 0) {
        return field.hasValue() && condition.relation == '=';
    }
    Step step;
    step.isEnd = true;
    collect(field, {&step, 1});
    return step.values.isFound && step.values.holds(condition.relation, condition.literal);
}

}  // namespace brokerscope

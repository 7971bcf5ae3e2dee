#pragma once

#include "core/schema/definitions/message_layout.h"
#include <array>

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// Where a walk is: the fields and element numbers it is within. Text is made only when a diagnostic needs it.
class WalkPath {
public:
    explicit WalkPath(std::string_view prefix) : m_prefix(prefix) {}

    void push(const FieldLayout* field) { pushStep({field, -1}); }
    void pushElement(std::int64_t index) { pushStep({nullptr, index}); }
    void setElement(std::int64_t index) {
        Step& last = m_depth <= kInlineSteps ? m_inlineSteps[m_depth - 1] : m_deepSteps[m_depth - 1 - kInlineSteps];
        last.element = index;
    }
    void pop() { --m_depth; }
    std::size_t depth() const { return m_depth; }
    std::string text() const;

private:
    struct Step {
        const FieldLayout* field;  // null: an element
        std::int64_t element;
    };
    // A walk over a small record would otherwise spend much of its time on allocating the path.
    static constexpr std::size_t kInlineSteps = 16;

    void pushStep(Step step) {
        if (m_depth < kInlineSteps) {
            m_inlineSteps[m_depth] = step;
        } else {
            storeDeepStep(step);
        }
        ++m_depth;
    }
    void storeDeepStep(Step step);

    std::string_view m_prefix;
    std::size_t m_depth = 0;
    std::array<Step, kInlineSteps> m_inlineSteps;
    std::vector<Step> m_deepSteps;
};

}  // namespace brokerscope

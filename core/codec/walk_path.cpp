#include "core/codec/walk_path.h"

namespace brokerscope {

std::string WalkPath::text() const {
    std::string text(m_prefix);
    for (std::size_t i = 0; i < m_depth; ++i) {
        const Step& step = i < kInlineSteps ? m_inlineSteps[i] : m_deepSteps[i - kInlineSteps];
        if (step.field == nullptr) {
            text += '[' + std::to_string(step.element) + ']';
            continue;
        }
        if (!text.empty() && text.back() != '.') {
            text += '.';
        }
        text += step.field->spec->jsonName;
    }
    return text;
}

void WalkPath::storeDeepStep(Step step) {
    m_deepSteps.resize(m_depth - kInlineSteps);
    m_deepSteps.push_back(step);
}

}  // namespace brokerscope

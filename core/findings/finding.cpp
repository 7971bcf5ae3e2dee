#include "core/findings/finding.h"

namespace brokerscope {

std::string FindingSubject::toString() const {
    std::string text;
    for (const auto& [label, part] : {std::pair{"client ", &clientId}, {"group ", &group}, {"topic ", &topic}}) {
        if (*part) {
            text.append(text.empty() ? "" : ", ").append(label).append(**part);
        }
    }
    return text.empty() ? "a client without an id" : text;
}

}  // namespace brokerscope

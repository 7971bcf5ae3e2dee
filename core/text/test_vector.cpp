#include "core/text/test_vector.h"

#include "core/base/hex.h"
#include "core/exchange/document/record_sets.h"
#include "core/text/decode_answer.h"
#include "core/value/json_object.h"

namespace brokerscope {

std::string testVector(const NodeRef& root, const NestedOpener& opener, const Limits& limits) {
    const ValueTree& tree = root.tree();
    if (tree.layouts.empty() || tree.layouts.back()->unknownBody) {
        return {};
    }
    const MessageLayout& layout = *tree.layouts.back();
    return namedTestVector(layout.spec->name, layout.version, root, opener, limits);
}

std::string namedTestVector(const std::string& name, int version, const NodeRef& root, const NestedOpener& opener,
                            const Limits& limits, const VectorMarks& marks) {
    const std::vector<Diagnostic> records = recordSetsRemarks(root, limits);
    std::string line;
    {
        JsonObject object(line);
        object.add("op", "decode");
        object.add("name", name);
        object.add("version", version);
        object.add("frame", root.kind() == NodeKind::Frame);
        object.add("hex", toHex(*root.tree().bytes));
        if (!marks.release.empty()) {
            object.add("release", marks.release);
        }
        if (marks.isMasked) {
            object.add("masked", true);
        }
        object.addJson("expect", decodeAnswer(root, {false, false, {&opener, {}}, nullptr, records}));
    }
    return line;
}

}  // namespace brokerscope

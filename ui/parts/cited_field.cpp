#include "ui/parts/cited_field.h"

#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"

namespace brokerscope {

std::optional<bool> isFieldOfRequest(const QString& field) {
    return field.isEmpty() ? std::nullopt : std::optional(!field.startsWith(u"response"));
}

bool selectCitedField(Inspector& inspector, const QString& field) {
    const QString path = field.startsWith(u"header.") ? field : field.section(u'.', 1);
    if (path.isEmpty() || inspector.tree() == nullptr) {
        return false;
    }
    const std::optional<NodeRef> node = NodeRef::root(inspector.tree()).find(path.toStdString());
    if (node) {
        inspector.fieldTree().selectNode(*node);
    }
    return node.has_value();
}

}  // namespace brokerscope

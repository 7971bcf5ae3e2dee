#include "ui/pages/topics/record_inspector.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/field_tree.h"
#include "ui/models/message/record_sets.h"
#include "ui/models/message/value_tree_model.h"
#include "ui/widgets/tables/field_columns.h"
#include "ui/widgets/tables/minor_rows.h"
#include "ui/widgets/title_bar.h"

namespace brokerscope {

RecordInspector::RecordInspector(const SchemaRegistry& registry, QWidget* parent)
    : Inspector(registry, parent)
    , m_fields(*static_cast<ValueTreeModel*>(fieldTree().model()))
    , m_minorRows(fieldTree().minorRows()) {
    bytesPane().hideTitle();
    titleBar().hide();
    m_minorRows.hideAlso([this](const QModelIndex& index) { return isEnvelope(index); });
    connect(&m_minorRows.showAll(), &QAction::toggled, this, &RecordInspector::applyScope);
    connect(link(), &SelectionLink::selectionChanged, this, &RecordInspector::followSelection);
    applyScope();
}

void RecordInspector::showRecord(std::shared_ptr<OpenDocument> batch, std::uint32_t record, bool isInternal) {
    m_record = {};
    m_number = record;
    m_isInternal = isInternal;
    clear();
    if (batch != nullptr) {
        setDocument(std::move(batch));
        connect(document().get(), &OpenDocument::opened, this, &RecordInspector::openRecord);
        openRecord();
    }
}

void RecordInspector::setWholeBatch(bool isWholeBatch) {
    if (std::exchange(m_isWholeBatch, isWholeBatch) != isWholeBatch) {
        applyScope();
    }
}

// It runs again after each part that opens, until the record's key and value are open.
void RecordInspector::openRecord() {
    if (m_record.isValid() || document() == nullptr) {
        return;
    }
    OpenDocument& batch = *document();
    const NodeRef record = recordNode(batch, NodeRef::root(batch.message()), 0, m_number);
    if (!record.isValid()) {
        return;
    }
    NodeRef selected = record;
    for (const char* name : {"key", "value"}) {
        const auto field = record.findField(name);
        if (!field || field->isNull()) {
            continue;
        }
        if (batch.mayOpen(*field) && !batch.wasOpened(*field)) {
            batch.open(*field);
            return;
        }
        selected = *field;
    }
    if (const DocumentPart* part = batch.openedAt(selected); m_isInternal && part != nullptr && part->tree != nullptr) {
        selected = NodeRef::root(part->tree).findField("offset").value_or(selected);
    }
    m_record = record;
    link()->select(batch.linkedTo(selected), this);
    applyScope();
}

void RecordInspector::applyScope() {
    FieldTree& tree = fieldTree();
    tree.setHeaderHidden(true);
    if (!m_record.isValid()) {
        return;
    }
    tree.setRootIndex(m_isWholeBatch ? QModelIndex() : m_fields.indexOf(m_record));
    for (const char* name : {"key", "value", "headers"}) {
        if (const auto field = m_record.findField(name)) {
            tree.expand(m_fields.indexOf(*field));
        }
    }
    m_minorRows.update();
    tree.columns().forgetWidths();
    tree.scrollToTop();
}

// Lengths, deltas and version prefixes, unless something is wrong with them.
bool RecordInspector::isEnvelope(const QModelIndex& index) const {
    if (m_isWholeBatch || !m_record.isValid() || index.data(RemarkCountRole).toInt() > 0) {
        return false;
    }
    const NodeRef node = m_fields.node(index);
    if (node == m_fields.node(index.parent())) {
        return m_isInternal && !m_fields.hasChildren(index);
    }
    if (node.parent() != m_record || node.field() == nullptr) {
        return false;
    }
    const std::string& name = node.field()->spec->jsonName;
    return name != "key" && name != "value" && (name != "headers" || node.childCount() == 0);
}

void RecordInspector::followSelection() {
    FieldTree& tree = fieldTree();
    const QModelIndex field = tree.currentIndex().siblingAtColumn(TreeColumn::Field);
    QModelIndex above = field;
    while (above.isValid() && above != tree.rootIndex()) {
        above = above.parent();
    }
    if (field.isValid() && above != tree.rootIndex()) {
        Q_EMIT batchNeeded();
        tree.scrollTo(field);
    }
}

}  // namespace brokerscope

#include "ui/models/draft/draft_model.h"

#include "core/value/draft/draft_defaults.h"
#include "ui/models/base/spoken_field.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/models/draft/draft_cells.h"
#include "ui/models/draft/draft_roles.h"

#include <QDateTime>

namespace brokerscope {

DraftModel::DraftModel(FieldTexts texts, QObject* parent)
    : QAbstractItemModel(parent)
    , m_state(std::make_shared<DraftContent>(std::move(texts), std::make_shared<DraftContext>())) {
    context().document = [known = &registry()] { return DocumentContext{.registry = known}; };
    context().setNow(QDateTime::currentMSecsSinceEpoch());
}

void DraftModel::setDraft(ValueDraft body, int version) {
    const auto spec = m_state->texts.registry().spec("RequestHeader");
    if (spec) {
        setDraft(ValueDraft::fromDefaults(*spec), std::move(body), version);
    }
}

void DraftModel::setDraft(ValueDraft header, ValueDraft body, int version) {
    beginResetModel();
    m_state->start(std::move(header), std::move(body), version);
    m_state->document->setAutomatic(m_clientId.toStdString(), m_correlationId);
    endResetModel();
    Q_EMIT versionChanged(version);
    Q_EMIT draftChanged();
    showSecrets(false);
}

DraftModel::Content DraftModel::makeContent(ValueDraft header, ValueDraft body, int version) const {
    auto content = std::make_shared<DraftContent>(m_state->texts, m_state->context);
    content->start(std::move(header), std::move(body), version);
    return content;
}

void DraftModel::setContent(Content content) {
    showSecrets(false);
    beginResetModel();
    const Content before = std::exchange(m_state, std::move(content));
    m_state->folding.isCompact = before->folding.isCompact;
    m_state->document->setAutomatic(m_clientId.toStdString(), m_correlationId);
    endResetModel();
    setNames(before->names);
    Q_EMIT stepped();
    Q_EMIT versionChanged(version());
    Q_EMIT draftChanged();
}

void DraftModel::setVersion(int version) {
    if (isEmpty() || version == m_state->document->version()) {
        return;
    }
    if (auto carried = m_state->document->carriedBody(version, topicIdMapping(m_state->names))) {
        adoptKeepingInput(writtenHeader().clone(), std::move(*carried), version);
        return;
    }
    if (m_state->document->fits(version)) {
        Q_EMIT layoutAboutToBeChanged();
        m_state->document->setVersion(version);
        Q_EMIT layoutChanged();
    } else {
        const InvalidFields invalid = invalidFields();
        beginResetModel();
        m_state->document->setVersion(version);
        m_state->resetRows();
        m_state->rows->markInvalid(invalid);
        endResetModel();
    }
    Q_EMIT versionChanged(version);
    Q_EMIT draftChanged();
}

void DraftModel::setAutomatic(const QString& clientId, std::int32_t correlationId) {
    if (clientId == m_clientId && correlationId == m_correlationId) {
        return;
    }
    m_clientId = clientId;
    m_correlationId = correlationId;
    if (!isEmpty()) {
        m_state->document->setAutomatic(clientId.toStdString(), correlationId);
        announce();
    }
}

void DraftModel::holdTopicIds(bool isHeld) {
    if (isEmpty() || !m_state->document->resolvesTopicNames()) {
        return;
    }
    const auto before = m_state->document->holdCluster(isHeld ? context().cluster : nullptr);
    if (before != nullptr && before != context().cluster) {
        announce();
    }
}

void DraftModel::setNames(const EntityNames& names) {
    const bool areOtherTopics = m_state->names.topicById != names.topicById;
    m_state->names = names;
    m_state->texts = FieldTexts(registry(), names);
    if (areOtherTopics && !isEmpty() && m_state->document->resolvesTopicNames()) {
        announce();  // a name may have found its id
    }
    for (const InvalidField& field : invalidFields()) {
        const QModelIndex row = indexOfPath(field.path);
        if (row.data(EntityRole).toString() == u"topicId" &&
            !names.topicById.key(field.input.text.trimmed()).isEmpty()) {
            setData(row, field.input.text);
        }
    }
}

std::shared_ptr<const ValueTree> DraftModel::preview() const {
    return isEmpty() ? nullptr : m_state->document->preview();
}

const std::vector<Diagnostic>& DraftModel::problems() const {
    static const std::vector<Diagnostic> kNone;
    return isEmpty() ? kNone : m_state->document->problems().diagnostics;
}

const std::vector<std::string>& DraftModel::overrides() const {
    static const std::vector<std::string> kNone;
    return isEmpty() ? kNone : m_state->document->problems().overrides;
}

DraftRow* DraftModel::rowOf(const QModelIndex& index) const {
    if (index.isValid()) {
        return static_cast<DraftRow*>(index.internalPointer());
    }
    return m_state->rows != nullptr ? &m_state->rows->root() : nullptr;
}

QModelIndex DraftModel::valueIndex(const QModelIndex& index) const {
    return index.isValid() ? indexOfRow(&m_state->valueRow(*rowOf(index)), index.column()) : index;
}

DraftRow* DraftModel::elementOf(const QModelIndex& index) const {
    DraftRow* only = index.isValid() ? m_state->folding.foldedChild(*m_state->rows, *rowOf(index)) : nullptr;
    return only != nullptr ? only : rowOf(index);
}

QModelIndex DraftModel::indexOfRow(const DraftRow* row, int column) const {
    row = row != nullptr && m_state->folding.isFolded(*row) ? row->parent : row;
    if (row == nullptr || row->parent == nullptr) {
        return {};
    }
    const std::size_t before = m_state->folding.isFolded(*row->parent) ? row->parent->position : 0;
    return createIndex(static_cast<int>(before + row->position), column, const_cast<DraftRow*>(row));
}

void DraftModel::setCompact(bool isCompact) {
    beginResetModel();
    m_state->folding.isCompact = isCompact;
    endResetModel();
}

void DraftModel::setUnfolded(DraftRow& array, bool isUnfolded) {
    const bool changes = m_state->folding.isCompact && brokerscope::isArray(array) &&
                         m_state->rows->childCount(array) == 1 && isStructure(*array.children.front());
    if (changes) {
        Q_EMIT layoutAboutToBeChanged();
    }
    m_state->folding.unfolded = isUnfolded ? &array : nullptr;
    if (changes) {
        for (const QModelIndex& index : persistentIndexList()) {
            changePersistentIndex(index, indexOfRow(rowOf(index), index.column()));
        }
        Q_EMIT layoutChanged();
    }
}

void DraftModel::setOrigins(const QHash<QString, QString>& origins) {
    m_state->origins.clear();
    for (auto origin = origins.begin(); origin != origins.end(); ++origin) {
        if (const DraftRow* row = m_state->rows->find(origin.key().toStdString())) {
            m_state->origins.insert(origin.key(), {*origin, DraftCells(*m_state).valueText(*row)});
        }
    }
    announce();
}

QModelIndex DraftModel::indexOfPath(const QString& path) const {
    return isEmpty() ? QModelIndex() : indexOfRow(m_state->rows->find(path.toStdString()));
}

QModelIndex DraftModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    DraftRow* above = rowOf(parent);
    auto position = static_cast<std::size_t>(row);
    if (DraftRow* folded = m_state->folding.foldedChild(*m_state->rows, *above);
        folded != nullptr && position >= folded->position) {
        position -= folded->position;
        above = folded;
    }
    return createIndex(row, column, m_state->rows->childrenOf(*above)[position].get());
}

QModelIndex DraftModel::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOfRow(rowOf(child)->parent) : QModelIndex();
}

int DraftModel::rowCount(const QModelIndex& parent) const {
    DraftRow* row = rowOf(parent);
    if (row == nullptr || parent.column() > 0) {
        return 0;
    }
    DraftRow* folded = m_state->folding.foldedChild(*m_state->rows, *row);
    return static_cast<int>(folded != nullptr ? folded->position + m_state->rows->childCount(*folded)
                                              : m_state->rows->childCount(*row));
}

bool DraftModel::hasChildren(const QModelIndex& parent) const {
    DraftRow* row = rowOf(parent);
    return row != nullptr && parent.column() <= 0 && m_state->rows->hasChildren(*row);
}

QVariant DraftModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) {
        return {};
    }
    if (role == Qt::DisplayRole) {
        return withUnknownValueRemark(*this, index, DraftCells(*m_state).compactText(*rowOf(index), index.column()));
    }
    return role == Qt::AccessibleTextRole ? spokenField(index)
                                          : draftRoleData(*m_state, *rowOf(index), index.column(), role);
}

bool DraftModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    return editor().setData(index, value, role);
}

Qt::ItemFlags DraftModel::flags(const QModelIndex& index) const {
    Qt::ItemFlags flags = QAbstractItemModel::flags(index);
    if (!index.isValid() || index.column() != TreeColumn::Value) {
        return flags;
    }
    const EditorKind editor = DraftRowValues(*m_state).editorOf(m_state->valueRow(*rowOf(index)));
    if (editor == EditorKind::Bool) {
        return flags | Qt::ItemIsUserCheckable;
    }
    return editor != EditorKind::None ? flags | Qt::ItemIsEditable : flags;
}

QVariant DraftModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    const QString titles[] = {tr("Field"), tr("Value"), tr("Type"), tr("Offset"), tr("Length"), tr("Bytes")};
    return section >= 0 && section <= kDraftBytesColumn ? QVariant(titles[section]) : QVariant();
}

std::shared_ptr<OpenDocument> DraftModel::document() const {
    if (isEmpty() || m_state->document->opened() == nullptr) {
        return nullptr;
    }
    const std::shared_ptr<OpenDocument>& opened = m_state->document->opened();
    if (m_state->document->isExpanded() && opened->parts().size() == 1) {
        DraftNodes(*m_state).openBelow(m_state->rows->root());
    }
    return opened;
}

NodeRef DraftModel::node(const QModelIndex& index) const {
    return index.isValid() ? DraftNodes(*m_state).nodeOf(*rowOf(index)) : NodeRef();
}

QModelIndex DraftModel::indexOf(const NodeRef& previewNode) const {
    const bool hasRow = !isEmpty() && previewNode.isValid() && previewNode.kind() != NodeKind::Size &&
                        previewNode.kind() != NodeKind::Frame;
    return hasRow ? indexOfRow(DraftNodes(*m_state).rowOf(previewNode)) : QModelIndex();
}

void DraftModel::showSecrets(bool shown) {
    if (shown != m_state->showsSecrets) {
        Q_EMIT layoutAboutToBeChanged();
        m_state->showsSecrets = shown;
        if (const auto opened = document()) {
            opened->showSecrets(shown);
        }
        Q_EMIT layoutChanged();
        Q_EMIT secretsShown();
    }
}

void DraftModel::stampRecords(std::int64_t nowMs) {
    context().setNow(nowMs);
    bool isChanged = false;
    std::string path;
    visitDraftStructs(m_state->document->expandedBody().root, nullptr, path,
                      [&](DraftStruct& structure, const FieldSpec* /*owner*/, const std::string& /*at*/) {
                          if (structure.spec != &batchFormSpec()) {
                              return true;
                          }
                          if (hasUnstampedRecords(structure)) {
                              forgetEncoding(structure);
                              isChanged = true;
                          }
                          return false;
                      });
    if (isChanged) {
        announce();
    }
}

InvalidFields DraftModel::invalidFields() const {
    return m_state->rows != nullptr ? m_state->rows->invalidFields(m_state->rows->root()) : InvalidFields();
}

void DraftModel::setInvalidFields(const InvalidFields& fields) {
    if (isEmpty() || (fields.isEmpty() && invalidFields().isEmpty())) {
        return;
    }
    for (std::vector<DraftRow*> pending{&m_state->rows->root()}; !pending.empty();) {
        DraftRow& row = *pending.back();
        pending.pop_back();
        row.invalid.reset();
        for (const auto& child : row.children) {
            pending.push_back(child.get());
        }
    }
    m_state->rows->markInvalid(fields);
    announce();
}

bool DraftModel::takesElements(const QModelIndex& index) const {
    return index.isValid() && brokerscope::isArray(*rowOf(index));
}

bool DraftModel::isArray(const QModelIndex& index) const {
    return index.isValid() && brokerscope::isArray(*rowOf(index)) && !m_state->rows->isNull(*rowOf(index));
}

bool DraftModel::canHoldTags(const QModelIndex& index) const {
    return index.isValid() && rowOf(index)->kind == RowKind::Tags;
}

bool DraftModel::isElement(const QModelIndex& index) const {
    return index.isValid() && elementOf(index)->kind == RowKind::Element;
}

bool DraftModel::holdsRecords(const QModelIndex& index) const {
    const DraftRow* row = index.isValid() ? rowOf(index) : nullptr;
    return row != nullptr && row->kind == RowKind::Field && row->field->type == FieldType::Records &&
           !row->field->isArray;
}

bool DraftModel::hasLength(const QModelIndex& index) const {
    const DraftRow* row = index.isValid() ? rowOf(index) : nullptr;
    // A message set has no count, and raw bytes have no length.
    const bool isOfBatch = row != nullptr && row->parent != nullptr && isBatch(*row->parent);
    if (isOfBatch && m_state->shapeOf(*row) != BatchShape::Batch) {
        return false;
    }
    return row != nullptr && row->kind == RowKind::Field &&
           (row->field->isArray || (row->field->type != FieldType::Struct && fixedSize(row->field->type) == 0));
}

// The bytes of every row may have moved, so every row that a view has seen is announced. Elements get their new names
// only here: a row that keeps its place must not change while rows are inserted or removed beside it.
void DraftModel::announce() {
    m_state->document->changed();
    std::vector<DraftRow*> pending{&m_state->rows->root()};
    while (!pending.empty()) {
        DraftRow* row = pending.back();
        pending.pop_back();
        if (!row->populated || row->children.empty()) {
            continue;
        }
        for (const auto& child : row->children) {
            child->number = child->position;
        }
        const DraftRow& last =
            m_state->folding.isFolded(*row->children.back()) ? *row->children.front() : *row->children.back();
        Q_EMIT dataChanged(indexOfRow(row->children.front().get()), indexOfRow(&last, kDraftBytesColumn));
        for (const auto& child : row->children) {
            if (child->populated) {
                pending.push_back(child.get());
            }
        }
    }
    Q_EMIT draftChanged();
}

bool DraftModel::assign(DraftRow& row, DraftValue value) {
    DraftValue* stored = m_state->rows->materialized(row);
    if (stored == nullptr) {
        return false;
    }
    row.invalid.reset();
    if (auto* bytes = std::get_if<ByteBuffer>(&value); bytes != nullptr && row.kind == RowKind::Field) {
        value = expandedValue(m_state->rows->message(row), *row.field, m_state->rows->path(row), std::move(*bytes),
                              version(), context());
    }
    if (!brokerscope::isArray(row) && !isStructure(row) && structIn(value) == nullptr) {
        *stored = std::move(value);
        return true;
    }
    setUnfolded(row, true);
    const QModelIndex parent = indexOfRow(&row);
    if (const std::size_t before = m_state->rows->childCount(row); before > 0) {
        beginRemoveRows(parent, 0, static_cast<int>(before) - 1);
        row.children.clear();
        endRemoveRows();
    }
    *stored = std::move(value);
    m_state->rows->forgetChildren(row);
    auto made = std::move(m_state->rows->childrenOf(row));
    row.children.clear();
    if (!made.empty()) {
        beginInsertRows(parent, 0, static_cast<int>(made.size()) - 1);
        row.children = std::move(made);
        endInsertRows();
    }
    setUnfolded(row, false);
    return true;
}

bool DraftModel::insert(DraftRow& array, std::size_t at, std::vector<DraftValue> values) {
    if (m_state->rows->isNull(array)) {
        assign(array, std::make_unique<DraftArray>());
    }
    const std::size_t before = m_state->rows->childCount(array);
    if (values.empty() || m_state->rows->materialized(array) == nullptr) {
        return false;
    }
    m_state->takeBackBytes(array);
    setUnfolded(array, true);
    beginInsertRows(indexOfRow(&array), static_cast<int>(at), static_cast<int>(at + values.size()) - 1);
    m_state->rows->insertElements(array, at, std::move(values));
    endInsertRows();
    setUnfolded(array, false);
    announce();
    return m_state->rows->childCount(array) > before;
}

void DraftModel::moveElementRow(DraftRow& array, int from, int to) {
    const QModelIndex parent = indexOfRow(&array);
    beginMoveRows(parent, from, from, parent, to > from ? to + 1 : to);
    m_state->rows->moveElement(array, static_cast<std::size_t>(from), static_cast<std::size_t>(to));
    endMoveRows();
}

void DraftModel::removeElementRow(DraftRow& row) {
    DraftRow& above = *row.parent;
    const std::size_t at = row.position;
    const bool isTag = row.kind == RowKind::UnknownTag;
    setUnfolded(above, true);
    beginRemoveRows(indexOfRow(&above), static_cast<int>(at), static_cast<int>(at));
    isTag ? m_state->rows->removeUnknownTag(above, at) : m_state->rows->removeElements(above, at, 1);
    endRemoveRows();
    setUnfolded(above, false);
}

QModelIndex DraftModel::insertTagRow(DraftRow& tags, DraftTag tag) {
    m_state->rows->childCount(tags);
    const auto at = static_cast<int>(m_state->rows->positionForTag(tags, tag.tag));
    beginInsertRows(indexOfRow(&tags), at, at);
    m_state->rows->insertUnknownTag(tags, std::move(tag));
    endInsertRows();
    return index(at, 0, indexOfRow(&tags));
}

void DraftModel::undo() {
    if (canUndo()) {
        DraftContent::Snapshot step = std::move(m_state->undo.back());
        m_state->undo.pop_back();
        m_state->redo.push_back(m_state->now(step.version.has_value()));
        stepTo(std::move(step));
    }
}

void DraftModel::redo() {
    if (canRedo()) {
        DraftContent::Snapshot step = std::move(m_state->redo.back());
        m_state->redo.pop_back();
        m_state->keep(m_state->now(step.version.has_value()));
        stepTo(std::move(step));
    }
}

void DraftModel::stepTo(DraftContent::Snapshot step) {
    restore(std::move(step.header), std::move(step.body), step.version.value_or(version()), step.invalid);
    m_state->editedBytes = step.editedBytes;
    Q_EMIT stepped();
}

void DraftModel::setEditedBytes(std::shared_ptr<const ByteBuffer> frame, bool isSameStep) {
    if (isEmpty() || frame == m_state->editedBytes) {
        return;
    }
    if (!isSameStep) {
        m_state->remember();
    }
    m_state->editedBytes = std::move(frame);
    if (m_state->editedBytes != nullptr) {
        setInvalidFields({});
    } else {
        m_state->openedBytes = nullptr;
    }
}

void DraftModel::openBytes(std::shared_ptr<const ByteBuffer> frame) {
    m_state->openedBytes = frame;
    setEditedBytes(std::move(frame));
}

std::shared_ptr<const ByteBuffer> DraftModel::uneditedBytes() const {
    return m_state->openedBytes != nullptr || preview() == nullptr ? m_state->openedBytes : preview()->bytes;
}

void DraftModel::adopt(ValueDraft header, ValueDraft body, int version, bool isSameStep) {
    if (!isSameStep) {
        m_state->remember();
        m_state->undo.back().version = this->version();
    }
    m_state->editedBytes = nullptr;
    m_state->openedBytes = nullptr;
    restore(std::move(header), std::move(body), version);
}

void DraftModel::adoptKeepingInput(ValueDraft header, ValueDraft body, int version) {
    const InvalidFields invalid = invalidFields();
    adopt(std::move(header), std::move(body), version);
    setInvalidFields(invalid);
}

void DraftModel::undoTyping() {
    if (m_state->typedIn != nullptr) {
        undo();
    }
}

void DraftModel::restore(ValueDraft header, ValueDraft body, int version, const InvalidFields& invalid) {
    const int before = this->version();
    beginResetModel();
    m_state->rows = nullptr;
    m_state->document->replace(std::move(header), std::move(body));
    m_state->document->setVersion(version);
    m_state->resetRows();
    m_state->folding.foldsBody = m_state->document->expandedBody().trailing.empty();
    m_state->rows->markInvalid(invalid);
    endResetModel();
    if (version != before) {
        Q_EMIT versionChanged(version);
    }
    Q_EMIT draftChanged();
}

}  // namespace brokerscope

#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "ui/models/draft/draft_lines.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_model_state.h"
#include "ui/models/draft/draft_size.h"
#include "ui/models/draft/draft_text.h"
#include <QRegularExpression>

namespace brokerscope {
void DraftModel::remember(const DraftRow* typedIn) {
    m_state->document->holdCluster(nullptr);
    if (typedIn != nullptr && typedIn == m_state->typedIn) {
        return;
    }
    m_state->typedIn = typedIn;
    m_state->keep(m_state->now(false));
    m_state->redo.clear();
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

bool DraftModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (!index.isValid()) {
        return false;
    }
    DraftRow& row = m_state->valueRow(*rowOf(index));
    if (role == EmbeddableRole) {
        return embed(row, value.toString());
    }
    if (role == InvalidInputRole) {
        setInvalidInput(row, asInvalidInput(value));
        return true;
    }
    if (role == IsNullRole) {
        return setNull(index, value.toBool());
    }
    if (role == Qt::CheckStateRole) {
        return setData(index, value.toInt() == Qt::Checked, Qt::EditRole);
    }
    if (role != Qt::EditRole) {
        return false;
    }
    if (row.kind == RowKind::UnknownTag) {
        return setTagBytes(row, value);
    }
    if (row.kind == RowKind::Section) {
        return row.isHeader && setHeaderVersion(value.toInt());
    }
    if (m_state->editorOf(row) == EditorKind::ListChoice && row.field->isArray) {
        return setListChoice(index, static_cast<ListChoice>(value.toInt()));
    }
    return m_state->editorOf(row) != EditorKind::None && setValue(row, value);
}

bool DraftModel::embed(DraftRow& row, const QString& structure) {
    const auto specs = m_state->embeddable(row);
    const auto spec = std::ranges::find(specs, structure.toStdString(), &MessageSpec::name);
    if (spec == specs.end()) {
        return false;
    }
    remember();
    m_state->takeBackBytes(row);
    assign(row, blankEmbedded(*spec));
    announce();
    return true;
}

bool DraftModel::setValue(DraftRow& row, const QVariant& value) {
    const bool isTopicId = entityOf(*row.field) == "topicId";
    const QString text = isTopicId ? value.toString().trimmed() : QString();
    const QString id = isTopicId ? m_state->names.topicById.key(text) : QString();
    // "payment-events-staging" is valid base64, but only one random id in 100,000 has no capital letter.
    const bool isUnknownName =
        id.isEmpty() && text.size() == 22 && text.isLower() && !m_state->names.topicById.contains(text);
    Result<DraftValue> made = draftValueFrom(*row.field, id.isEmpty() ? value : id);
    static const QRegularExpression kTopicName(QRegularExpression::anchoredPattern(QStringLiteral("[\\w.-]{1,249}")));
    // A topic has either its name or its id, so that the two cannot disagree.
    DraftRow* other = m_state->rows->topicCounterpart(row);
    const bool isNoId = !made || isUnknownName;
    const bool isName = other != nullptr && (!id.isEmpty() || (isNoId && text.contains(kTopicName)));
    if (isNoId && !isName) {
        setInvalidInput(row, InvalidInput{value.toString(), expectedInput(*row.field)});
        return false;
    }
    remember(&row);
    m_state->takeBackBytes(row);
    if (isName) {
        assign(*other, DraftText{text.toStdString()});
        assign(row, std::monostate());
    } else {
        assign(row, std::move(*made));
        if (other != nullptr) {
            assign(*other, std::monostate());
        }
    }
    announce();
    return true;
}

bool DraftModel::setHeaderVersion(int version) {
    ValueDraft header = writtenHeader().clone();
    if (version == header.headerVersion.value_or(-1) || (version >= 0 && !registry().requestHeader(version))) {
        return false;
    }
    header.headerVersion = version >= 0 ? std::optional(static_cast<std::int16_t>(version)) : std::nullopt;
    const InvalidFields invalid = invalidFields();
    adopt(std::move(header), m_state->document->expandedBody().clone(), this->version());
    setInvalidFields(invalid);
    return true;
}

bool DraftModel::setListChoice(const QModelIndex& index, ListChoice choice) {
    DraftRow& row = *rowOf(index);
    if (choice == m_state->listChoiceOf(row)) {
        return false;
    }
    if (choice == ListChoice::Elements) {
        return addElements(index, 1);
    }
    remember();
    m_state->takeBackBytes(row);
    const bool done =
        assign(row, choice == ListChoice::Null ? DraftValue(DraftNull{}) : DraftValue(std::make_unique<DraftArray>()));
    announce();
    return done;
}

bool DraftModel::setTagBytes(DraftRow& row, const QVariant& value) {
    static const FieldSpec kBytes = [] {
        FieldSpec field;
        field.name = "tag";
        field.type = FieldType::Bytes;
        return field;
    }();
    Result<DraftValue> made = draftValueFrom(kBytes, value);
    if (!made) {
        setInvalidInput(row, InvalidInput{value.toString(), expectedInput(kBytes)});
        return false;
    }
    remember(&row);
    m_state->takeBackBytes(row);
    row.invalid.reset();
    m_state->rows->unknownTag(row)->bytes = std::get<ByteBuffer>(std::move(*made));
    announce();
    return true;
}

bool DraftModel::setNull(const QModelIndex& index, bool null) {
    DraftRow* row = index.isValid() ? &m_state->valueRow(*rowOf(index)) : nullptr;
    if (row == nullptr || row->kind != RowKind::Field || m_state->rows->isNull(*row) == null) {
        return false;
    }
    remember();
    m_state->takeBackBytes(*row);
    DraftValue value = DraftNull{};
    if (!null) {
        value = row->field->isArray ? DraftValue(std::make_unique<DraftArray>()) : blankElement(*row->field);
    }
    const bool done = assign(*row, std::move(value));
    announce();
    return done;
}

bool DraftModel::resetToDefault(const QModelIndex& index) {
    DraftRow* row = index.isValid() ? rowOf(index) : nullptr;
    const DraftValue* stored = row != nullptr && row->kind == RowKind::Field ? m_state->rows->value(*row) : nullptr;
    const bool isNamed = row != nullptr && !m_state->topicNameOf(*row).isEmpty();
    const bool isOverridden =
        row != nullptr && (isNamed || m_state->overrideOf(*row) != nullptr || row->invalid != nullptr);
    if (!isOverridden && (stored == nullptr || std::holds_alternative<std::monostate>(*stored))) {
        return false;
    }
    remember();
    m_state->takeBackBytes(*row);
    m_state->dropOverride(*row);
    if (isNamed) {
        assign(*m_state->rows->topicCounterpart(*row), std::monostate{});
    }
    const bool done = assign(*row, std::monostate{});
    announce();
    return done;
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

bool DraftModel::addElements(const QModelIndex& array, int count) {
    if (!takesElements(array) || count <= 0) {
        return false;
    }
    remember();
    DraftRow& row = *rowOf(array);
    const DraftValue* stored = storedValue(row);
    auto values =
        nextFormElements(*row.field, stored != nullptr ? arrayIn(*stored) : nullptr, static_cast<std::size_t>(count));
    return insert(row, m_state->rows->childCount(row), std::move(values));
}

bool DraftModel::setElements(const QModelIndex& array, std::vector<DraftValue> elements) {
    if (!takesElements(array)) {
        return false;
    }
    DraftRow& row = *rowOf(array);
    if (!m_state->rows->invalidFields(row).isEmpty()) {
        Q_EMIT editRefused(array, tr("Correct the invalid input first."));
        return false;
    }
    remember();
    m_state->takeBackBytes(row);
    const bool done = assign(row, std::make_unique<DraftArray>(DraftArray{std::move(elements)}));
    announce();
    return done;
}

bool DraftModel::takesElements(const QModelIndex& index) const {
    return index.isValid() && brokerscope::isArray(*rowOf(index));
}

bool DraftModel::addLines(const QModelIndex& array, const QString& text) {
    if (!takesElements(array) || holdsRecords(array)) {
        return false;
    }
    DraftRow& row = *rowOf(array);
    auto values = elementsOfLines(*row.field, m_state->versionOf(row), text);
    if (!values || values->empty()) {
        Q_EMIT editRefused(array, values ? tr("No lines to paste.") : QString::fromStdString(values.error().text()));
        return false;
    }
    remember();
    return insert(row, m_state->rows->childCount(row), std::move(*values));
}

QModelIndex DraftModel::addElement(const QModelIndex& array) {
    if (!addElements(array, 1)) {
        return {};
    }
    return indexOfRow(rowOf(array)->children.back().get());
}

QModelIndex DraftModel::duplicate(const QModelIndex& element) {
    if (!isElement(element)) {
        return {};
    }
    remember();
    DraftRow& row = *elementOf(element);
    std::vector<DraftValue> values;
    values.push_back(cloneValue(*m_state->rows->value(row)));
    const std::size_t at = row.position + 1;
    insert(*row.parent, at, std::move(values));
    InvalidFields copied = m_state->rows->invalidFields(row);
    for (InvalidField& field : copied) {
        field.path.replace(0, std::ssize(m_state->rows->path(row)),
                           QString::fromStdString(m_state->rows->path(*row.parent->children[at])));
    }
    setInvalidFields(invalidFields() + copied);
    return indexOfRow(row.parent->children[at].get());
}

bool DraftModel::move(const QModelIndex& element, int by) {
    if (!isElement(element) || elementOf(element) != rowOf(element)) {
        return false;
    }
    DraftRow& row = *rowOf(element);
    DraftRow& array = *row.parent;
    const int from = static_cast<int>(row.position);
    const int to = from + by;
    if (by == 0 || to < 0 || to >= static_cast<int>(array.children.size())) {
        return false;
    }
    remember();
    m_state->takeBackBytes(array);
    const QModelIndex parent = indexOfRow(&array);
    beginMoveRows(parent, from, from, parent, by > 0 ? to + 1 : to);
    m_state->rows->moveElement(array, static_cast<std::size_t>(from), static_cast<std::size_t>(to));
    endMoveRows();
    announce();
    return true;
}

bool DraftModel::removeElement(const QModelIndex& elementOrTag) {
    DraftRow* row = elementOrTag.isValid() ? elementOf(elementOrTag) : nullptr;
    if (row == nullptr || (row->kind != RowKind::Element && row->kind != RowKind::UnknownTag)) {
        return false;
    }
    remember();
    m_state->takeBackBytes(*row->parent);
    DraftRow& above = *row->parent;
    const std::size_t at = row->position;
    const bool isTag = row->kind == RowKind::UnknownTag;
    setUnfolded(above, true);
    beginRemoveRows(indexOfRow(&above), static_cast<int>(at), static_cast<int>(at));
    isTag ? m_state->rows->removeUnknownTag(above, at) : m_state->rows->removeElements(above, at, 1);
    endRemoveRows();
    setUnfolded(above, false);
    announce();
    return true;
}

QModelIndex DraftModel::addTag(const QModelIndex& tags, std::uint32_t tag, const ByteBuffer& bytes) {
    if (!canHoldTags(tags)) {
        return {};
    }
    DraftRow& row = *rowOf(tags);
    if (m_state->rows->structureOf(row, true) == nullptr) {
        return {};
    }
    remember();
    m_state->takeBackBytes(row);
    m_state->rows->childCount(row);
    const std::size_t at = m_state->rows->positionForTag(row, tag);
    beginInsertRows(indexOfRow(&row), static_cast<int>(at), static_cast<int>(at));
    m_state->rows->insertUnknownTag(row, {tag, bytes});
    endInsertRows();
    announce();
    return index(static_cast<int>(at), 0, indexOfRow(&row));
}

bool DraftModel::canUndo() const {
    return !m_state->undo.empty();
}

bool DraftModel::canRedo() const {
    return !m_state->redo.empty();
}

// A step between versions leads back to the version of then, and forth again.
DraftModel::State::Snapshot DraftModel::State::now(bool withVersion) const {
    return {document->header().clone(),
            document->expandedBody().clone(),
            withVersion ? std::optional(document->version()) : std::nullopt,
            heldBytes(document->expandedBody().root) + (editedBytes ? editedBytes->size() : 0),
            editedBytes,
            rows->invalidFields(rows->root())};
}

void DraftModel::State::keep(Snapshot step) {
    undo.push_back(std::move(step));
    std::size_t held = 0;
    for (const Snapshot& kept : undo) {
        held += kept.bytes;
    }
    while (undo.size() > DraftSteps::kMost || (undo.size() > 1 && held > DraftSteps::kMostBytes)) {
        held -= undo.front().bytes;
        undo.pop_front();
    }
}

void DraftModel::undo() {
    if (canUndo()) {
        State::Snapshot step = std::move(m_state->undo.back());
        m_state->undo.pop_back();
        m_state->redo.push_back(m_state->now(step.version.has_value()));
        restore(std::move(step.header), std::move(step.body), step.version.value_or(version()), step.invalid);
        m_state->editedBytes = step.editedBytes;
        Q_EMIT stepped();
    }
}

void DraftModel::redo() {
    if (canRedo()) {
        State::Snapshot step = std::move(m_state->redo.back());
        m_state->redo.pop_back();
        m_state->keep(m_state->now(step.version.has_value()));
        restore(std::move(step.header), std::move(step.body), step.version.value_or(version()), step.invalid);
        m_state->editedBytes = step.editedBytes;
        Q_EMIT stepped();
    }
}

void DraftModel::setEditedBytes(std::shared_ptr<const ByteBuffer> frame, bool isSameStep) {
    if (isEmpty() || frame == m_state->editedBytes) {
        return;
    }
    if (!isSameStep) {
        remember();
    }
    m_state->editedBytes = std::move(frame);
    if (m_state->editedBytes != nullptr) {
        setInvalidFields({});
    }
}

const std::shared_ptr<const ByteBuffer>& DraftModel::editedBytes() const {
    return m_state->editedBytes;
}

void DraftModel::adopt(ValueDraft header, ValueDraft body, int version, bool isSameStep) {
    if (!isSameStep) {
        remember();
        m_state->undo.back().version = this->version();
    }
    m_state->editedBytes = nullptr;
    restore(std::move(header), std::move(body), version);
}

void DraftModel::undoTyping() {
    if (m_state->typedIn != nullptr) {
        undo();
    }
}

void DraftModel::endTyping() {
    m_state->typedIn = nullptr;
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

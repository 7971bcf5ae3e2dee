#include "ui/models/draft/draft_editor.h"

#include "core/requests/tabs/tab_file.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "ui/models/draft/draft_lines.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_text.h"

#include <QRegularExpression>

namespace brokerscope {

bool DraftEditor::replace(DraftRow& row, DraftValue value) {
    m_draft.remember();
    m_draft.takeBackBytes(row);
    const bool done = m_model.assign(row, std::move(value));
    m_model.announce();
    return done;
}

bool DraftEditor::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (!index.isValid()) {
        return false;
    }
    DraftRow& row = m_draft.valueRow(*m_model.rowOf(index));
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
    if (m_values.editorOf(row) == EditorKind::ListChoice && row.field->isArray) {
        return setListChoice(index, static_cast<ListChoice>(value.toInt()));
    }
    return m_values.editorOf(row) != EditorKind::None && setValue(row, value);
}

bool DraftEditor::embed(DraftRow& row, const QString& structure) {
    const auto specs = m_draft.embeddable(row);
    const auto spec = std::ranges::find(specs, structure.toStdString(), &MessageSpec::name);
    return spec != specs.end() && replace(row, blankEmbedded(*spec));
}

bool DraftEditor::setValue(DraftRow& row, const QVariant& value) {
    const bool isTopicId = entityOf(*row.field) == "topicId";
    const QString text = isTopicId ? value.toString().trimmed() : QString();
    const QString id = isTopicId ? m_draft.names.topicById.key(text) : QString();
    // "payment-events-staging" is valid base64, but only one random id in 100,000 has no capital letter.
    const bool isUnknownName =
        id.isEmpty() && text.size() == 22 && text.isLower() && !m_draft.names.topicById.contains(text);
    Result<DraftValue> made = draftValueFrom(*row.field, id.isEmpty() ? value : id);
    static const QRegularExpression kTopicName(QRegularExpression::anchoredPattern(QStringLiteral("[\\w.-]{1,249}")));
    // A topic has either its name or its id, so that the two cannot disagree.
    DraftRow* other = m_draft.rows->topicCounterpart(row);
    const bool isNoId = !made || isUnknownName;
    const bool isName = other != nullptr && (!id.isEmpty() || (isNoId && text.contains(kTopicName)));
    if (isNoId && !isName) {
        setInvalidInput(row, InvalidInput{value.toString(), expectedInput(*row.field)});
        return false;
    }
    m_draft.remember(&row);
    m_draft.takeBackBytes(row);
    if (isName) {
        m_model.assign(*other, DraftText{text.toStdString()});
        m_model.assign(row, std::monostate());
    } else {
        m_model.assign(row, std::move(*made));
        if (other != nullptr) {
            m_model.assign(*other, std::monostate());
        }
    }
    m_model.announce();
    return true;
}

bool DraftEditor::setHeaderVersion(int version) {
    ValueDraft header = m_model.writtenHeader().clone();
    if (version == header.headerVersion.value_or(-1) || (version >= 0 && !m_draft.document->side().header(version))) {
        return false;
    }
    header.headerVersion = version >= 0 ? std::optional(static_cast<std::int16_t>(version)) : std::nullopt;
    m_model.adoptKeepingInput(std::move(header), m_draft.document->expandedBody().clone(), m_model.version());
    return true;
}

bool DraftEditor::setListChoice(const QModelIndex& index, ListChoice choice) {
    DraftRow& row = *m_model.rowOf(index);
    if (choice == m_values.listChoiceOf(row)) {
        return false;
    }
    if (choice == ListChoice::Elements) {
        return addElements(index, 1);
    }
    return replace(row,
                   choice == ListChoice::Null ? DraftValue(DraftNull{}) : DraftValue(std::make_unique<DraftArray>()));
}

bool DraftEditor::setTagBytes(DraftRow& row, const QVariant& value) {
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
    m_draft.remember(&row);
    m_draft.takeBackBytes(row);
    row.invalid.reset();
    m_draft.rows->unknownTag(row)->bytes = std::get<ByteBuffer>(std::move(*made));
    m_model.announce();
    return true;
}

void DraftEditor::setInvalidInput(DraftRow& row, const std::optional<InvalidInput>& input) {
    // Without its input, the field would silently hold an empty secret.
    if (!input && row.invalid != nullptr && row.invalid->reason.toStdString() == kOmittedSecretReason) {
        return;
    }
    // Every keystroke is committed, so the field holds a prefix of the text by now: the 1 of "1,067".
    if (input && row.invalid == nullptr && m_draft.typedIn == &row && !hasEmbedded(row)) {
        m_draft.revertTyping(row);
        if (DraftRow* counterpart = m_draft.rows->topicCounterpart(row)) {
            m_draft.revertTyping(*counterpart);
        }
    }
    m_draft.remember(input ? &row : nullptr);
    row.invalid = input ? std::make_unique<InvalidInput>(*input) : nullptr;
    m_model.announce();
}

bool DraftEditor::setNull(const QModelIndex& index, bool null) {
    DraftRow* row = index.isValid() ? &m_draft.nullRow(*m_model.rowOf(index)) : nullptr;
    if (row == nullptr || row->kind != RowKind::Field || m_draft.rows->isNull(*row) == null) {
        return false;
    }
    DraftValue value = DraftNull{};
    if (!null) {
        value = row->field->isArray ? DraftValue(std::make_unique<DraftArray>()) : blankElement(*row->field);
    }
    return replace(*row, std::move(value));
}

bool DraftEditor::resetToDefault(const QModelIndex& index) {
    DraftRow* row = index.isValid() ? m_model.rowOf(index) : nullptr;
    const DraftValue* stored = row != nullptr && row->kind == RowKind::Field ? m_draft.rows->value(*row) : nullptr;
    const bool isNamed = row != nullptr && !m_values.topicNameOf(*row).isEmpty();
    const bool isOverridden =
        row != nullptr && (isNamed || m_draft.overrideOf(*row) != nullptr || row->invalid != nullptr);
    if (!isOverridden && (stored == nullptr || std::holds_alternative<std::monostate>(*stored))) {
        return false;
    }
    m_draft.remember();
    m_draft.takeBackBytes(*row);
    m_draft.dropOverride(*row);
    if (isNamed) {
        m_model.assign(*m_draft.rows->topicCounterpart(*row), std::monostate{});
    }
    const bool done = m_model.assign(*row, std::monostate{});
    m_model.announce();
    return done;
}

bool DraftEditor::setWrittenLength(const QModelIndex& index, std::int64_t length) {
    DraftStruct* structure =
        m_model.hasLength(index) ? m_draft.rows->structureOf(*m_model.rowOf(index)->parent, true) : nullptr;
    if (structure == nullptr) {
        return false;
    }
    m_draft.remember();
    DraftRow& row = *m_model.rowOf(index);
    m_draft.takeBackBytes(row);
    m_draft.dropOverride(row);
    FieldOverride told;
    (row.field->isArray ? told.count : told.length) = length;
    structure->overrides.emplace_back(row.field->index, std::move(told));
    m_model.announce();
    return true;
}

QModelIndex DraftEditor::addElement(const QModelIndex& array) {
    if (!addElements(array, 1)) {
        return {};
    }
    return m_model.indexOfRow(m_model.rowOf(array)->children.back().get());
}

bool DraftEditor::addElements(const QModelIndex& array, int count) {
    if (!m_model.takesElements(array) || count <= 0) {
        return false;
    }
    m_draft.remember();
    DraftRow& row = *m_model.rowOf(array);
    const DraftValue* stored = m_model.storedValue(row);
    auto values =
        nextFormElements(*row.field, stored != nullptr ? arrayIn(*stored) : nullptr, static_cast<std::size_t>(count));
    return m_model.insert(row, m_draft.rows->childCount(row), std::move(values));
}

bool DraftEditor::setElements(const QModelIndex& array, std::vector<DraftValue> elements) {
    if (!m_model.takesElements(array)) {
        return false;
    }
    DraftRow& row = *m_model.rowOf(array);
    if (!m_draft.rows->invalidFields(row).isEmpty()) {
        Q_EMIT m_model.editRefused(array, tr("Correct the invalid input first."));
        return false;
    }
    return replace(row, std::make_unique<DraftArray>(DraftArray{std::move(elements)}));
}

bool DraftEditor::addLines(const QModelIndex& array, const QString& text) {
    if (!m_model.takesElements(array) || m_model.holdsRecords(array)) {
        return false;
    }
    DraftRow& row = *m_model.rowOf(array);
    auto values = elementsOfLines(*row.field, m_draft.versionOf(row), text);
    if (!values || values->empty()) {
        Q_EMIT m_model.editRefused(array,
                                   values ? tr("No lines to paste.") : QString::fromStdString(values.error().text()));
        return false;
    }
    m_draft.remember();
    return m_model.insert(row, m_draft.rows->childCount(row), std::move(*values));
}

QModelIndex DraftEditor::duplicate(const QModelIndex& element) {
    if (!m_model.isElement(element)) {
        return {};
    }
    m_draft.remember();
    DraftRow& row = *m_model.elementOf(element);
    std::vector<DraftValue> values;
    values.push_back(cloneValue(*m_draft.rows->value(row)));
    const std::size_t at = row.position + 1;
    m_model.insert(*row.parent, at, std::move(values));
    InvalidFields copied = m_draft.rows->invalidFields(row);
    for (InvalidField& field : copied) {
        field.path.replace(0, std::ssize(m_draft.rows->path(row)),
                           QString::fromStdString(m_draft.rows->path(*row.parent->children[at])));
    }
    m_model.setInvalidFields(m_model.invalidFields() + copied);
    return m_model.indexOfRow(row.parent->children[at].get());
}

bool DraftEditor::move(const QModelIndex& element, int by) {
    if (!m_model.isElement(element) || m_model.elementOf(element) != m_model.rowOf(element)) {
        return false;
    }
    DraftRow& row = *m_model.rowOf(element);
    DraftRow& array = *row.parent;
    const int from = static_cast<int>(row.position);
    const int to = from + by;
    if (by == 0 || to < 0 || to >= static_cast<int>(array.children.size())) {
        return false;
    }
    m_draft.remember();
    m_draft.takeBackBytes(array);
    m_model.moveElementRow(array, from, to);
    m_model.announce();
    return true;
}

bool DraftEditor::removeElement(const QModelIndex& elementOrTag) {
    DraftRow* row = elementOrTag.isValid() ? m_model.elementOf(elementOrTag) : nullptr;
    if (row == nullptr || (row->kind != RowKind::Element && row->kind != RowKind::UnknownTag)) {
        return false;
    }
    m_draft.remember();
    m_draft.takeBackBytes(*row->parent);
    m_model.removeElementRow(*row);
    m_model.announce();
    return true;
}

QModelIndex DraftEditor::addTag(const QModelIndex& tags, std::uint32_t tag, const ByteBuffer& bytes) {
    if (!m_model.canHoldTags(tags) || m_draft.rows->structureOf(*m_model.rowOf(tags), true) == nullptr) {
        return {};
    }
    DraftRow& row = *m_model.rowOf(tags);
    m_draft.remember();
    m_draft.takeBackBytes(row);
    const QModelIndex added = m_model.insertTagRow(row, {tag, bytes});
    m_model.announce();
    return added;
}

}  // namespace brokerscope

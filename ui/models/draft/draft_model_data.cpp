#include "core/schema/definitions/default_value.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/draft/draft_emptiness.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/diagnostic_counts.h"
#include "ui/models/base/field_tint.h"
#include "ui/models/base/spoken_field.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_model_state.h"
#include "ui/models/draft/draft_text.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool isTouched(const DraftValue* value) {
    return value != nullptr && !std::holds_alternative<std::monostate>(*value);
}

// "2+", "8-10" where the message has other versions as well.
QString versionsText(const VersionRange& field, const VersionRange& message) {
    if (field.min <= message.min && field.max >= message.max) {
        return {};
    }
    if (field.max >= message.max) {
        return QStringLiteral("%1+").arg(field.min);
    }
    return field.min == field.max ? QString::number(field.min)
                                  : QStringLiteral("%1-%2").arg(std::max(field.min, message.min)).arg(field.max);
}

QVariantList headerVersions(const SchemaRegistry& registry) {
    QVariantList choices{QVariant::fromValue(Choice{-1, DraftModel::tr("automatic")})};
    for (int version = 0; const auto layout = registry.requestHeader(version); ++version) {
        choices.append(QVariant::fromValue(Choice{
            version,
            ((*layout)->spec->isPreview ? DraftModel::tr("v%1, preview") : DraftModel::tr("v%1")).arg(version)}));
    }
    return choices;
}

bool leadsToRecords(const StructSpec& structure) {
    return std::ranges::any_of(structure.fields, [](const FieldSpec& field) {
        return field.structure != nullptr ? leadsToRecords(*field.structure) : field.type == FieldType::Records;
    });
}

QString rowName(const DraftRows& rows, const DraftRow& row) {
    switch (row.kind) {
        case RowKind::Section:
            return row.isHeader ? DraftModel::tr("Request header") : DraftModel::tr("Body");
        case RowKind::Element:
            return QStringLiteral("[%1]").arg(row.number);
        case RowKind::Tags:
            return DraftModel::tr("tagged fields");
        case RowKind::UnknownTag:
            return DraftModel::tr("tag %1").arg(rows.unknownTag(row)->tag);
        default:
            return QString::fromStdString(row.field->name);
    }
}

QString rowHelp(const DraftRows& rows, const DraftRow& row) {
    return row.field != nullptr ? FieldTexts::help(rows.message(row), *row.field) : QString();
}

// "all topics" of null, or of an array without elements; empty for anything else.
QString emptyMeaning(const DraftDocument& document, const DraftRow& row, const DraftValue& value) {
    const FieldMeaning* meaning = row.kind == RowKind::Field ? row.field->meaning : nullptr;
    const bool isNull = std::holds_alternative<DraftNull>(value);
    const auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value);
    if (meaning == nullptr || (!isNull && (array == nullptr || !(*array)->elements.empty()))) {
        return {};
    }
    const std::string* label = meaning->emptyLabel(isNull, document.layoutVersion(row.isHeader));
    return label != nullptr ? QString::fromStdString(*label) : QString();
}

// Where a row edits the value of one of its children, that child answers these.
bool isRoleOfValue(int role) {
    constexpr auto kRoles = std::to_array<int>({Qt::EditRole, kCopyRole, EditTextRole, EditorRole, IsNullRole,
                                                NullableRole, EntityRole, InvalidInputRole, BlobFormatRole, LeastRole,
                                                GreatestRole, ChoicesRole, IsPlaceholderRole, OwnRemarksRole});
    return std::ranges::count(kRoles, role) > 0;
}

}  // namespace

// What is shown and sent: the value, what stands automatically in the header, or the default. `holder` keeps a default.
const DraftValue* DraftModel::State::shownValue(const DraftRow& row, DraftValue& holder) const {
    const DraftValue* stored = rows->value(row);
    if (isTouched(stored)) {
        return stored;
    }
    if (row.isHeader && row.kind == RowKind::Field && row.parent->kind == RowKind::Section) {
        const DraftValue& filled = document->filledHeader().root.fields[row.field->index];
        if (isTouched(&filled)) {
            return &filled;
        }
    }
    if (const NodeRef node = row.field != nullptr && row.field->type == FieldType::Uuid ? nodeOf(row) : NodeRef();
        node.isValid() && node.kind() == NodeKind::Uuid) {
        holder = Uuid::fromBytes(node.content());  // it may be that of a topic's name
        return &holder;
    }
    if (const auto computed = computedValue(row)) {
        holder = *computed;
        return &holder;
    }
    holder = row.kind == RowKind::Element ? blankElement(*row.field) : defaultValue(*row.field);
    return &holder;
}

QString DraftModel::valueText(const DraftRow& row) const {
    const DraftRows& rows = *m_state->rows;
    if (!showsSecrets() && isSecret(row)) {
        return withMeaning(FieldTexts::hiddenText(), overrideText(row));
    }
    if (row.invalid != nullptr && row.kind != RowKind::Section) {
        return shownText(row.invalid->text);
    }
    if (row.kind == RowKind::Section) {
        const QString version = QStringLiteral("v%1").arg(m_state->versionOf(row));
        if (row.isHeader) {
            return withMeaning(version, writtenHeader().headerVersion ? tr("manual") : QString());
        }
        const QString message = QString::fromStdString(rows.message(row).name) + QLatin1Char(' ') + version;
        const std::size_t more = body().trailing.size();
        return more == 0 ? message
                         : withMeaning(message, tr("and %1 more").arg(countText(more, tr("byte"), tr("bytes"))));
    }
    if (row.kind == RowKind::UnknownTag) {
        return brokerscope::bytesText(rows.unknownTag(row)->bytes);
    }
    if (row.kind == RowKind::Tags) {
        const NodeRef tags = m_state->nodeOf(row);
        const std::uint64_t count = tags.isValid() ? tags.childCount() : 0;
        return withMeaning(count == 0 ? tr("none") : countText(count, tr("tagged field"), tr("tagged fields")),
                           overrideText(row));
    }
    if (const auto text = m_state->embeddedText(row)) {
        return withMeaning(*text, overrideText(row));
    }
    if (const NodeRef element = row.kind == RowKind::Element && isStructure(row) ? m_state->nodeOf(row) : NodeRef();
        element.isValid()) {
        return m_state->texts.value(element);  // which one it is, also while it is closed
    }
    DraftValue holder;
    const DraftValue& value = *m_state->shownValue(row, holder);
    if (const auto* id = std::get_if<Uuid>(&value); id != nullptr && id->isZero() && m_state->asksForTopic(row)) {
        const QString name = m_state->topicNameOf(row);
        return withMeaning(name.isEmpty() ? tr("topic name") : withMeaning(shownText(name), tr("ID unknown")),
                           overrideText(row));
    }
    const bool isList = m_state->editorOf(row) == EditorKind::ListChoice && row.field->isArray;
    if (isList && std::holds_alternative<DraftNull>(value) && writesNullAsEmpty(*row.field, m_state->versionOf(row))) {
        const DraftValue written = std::make_unique<DraftArray>();
        return withMeaning(draftText(m_state->texts, *row.field, written, -1),
                           emptyMeaning(*m_state->document, row, written));
    }
    const QString shown = withMeaning(draftText(m_state->texts, *row.field, value, m_state->versionOf(row)),
                                      emptyMeaning(*m_state->document, row, value));
    return withMeaning(shown, overrideText(row));
}

QString DraftModel::copiedValue(const DraftRow& row) const {
    if (!showsSecrets() && isSecret(row)) {
        return FieldTexts::hiddenText();
    }
    if (row.invalid != nullptr && row.kind != RowKind::Section) {
        return row.invalid->text;
    }
    const QVariant value = m_state->editorOf(row) != EditorKind::ListChoice ? m_state->editValue(row) : QVariant();
    if (const BlobFormat format = m_state->blobFormatOf(row);
        format == BlobFormat::Text || format == BlobFormat::Json) {
        return QString::fromUtf8(value.toByteArray());
    }
    if (value.typeId() == QMetaType::QByteArray) {
        return copiedHex(viewOf(value.toByteArray()));
    }
    return value.isValid() ? value.toString() : withoutGrouping(valueText(row).section(QChar(kMeaningSeparator), 0, 0));
}

QString DraftModel::State::typeText(const DraftRow& row) const {
    if (row.kind == RowKind::Section) {
        return {};
    }
    if (row.kind == RowKind::Tags) {
        return tr("tagged fields");
    }
    if (row.kind == RowKind::UnknownTag) {
        return tr("unknown tag");
    }
    if (const NodeRef node = row.embedding != nullptr ? nodeOf(row) : NodeRef(); node.isValid()) {
        return texts.type(node);
    }
    const QString type = draftType(*row.field, row.kind == RowKind::Element, layoutOf(row));
    const QString versions =
        row.kind == RowKind::Field ? versionsText(row.field->versions, rows->message(row).validVersions) : QString();
    return versions.isEmpty() ? type : type + QStringLiteral(" · ") + versions;
}

QString DraftModel::text(const DraftRow& row, int column) const {
    switch (column) {
        case TreeColumn::Field:
            return rowName(*m_state->rows, row);
        case TreeColumn::Value:
            return valueText(row);
        case TreeColumn::Type:
            return m_state->absenceText(row).isEmpty() ? m_state->typeText(row) : m_state->absenceText(row);
        case kDraftBytesColumn:
            return {};
        default:
            return m_state->absenceText(row).isEmpty() && m_state->nodeOf(row).isValid()
                       ? spanText(m_state->nodeOf(row).span(), column)
                       : QString();
    }
}

EditorKind DraftModel::State::editorOf(const DraftRow& row) const {
    if (row.kind == RowKind::Section && row.isHeader) {
        return EditorKind::ListChoice;
    }
    if (row.kind == RowKind::UnknownTag) {
        return EditorKind::Bytes;
    }
    if (row.kind != RowKind::Field && row.kind != RowKind::Element) {
        return EditorKind::None;
    }
    if (!batchChoices(row).isEmpty()) {
        return EditorKind::ListChoice;
    }
    const bool isList = row.kind == RowKind::Field && row.field->isArray;
    if (isList && !listChoices(*row.field, versionOf(row)).isEmpty()) {
        return EditorKind::ListChoice;
    }
    return editorFor(texts, *row.field, row.kind == RowKind::Element);
}

// An empty list that says what null does in other versions counts as that.
ListChoice DraftModel::State::listChoiceOf(const DraftRow& row) const {
    DraftValue holder;
    const DraftValue& value = *shownValue(row, holder);
    const auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value);
    if (array != nullptr && !(*array)->elements.empty()) {
        return ListChoice::Elements;
    }
    const bool isNull = array == nullptr || writesNullAsEmpty(*row.field, versionOf(row));
    return isNull ? ListChoice::Null : ListChoice::Empty;
}

QVariant DraftModel::State::editValue(const DraftRow& row) const {
    if (row.kind == RowKind::Section && row.isHeader) {
        return int{document->header().headerVersion.value_or(-1)};
    }
    if (const DraftTag* tag = rows->unknownTag(row)) {
        return arrayOf(tag->bytes);
    }
    if (editorOf(row) == EditorKind::ListChoice && row.field->isArray) {
        return static_cast<int>(listChoiceOf(row));
    }
    DraftValue holder;
    if (hasEmbedded(row) && !rows->isNull(row)) {
        return arrayOf(collapsedBytes(*shownValue(row, holder)));
    }
    return row.field != nullptr ? draftEditValue(*row.field, *shownValue(row, holder)) : QVariant();
}

QVariant DraftModel::State::editorData(const DraftRow& row, int role) const {
    switch (role) {
        case EditorRole:
            return static_cast<int>(editorOf(row));
        case LeastRole:
        case GreatestRole: {
            const auto limits = row.field != nullptr ? integerLimits(row.field->type) : std::nullopt;
            return limits ? QVariant(qlonglong{role == LeastRole ? limits->least : limits->greatest}) : QVariant();
        }
        case ChoicesRole:
            if (row.kind == RowKind::Section && row.isHeader) {
                return headerVersions(texts.registry());
            }
            if (editorOf(row) == EditorKind::ListChoice) {
                return row.field->isArray ? listChoices(*row.field, versionOf(row)) : batchChoices(row);
            }
            return row.field != nullptr ? texts.choices(*row.field, versionOf(row)) : QVariantList();
        default:
            return row.field != nullptr ? QString::fromStdString(entityOf(*row.field)) : QString();
    }
}

QVariant DraftModel::draftData(const DraftRow& row, int role) const {
    switch (role) {
        case InVersionRole:
            return m_state->isInVersion(row);
        case LossRole:
            return static_cast<int>(m_state->lossOf(row));
        case TouchedRole:
            return row.kind == RowKind::UnknownTag || row.kind == RowKind::Element ||
                   m_state->overrideOf(row) != nullptr || row.invalid != nullptr ||
                   isTouched(m_state->rows->value(row)) || !m_state->topicNameOf(row).isEmpty();
        case NullableRole:
            return m_state->isNullable(row);
        case InvalidInputRole:
            return row.invalid != nullptr ? QVariant::fromValue(*row.invalid) : QVariant();
        case IsNullRole:
            return m_state->rows->isNull(row);
        case RowKindRole:
            return static_cast<int>(row.kind);
        case BlobFormatRole:
            return static_cast<int>(m_state->blobFormatOf(row));
        case EmbeddableRole: {
            QStringList names;
            for (const auto& spec : m_state->embeddable(row)) {
                names.append(QString::fromStdString(spec->name));
            }
            return names;
        }
        case HasEmbeddedRole:
            return hasEmbedded(row);
        case IsPlaceholderRole:
            return row.invalid == nullptr && m_state->asksForTopic(row) && m_state->topicNameOf(row).isEmpty() &&
                   m_state->editValue(row).toString().toStdString() == Uuid().toString();
        case StartsCollapsedRole:
            return isMoreSpec(row.structure) || isRecordHeader(row);
        default:
            return QString::fromStdString(m_state->rows->path(row));
    }
}

// Never shorter than what the cell may have no room for.
QString DraftModel::toolTip(const DraftRow& row, int column) const {
    const QString shown = text(row, column);
    if (column == TreeColumn::Field) {
        const QString meaning = rowHelp(*m_state->rows, row);
        return meaning.isEmpty() ? shown : shown + QLatin1Char('\n') + meaning;
    }
    return column == TreeColumn::Value ? (remarks(row, OwnRemarksRole).toStringList() << shown).join(QLatin1Char('\n'))
                                       : shown;
}

QVariant DraftModel::remarks(const DraftRow& row, int role) const {
    const std::string path = m_state->rows->path(row);
    const PathRemarks& all = m_state->document->remarks();
    const bool isPlace = row.kind != RowKind::Tags && row.kind != RowKind::Section;
    if (role == OwnRemarksRole) {
        QStringList own = row.invalid != nullptr ? QStringList{row.invalid->reason} : QStringList();
        for (const Diagnostic& problem : isPlace ? all.at(path) : std::vector<Diagnostic>()) {
            own.append(QString::fromStdString(problem.text()));
        }
        return own;
    }
    PathRemarks::Summary summary;
    if (path.empty() && row.kind != RowKind::Tags) {
        summary = all.ofBody();
    } else if (row.kind != RowKind::Tags) {
        summary = all.below(path);
        summary.add(isPlace ? all.summaryAt(path) : PathRemarks::Summary());
    }
    if (const auto count = static_cast<int>(m_state->rows->invalidFields(row).size()); count > 0) {
        summary.worst = static_cast<int>(Severity::Error);
        summary.problems += count;
    }
    return role == SeverityRole ? summary.worst : summary.problems;
}

QVariant DraftModel::nodeData(const DraftRow& row, int role) const {
    const NodeRef node = m_state->nodeOf(row);
    if (!node.isValid()) {
        return role == TintRole ? QVariant(-1) : QVariant();
    }
    if (role == TintRole) {
        return tintOf(node);
    }
    return static_cast<qulonglong>(role == OffsetRole ? node.span().offset : node.span().length);
}

bool DraftModel::isMinor(const DraftRow& row) const {
    if (row.kind == RowKind::Field && row.embedding == nullptr && m_state->overrideOf(row) == nullptr &&
        &m_state->valueRow(*row.parent) == &row) {
        return true;
    }
    if (row.kind == RowKind::Section || row.kind == RowKind::Element || m_state->overrideOf(row) != nullptr) {
        return false;
    }
    const bool isUnused = row.kind == RowKind::Tags
                              ? !m_state->nodeOf(row).isValid() || m_state->nodeOf(row).span().length <= 1
                              : !m_state->isInVersion(row);
    return isUnused && remarks(row, RemarkCountRole).toInt() == 0 && m_state->lossOf(row) != Loss::Refused &&
           m_state->rows->invalidFields(row).isEmpty();
}

QVariant DraftModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) {
        return {};
    }
    const DraftRow& row = isRoleOfValue(role) ? m_state->valueRow(*rowOf(index)) : *rowOf(index);
    const bool isValue = index.column() == TreeColumn::Value;
    switch (role) {
        case Qt::DisplayRole:
            return withUnknownValueRemark(*this, index, compactText(*rowOf(index), index.column()));
        case Qt::AccessibleTextRole:
            return spokenField(index);
        case StableNameRole:
            return text(row, TreeColumn::Field);
        case IsMinorRole:
            return isMinor(row);
        case Qt::ToolTipRole:
            return toolTip(row, index.column());
        case kCopyRole:
            return copiedValue(row);
        case EditTextRole:
            return m_state->editText(row);
        case HelpRole:
            return rowHelp(*m_state->rows, row);
        case Qt::EditRole:
            return isValue ? m_state->editValue(row) : QVariant();
        case Qt::CheckStateRole: {
            const bool box = isValue && m_state->editorOf(row) == EditorKind::Bool && !m_state->rows->isNull(row);
            return box ? QVariant(m_state->editValue(row).toBool() ? Qt::Checked : Qt::Unchecked) : QVariant();
        }
        case EditorRole:
        case LeastRole:
        case GreatestRole:
        case ChoicesRole:
        case EntityRole:
            return m_state->editorData(row, role);
        case InVersionRole:
        case LossRole:
        case TouchedRole:
        case NullableRole:
        case IsNullRole:
        case RowKindRole:
        case InvalidInputRole:
        case BlobFormatRole:
        case EmbeddableRole:
        case HasEmbeddedRole:
        case IsPlaceholderRole:
        case StartsCollapsedRole:
        case PathRole:
            return draftData(row, role);
        case SeverityRole:
        case RemarkCountRole:
        case OwnRemarksRole:
            return remarks(row, role);
        case TintRole:
        case OffsetRole:
        case SizeRole:
            return nodeData(row, role);
        default:
            return {};
    }
}

Qt::ItemFlags DraftModel::flags(const QModelIndex& index) const {
    Qt::ItemFlags flags = QAbstractItemModel::flags(index);
    if (!index.isValid() || index.column() != TreeColumn::Value) {
        return flags;
    }
    const EditorKind editor = m_state->editorOf(m_state->valueRow(*rowOf(index)));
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

int DraftModel::State::versionOf(const DraftRow& row) const {
    if (row.embedding == nullptr) {
        return document->layoutVersion(row.isHeader);
    }
    return isBatch(*row.embedding) ? kBatchFormat : embeddedVersion(*rows->structureOf(*row.embedding));
}

bool DraftModel::State::isInVersion(const DraftRow& row) const {
    if (row.embedding != nullptr && isBatch(*row.embedding)) {
        return isInShape(*row.field, shapeOf(row)) && isInVersion(*row.parent);
    }
    const int version = versionOf(row);
    if (row.kind == RowKind::Section) {
        const MessageLayout* layout = document->layout(row.isHeader);
        return layout != nullptr && !layout->unknownBody;
    }
    if (row.kind == RowKind::Tags || row.kind == RowKind::UnknownTag) {
        return rows->message(row).flexibleVersions.contains(version) && isInVersion(*row.parent);
    }
    const bool here = row.kind != RowKind::Field || row.field->versions.contains(version);
    // A field that stands in the tag section may be an ordinary one at versions without tags.
    const DraftRow& above = row.parent->kind == RowKind::Tags ? *row.parent->parent : *row.parent;
    return here && isInVersion(above);
}

const FieldLayout* DraftModel::State::layoutOf(const DraftRow& row) const {
    const MessageLayout* layout = document->layout(row.isHeader);
    const DraftRow* owner = row.kind == RowKind::Element ? row.parent->parent : row.parent;
    if (layout == nullptr || row.field == nullptr || owner == nullptr) {
        return nullptr;
    }
    for (const auto& structure : layout->structs) {
        if (structure->spec != owner->structure) {
            continue;
        }
        for (const auto* fields : {&structure->fields, &structure->tagged}) {
            const auto found = std::ranges::find(*fields, row.field, &FieldLayout::spec);
            if (found != fields->end()) {
                return &*found;
            }
        }
    }
    return nullptr;
}

QString DraftModel::State::absenceText(const DraftRow& row) const {
    if (const MessageLayout* layout = document->layout(row.isHeader); layout != nullptr && layout->unknownBody) {
        return tr("unknown");
    }
    if (!isInVersion(row) && row.embedding != nullptr && isBatch(*row.embedding)) {
        return tr("not in this format");
    }
    if (!isInVersion(row)) {
        return row.kind == RowKind::Section ? tr("unknown version") : tr("not in v%1").arg(versionOf(row));
    }
    return {};
}

Loss DraftModel::State::lossOf(const DraftRow& row) const {
    if (isInVersion(row)) {
        return Loss::None;
    }
    if (row.kind == RowKind::UnknownTag) {
        return Loss::Refused;
    }
    const DraftValue* stored = row.kind == RowKind::Field ? rows->value(row) : nullptr;
    if (!isTouched(stored) || isDefault(*row.field, *stored)) {
        return Loss::None;
    }
    return row.field->ignorable ? Loss::Dropped : Loss::Refused;
}

// A record's header stands for its value. On the way to records, a compact form saves two rows: a topic or partition
// stands for its name or number.
DraftRow& DraftModel::State::valueRow(DraftRow& row) const {
    if (isRecordHeader(row)) {
        return *rows->childrenOf(row).back();
    }
    if (!folding.isCompact || row.field == nullptr || row.field->structure == nullptr || row.embedding != nullptr ||
        !leadsToRecords(*row.field->structure)) {
        return row;
    }
    DraftRow* element = row.kind == RowKind::Element ? &row : folding.foldedChild(*rows, row);
    if (element == nullptr) {
        return row;
    }
    for (const auto& child : rows->childrenOf(*element)) {
        if (child->kind == RowKind::Field && isInVersion(*child)) {
            return child->structure == nullptr && !brokerscope::isArray(*child) ? *child : row;
        }
    }
    return row;
}

bool DraftModel::State::isNullable(const DraftRow& row) const {
    return row.kind == RowKind::Field && row.field->nullableVersions.contains(versionOf(row));
}

}  // namespace brokerscope

#include "ui/models/draft/draft_roles.h"

#include "core/schema/definitions/default_value.h"
#include "core/value/draft/draft_defaults.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/field_tint.h"
#include "ui/models/draft/draft_cells.h"
#include "ui/models/draft/draft_text.h"

#include <algorithm>

namespace brokerscope {
namespace {

QVariantList headerVersions(const MessageSide& side) {
    QVariantList choices{QVariant::fromValue(Choice{-1, QObject::tr("automatic")})};
    for (int version = 0; const auto layout = side.header(version); ++version) {
        choices.append(QVariant::fromValue(Choice{
            version, ((*layout)->spec->isPreview ? QObject::tr("v%1, preview") : QObject::tr("v%1")).arg(version)}));
    }
    return choices;
}

QString rowHelp(const DraftRows& rows, const DraftRow& row) {
    return row.field != nullptr ? FieldTexts::help(rows.message(row), *row.field) : QString();
}

// Where a row edits the value of one of its children, that child has the data of that value.
const DraftRow& rowOfRole(const DraftContent& draft, DraftRow& row, int role) {
    constexpr auto kValueRoles =
        std::to_array<int>({Qt::EditRole, kCopyRole, EditTextRole, EditorRole, EntityRole, InvalidInputRole,
                            BlobFormatRole, LeastRole, GreatestRole, ChoicesRole, IsPlaceholderRole, OwnRemarksRole});
    if (role == IsNullRole || role == NullableRole) {
        return draft.nullRow(row);
    }
    return std::ranges::contains(kValueRoles, role) ? draft.valueRow(row) : row;
}

bool leadsToRecords(const StructSpec& structure) {
    return std::ranges::any_of(structure.fields, [](const FieldSpec& field) {
        return field.structure != nullptr ? leadsToRecords(*field.structure) : field.type == FieldType::Records;
    });
}

Loss lossOfRow(const DraftContent& draft, const DraftRow& row) {
    if (draft.isInVersion(row)) {
        return Loss::None;
    }
    if (row.kind == RowKind::UnknownTag) {
        return Loss::Refused;
    }
    const DraftValue* stored = row.kind == RowKind::Field ? draft.rows->value(row) : nullptr;
    if (!isTouched(stored) || isDefault(*row.field, *stored)) {
        return Loss::None;
    }
    return row.field->ignorable ? Loss::Dropped : Loss::Refused;
}

QVariant editorData(const DraftContent& draft, const DraftRow& row, int role) {
    switch (role) {
        case EditorRole:
            return static_cast<int>(DraftRowValues(draft).editorOf(row));
        case LeastRole:
        case GreatestRole: {
            const auto limits = row.field != nullptr ? integerLimits(row.field->type) : std::nullopt;
            return limits ? QVariant(qlonglong{role == LeastRole ? limits->least : limits->greatest}) : QVariant();
        }
        case ChoicesRole:
            if (row.kind == RowKind::Section && row.isHeader) {
                return headerVersions(draft.document->side());
            }
            if (DraftRowValues(draft).editorOf(row) == EditorKind::ListChoice) {
                return row.field->isArray ? listChoices(*row.field, draft.versionOf(row)) : batchChoices(row);
            }
            return row.field != nullptr ? draft.texts.choices(*row.field, draft.versionOf(row)) : QVariantList();
        default:
            return row.field != nullptr ? QString::fromStdString(entityOf(*row.field)) : QString();
    }
}

QVariant rowStateData(const DraftContent& draft, const DraftRow& row, int role) {
    switch (role) {
        case InVersionRole:
            return draft.isInVersion(row);
        case LossRole:
            return static_cast<int>(lossOfRow(draft, row));
        case TouchedRole:
            return row.kind == RowKind::UnknownTag || row.kind == RowKind::Element ||
                   draft.overrideOf(row) != nullptr || row.invalid != nullptr || isTouched(draft.rows->value(row)) ||
                   !DraftRowValues(draft).topicNameOf(row).isEmpty();
        case NullableRole:
            return row.kind == RowKind::Field && row.field->nullableVersions.contains(draft.versionOf(row));
        case InvalidInputRole:
            return row.invalid != nullptr ? QVariant::fromValue(*row.invalid) : QVariant();
        case IsNullRole:
            return draft.rows->isNull(row);
        case RowKindRole:
            return static_cast<int>(row.kind);
        case BlobFormatRole:
            return static_cast<int>(DraftRowValues(draft).blobFormatOf(row));
        case EmbeddableRole: {
            QStringList names;
            for (const auto& spec : draft.embeddable(row)) {
                names.append(QString::fromStdString(spec->name));
            }
            return names;
        }
        case HasEmbeddedRole:
            return hasEmbedded(row);
        case IsPlaceholderRole:
            return row.invalid == nullptr && draft.asksForTopic(row) &&
                   DraftRowValues(draft).topicNameOf(row).isEmpty() &&
                   DraftRowValues(draft).editValue(row).toString().toStdString() == Uuid().toString();
        case StartsCollapsedRole:
            return isMoreSpec(row.structure) || isRecordHeader(row);
        case PathRole:
            return QString::fromStdString(draft.rows->path(row));
        default:
            return {};
    }
}

QVariant remarksData(const DraftContent& draft, const DraftRow& row, int role) {
    const std::string path = draft.rows->path(row);
    const PathRemarks& all = draft.document->remarks();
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
    if (const auto count = static_cast<int>(draft.rows->invalidFields(row).size()); count > 0) {
        summary.worst = static_cast<int>(Severity::Error);
        summary.problems += count;
    }
    return role == SeverityRole ? summary.worst : summary.problems;
}

// Never shorter than what the cell may have no room for.
QString rowToolTip(const DraftContent& draft, const DraftRow& row, int column) {
    const QString shown = DraftCells(draft).text(row, column);
    if (column == TreeColumn::Field) {
        const QString meaning = rowHelp(*draft.rows, row);
        return meaning.isEmpty() ? shown : shown + QLatin1Char('\n') + meaning;
    }
    return column == TreeColumn::Value
               ? (remarksData(draft, row, OwnRemarksRole).toStringList() << shown).join(QLatin1Char('\n'))
               : shown;
}

QVariant nodeData(const DraftContent& draft, const DraftRow& row, int role) {
    const NodeRef node = DraftNodes(draft).nodeOf(row);
    if (!node.isValid()) {
        return role == TintRole ? QVariant(-1) : QVariant();
    }
    if (role == TintRole) {
        return tintOf(node);
    }
    return static_cast<qulonglong>(role == OffsetRole ? node.span().offset : node.span().length);
}

bool isMinorRow(const DraftContent& draft, const DraftRow& row) {
    // Records need the room, so the topic and the partition above them have only the rows of their elements.
    if (row.kind == RowKind::Field && row.embedding == nullptr && draft.overrideOf(row) == nullptr &&
        &draft.valueRow(*row.parent) == &row && leadsToRecords(*row.parent->structure)) {
        return true;
    }
    if (row.kind == RowKind::Section || row.kind == RowKind::Element || draft.overrideOf(row) != nullptr) {
        return false;
    }
    const bool isUnused = row.kind == RowKind::Tags ? !DraftNodes(draft).nodeOf(row).isValid() ||
                                                          DraftNodes(draft).nodeOf(row).span().length <= 1
                                                    : !draft.isInVersion(row);
    return isUnused && remarksData(draft, row, RemarkCountRole).toInt() == 0 &&
           lossOfRow(draft, row) != Loss::Refused && draft.rows->invalidFields(row).isEmpty();
}

}  // namespace

QVariant draftRoleData(const DraftContent& draft, DraftRow& cellRow, int column, int role) {
    const DraftRow& row = rowOfRole(draft, cellRow, role);
    const bool isValue = column == TreeColumn::Value;
    switch (role) {
        case StableNameRole:
            return DraftCells(draft).text(row, TreeColumn::Field);
        case IsMinorRole:
            return isMinorRow(draft, row);
        case Qt::ToolTipRole:
            return rowToolTip(draft, row, column);
        case kCopyRole:
            return DraftCells(draft).copiedValue(row);
        case EditTextRole:
            return DraftRowValues(draft).editText(row);
        case HelpRole:
            return rowHelp(*draft.rows, row);
        case Qt::EditRole:
            return isValue ? DraftRowValues(draft).editValue(row) : QVariant();
        case Qt::CheckStateRole: {
            const bool box =
                isValue && DraftRowValues(draft).editorOf(row) == EditorKind::Bool && !draft.rows->isNull(row);
            return box ? QVariant(DraftRowValues(draft).editValue(row).toBool() ? Qt::Checked : Qt::Unchecked)
                       : QVariant();
        }
        case EditorRole:
        case LeastRole:
        case GreatestRole:
        case ChoicesRole:
        case EntityRole:
            return editorData(draft, row, role);
        case SeverityRole:
        case RemarkCountRole:
        case OwnRemarksRole:
            return remarksData(draft, row, role);
        case TintRole:
        case OffsetRole:
        case SizeRole:
            return nodeData(draft, row, role);
        default:
            return rowStateData(draft, row, role);
    }
}

}  // namespace brokerscope

#include "ui/pages/reference/layout_tree_model.h"

#include "ui/models/base/field_texts.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_text.h"

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

constexpr QStringView kArraySuffix = u"[]";

// "compact array of int32"; structures by their name.
QString wireTypeText(const FieldLayout& field) {
    const QString type = typeText(field.wireTypeName());
    if (field.type == FieldType::Struct) {
        const QString structure = QString::fromStdString(field.spec->structure->name);
        return field.isArray    ? LayoutTreeModel::tr("%1 of %2").arg(type, structure)
               : field.nullable ? LayoutTreeModel::tr("nullable %1").arg(structure)
                                : structure;
    }
    return field.isArray ? LayoutTreeModel::tr("%1 of %2").arg(type, typeText(field.elementWireTypeName())) : type;
}

QString traitsText(const FieldLayout& field) {
    const FieldSpec& spec = *field.spec;
    QStringList traits;
    for (const auto& [has, trait] :
         {std::pair{field.tag >= 0, LayoutTreeModel::tr("tag %1").arg(field.tag)},
          {!spec.nullableVersions.isEmpty(),
           LayoutTreeModel::tr("nullable %1").arg(QString::fromStdString(spec.nullableVersions.toString()))},
          {!spec.defaultText.empty(), LayoutTreeModel::tr("default %1").arg(QString::fromStdString(spec.defaultText))},
          {spec.ignorable, LayoutTreeModel::tr("ignorable")},
          {spec.mapKey, LayoutTreeModel::tr("map key")},
          {!entityOf(spec).empty(), QString::fromStdString(entityOf(spec))}}) {
        if (has) {
            traits.append(trait);
        }
    }
    return traits.join(QStringLiteral(", "));
}

QString rangeText(const VersionRange& range) {
    return range.isEmpty() ? QString() : QString::fromStdString(range.toString());
}

// In wire order.
std::vector<const FieldLayout*> fieldsOnWire(const StructLayout* layout) {
    std::vector<const FieldLayout*> all;
    if (layout == nullptr) {
        return all;
    }
    for (const auto* fields : {&layout->fields, &layout->tagged}) {
        for (const FieldLayout& field : *fields) {
            all.push_back(&field);
        }
    }
    return all;
}

QString layoutChangeText(const LayoutChange& change) {
    const QString what = QString::fromStdString(change.change);
    if (change.change == "nullable" || change.change == "flexible") {
        return (change.to == "true" ? LayoutTreeModel::tr("now %1") : LayoutTreeModel::tr("no longer %1")).arg(what);
    }
    const auto side = [&change](const std::string& text) {
        if (text.empty()) {
            return LayoutTreeModel::tr("none");
        }
        return change.change == "type" ? typeText(text) : QString::fromStdString(text);
    };
    return QStringLiteral("%1: %2 → %3").arg(what, side(change.from), side(change.to));
}

QStringList layoutChangeTexts(const std::vector<LayoutChange>& changes, const std::string& path) {
    QStringList texts;
    for (const LayoutChange& change : changes) {
        if (change.path == path) {
            texts.append(layoutChangeText(change));
        }
    }
    return texts;
}

// "now flexible, 2 added, 1 removed"
QString layoutChangeSummary(const std::vector<LayoutChange>& changes) {
    std::set<std::string> changed;
    for (const LayoutChange& change : changes) {
        if (!change.path.empty() && change.change != "added" && change.change != "removed") {
            changed.insert(change.path);
        }
    }
    QStringList texts = layoutChangeTexts(changes, {});
    for (const auto& [count, text] :
         {std::pair{std::ranges::count(changes, "added", &LayoutChange::change), LayoutTreeModel::tr("%1 added")},
          {std::ranges::count(changes, "removed", &LayoutChange::change), LayoutTreeModel::tr("%1 removed")},
          {std::ssize(changed), LayoutTreeModel::tr("%1 changed")}}) {
        if (count > 0) {
            texts.append(text.arg(count));
        }
    }
    return texts.isEmpty() ? LayoutTreeModel::tr("same layout") : texts.join(QStringLiteral(", "));
}

// So that colour is not the only sign.
QString layoutChangeSign(LayoutTreeModel::Change change) {
    switch (change) {
        case LayoutTreeModel::Change::Added:
            return QStringLiteral("+ ");
        case LayoutTreeModel::Change::Removed:
            return QStringLiteral("− ");
        case LayoutTreeModel::Change::Changed:
            return QStringLiteral("~ ");
        case LayoutTreeModel::Change::None:
            break;
    }
    return {};
}

}  // namespace

void LayoutTreeModel::setSections(std::vector<LayoutSection> sections) {
    beginResetModel();
    m_sections = std::move(sections);
    m_rows.clear();
    m_top.clear();
    for (std::size_t section = 0; section < m_sections.size(); ++section) {
        const std::size_t top = addRow(kNone, section, nullptr);
        const MessageLayout& layout = *m_sections[section].layout;
        const MessageLayout* earlier = m_sections[section].earlier.get();
        if (earlier == nullptr || earlier->unknownBody || layout.unknownBody) {
            m_rows[top].changeText = earlier != nullptr ? tr("layout unknown") : QString();
            addFields(top, *layout.root, nullptr, {});
            continue;
        }
        const std::vector<LayoutChange> changes = layoutDiff(*earlier, layout);
        m_rows[top].changeText = layoutChangeSummary(changes);
        addFields(top, *layout.root, &*earlier->root, changes);
    }
    endResetModel();
}

std::size_t LayoutTreeModel::addRow(std::size_t parent, std::size_t section, const FieldLayout* field) {
    const std::size_t position = m_rows.size();
    std::vector<std::size_t>& siblings = parent == kNone ? m_top : m_rows[parent].children;
    const int place = static_cast<int>(siblings.size());
    siblings.push_back(position);
    m_rows.push_back({parent, place, section, field, {}});
    return position;
}

void LayoutTreeModel::addWhole(std::size_t parent, const FieldLayout& field, Change change) {
    const std::size_t position = addRow(parent, m_rows[parent].section, &field);
    m_rows[position].change = change;
    if (change != Change::None) {
        m_rows[position].changeText = change == Change::Added ? tr("added") : tr("removed");
    }
    for (const FieldLayout* inner : fieldsOnWire(field.structure ? &*field.structure : nullptr)) {
        addWhole(position, *inner, change);
    }
}

void LayoutTreeModel::addFields(std::size_t parent, const StructLayout& layout, const StructLayout* earlier,
                                const std::vector<LayoutChange>& changes) {
    const auto nameOf = [](const FieldLayout* field) -> const std::string& { return field->spec->jsonName; };
    const std::vector<const FieldLayout*> fields = fieldsOnWire(&layout);
    const std::vector<const FieldLayout*> before = fieldsOnWire(earlier);
    const auto isRemoved = [&](const FieldLayout* field) {
        return std::ranges::find(fields, nameOf(field), nameOf) == fields.end();
    };
    // Removed fields follow the one that they followed.
    const auto addRemovedFrom = [&](auto first) {
        for (; first != before.end() && isRemoved(*first); ++first) {
            addWhole(parent, **first, Change::Removed);
        }
    };
    addRemovedFrom(before.begin());
    for (const FieldLayout* field : fields) {
        const auto same = std::ranges::find(before, nameOf(field), nameOf);
        if (same == before.end()) {
            addWhole(parent, *field, earlier != nullptr ? Change::Added : Change::None);
            continue;
        }
        const std::size_t position = addRow(parent, m_rows[parent].section, field);
        const QString ownPath = path(m_rows[position]).chopped(field->isArray ? std::ssize(kArraySuffix) : 0);
        m_rows[position].changeText = layoutChangeTexts(changes, ownPath.toStdString()).join(QStringLiteral(", "));
        m_rows[position].change = m_rows[position].changeText.isEmpty() ? Change::None : Change::Changed;
        if (field->structure != nullptr) {
            addFields(position, *field->structure, (*same)->structure ? &*(*same)->structure : nullptr, changes);
        }
        addRemovedFrom(same + 1);
    }
}

LayoutTreeModel::Change LayoutTreeModel::change(const QModelIndex& index) const {
    const Row* found = row(index);
    return found == nullptr ? Change::None : found->change;
}

const LayoutTreeModel::Row* LayoutTreeModel::row(const QModelIndex& index) const {
    return index.isValid() ? &m_rows[index.internalId()] : nullptr;
}

const FieldLayout* LayoutTreeModel::field(const QModelIndex& index) const {
    const Row* found = row(index);
    return found == nullptr ? nullptr : found->field;
}

QModelIndex LayoutTreeModel::index(int rowNumber, int column, const QModelIndex& parent) const {
    if (!hasIndex(rowNumber, column, parent)) {
        return {};
    }
    const Row* above = row(parent);
    const auto& children = above == nullptr ? m_top : above->children;
    return createIndex(rowNumber, column, quintptr{children[static_cast<std::size_t>(rowNumber)]});
}

QModelIndex LayoutTreeModel::parent(const QModelIndex& child) const {
    const Row* found = row(child);
    if (found == nullptr || found->parent == kNone) {
        return {};
    }
    return createIndex(m_rows[found->parent].place, 0, quintptr{found->parent});
}

int LayoutTreeModel::rowCount(const QModelIndex& parent) const {
    if (!parent.isValid()) {
        return static_cast<int>(m_top.size());
    }
    return parent.column() == 0 ? static_cast<int>(row(parent)->children.size()) : 0;
}

int LayoutTreeModel::columnCount(const QModelIndex& /*parent*/) const {
    return m_mode == Mode::Changes ? ChangeColumn + 1 : HelpColumn + 1;
}

QString LayoutTreeModel::sectionText(const LayoutSection& section, int column) const {
    switch (column) {
        case FieldColumn:
            return section.title;
        case TypeColumn:
            return section.facts;
        case HelpColumn:
            return section.layout->unknownBody ? tr("The body layout of this version is unknown.") : QString();
        default:
            return {};
    }
}

QString LayoutTreeModel::fieldText(const Row& row, int column) const {
    const FieldSpec& spec = *row.field->spec;
    switch (column) {
        case FieldColumn:
            return layoutChangeSign(row.change) + QString::fromStdString(spec.name);
        case TypeColumn:
            if (m_mode == Mode::Changes && row.field->isArray && row.field->type == FieldType::Struct) {
                return typeText(row.field->wireTypeName());  // the name of the structure would take a second line
            }
            return wireTypeText(*row.field);
        case VersionsColumn:
            return rangeText(spec.versions);
        case TraitsColumn:
            // Among changes, those of the other fields would only take rows.
            return m_mode == Mode::Changes && row.change == Change::None ? QString() : traitsText(*row.field);
        case HelpColumn:
            return FieldTexts::help(*m_sections[row.section].layout->spec, spec);
        default:
            return {};
    }
}

QString LayoutTreeModel::path(const Row& row) const {
    if (row.field == nullptr) {
        return {};
    }
    const QString above = row.parent == kNone ? QString() : path(m_rows[row.parent]);
    const QString own =
        QString::fromStdString(row.field->spec->jsonName) + (row.field->isArray ? kArraySuffix.toString() : QString());
    return above.isEmpty() ? own : above + QLatin1Char('.') + own;
}

QVariant LayoutTreeModel::data(const QModelIndex& index, int role) const {
    const Row* found = row(index);
    if (found == nullptr) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            if (index.column() == ChangeColumn) {
                return found->changeText;
            }
            return found->field == nullptr ? sectionText(m_sections[found->section], index.column())
                                           : fieldText(*found, index.column());
        case Qt::ToolTipRole:
        case HelpRole:
            return found->field == nullptr ? QString() : fieldText(*found, HelpColumn);
        case PathRole:
            return path(*found);
        case RowKindRole:
            return static_cast<int>(found->field == nullptr ? RowKind::Section : RowKind::Field);
        default:
            return {};
    }
}

QVariant LayoutTreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole || section >= columnCount()) {
        return {};
    }
    const QStringList titles{tr("Field"),      tr("Type"),        tr("Versions"),
                             tr("Attributes"), tr("Description"), tr("Change")};
    return titles[section];
}

}  // namespace brokerscope

#include "ui/forms/draft_commands.h"

#include "ui/forms/bytes_editor.h"
#include "ui/forms/draft_tree.h"
#include "ui/forms/field_editors.h"
#include "ui/forms/whole_number_box.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/widgets/tables/row_keys.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>
#include <variant>

namespace brokerscope {
namespace {

constexpr int kMostAtOnce = 100000;
constexpr int kMaxSearchedSiblings = 60;

// The array of partitions that a row is, is in, or stands beside; invalid: there is none.
QModelIndex partitionsAround(const DraftModel& model, const QModelIndex& row) {
    for (QModelIndex at = row; at.isValid(); at = at.parent()) {
        if (topicOfPartitions(model, at).isValid()) {
            return at;
        }
    }
    for (int i = 0; i < std::min(model.rowCount(row.parent()), kMaxSearchedSiblings); ++i) {
        if (topicOfPartitions(model, row.siblingAtRow(i)).isValid()) {
            return row.siblingAtRow(i);
        }
    }
    return {};
}

bool isBlobCell(const DraftModel& /*model*/, const QModelIndex& row) {
    return blobFormatOfCell(row) != BlobFormat::None;
}

// Where the row of a list edits a name, a single line replaces that name.
bool takesPastedLines(const DraftModel& model, const QModelIndex& row) {
    return model.takesElements(row) && !model.holdsRecords(row) &&
           (model.valueIndex(row) == row || QGuiApplication::clipboard()->text().trimmed().contains(u'\n'));
}

// The tag section of the structure that a row is, or is a field of; invalid: the version has none there.
QModelIndex tagsAround(const DraftModel& model, const QModelIndex& row) {
    for (const QModelIndex& structure : {row, row.parent()}) {
        const QModelIndex last = model.index(model.rowCount(structure) - 1, 0, structure);
        if (model.canHoldTags(last) && last.data(InVersionRole).toBool()) {
            return last;
        }
    }
    return {};
}

// The array or tag section that Add extends: the row itself, or the nearest around it.
QModelIndex listAround(const DraftModel& model, QModelIndex row) {
    while (row.isValid() && !model.takesElements(row) && !model.canHoldTags(row)) {
        row = row.parent();
    }
    return row;
}

}  // namespace

// What can be done to a row: by key and by menu, from one table.
struct DraftCommands::Command {
    std::variant<RowCommand, QKeySequence> key;  // the latter are the same in every program
    QString name;
    bool (*applies)(const DraftModel& model, const QModelIndex& row);
    void (*run)(DraftCommands& commands, const QModelIndex& row);
    bool isOfRow = true;  // false: of the whole form, whichever row is current

    QKeySequence keysIn(const DraftTree& tree) const {
        const auto* command = std::get_if<RowCommand>(&key);
        return command != nullptr ? RowKeys::of(*command, tree) : std::get<QKeySequence>(key);
    }
};

const QList<DraftCommands::Command>& DraftCommands::commands() {
    using Model = const DraftModel&;
    using Row = const QModelIndex&;
    static const QList<Command> kCommands{
        {RowCommand::Add, tr("Add"), [](Model m, Row r) { return listAround(m, r).isValid(); },
         [](DraftCommands& c, Row r) { c.add(listAround(c.m_model, r)); }},
        {RowCommand::AllPartitions, tr("All partitions"),
         [](Model m, Row r) { return partitionsAround(m, r).isValid(); },
         [](DraftCommands& c, Row r) { c.addAllPartitions(partitionsAround(c.m_model, r)); }},
        {RowCommand::ApplyToAll, tr("Apply to all elements"), canApplyToNeighbours,
         [](DraftCommands& c, Row r) { c.applyToAll(r); }},
        {RowCommand::AddMany, tr("Add multiple…"), [](Model m, Row r) { return m.isArray(r); },
         [](DraftCommands& c, Row r) { c.addMany(r); }},
        {RowCommand::PasteLines, tr("Paste lines as elements"), takesPastedLines,
         [](DraftCommands& c, Row r) { c.m_model.editor().addLines(r, QGuiApplication::clipboard()->text()); }},
        {RowCommand::Duplicate, tr("Duplicate"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftCommands& c, Row r) { c.m_tree.openNew(c.m_model.editor().duplicate(r)); }},
        {RowCommand::MoveUp, tr("Move up"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftCommands& c, Row r) { c.m_model.editor().move(r, -1); }},
        {RowCommand::MoveDown, tr("Move down"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftCommands& c, Row r) { c.m_model.editor().move(r, 1); }},
        {RowCommand::Remove, tr("Remove"),
         [](Model m, Row r) {
             return m.isElement(r) || r.data(RowKindRole).toInt() == static_cast<int>(RowKind::UnknownTag);
         },
         [](DraftCommands& c, Row r) { c.m_model.editor().removeElement(r); }},
        {RowCommand::SwitchNull, tr("Toggle null"),
         [](Model /*m*/, Row r) { return r.data(NullableRole).toBool() || r.data(IsNullRole).toBool(); },
         [](DraftCommands& c, Row r) { c.setNullOf(r); }},
        {RowCommand::ResetToDefault, tr("Reset to default"),
         [](Model /*m*/, Row r) {
             return r.data(TouchedRole).toBool() && r.data(RowKindRole).toInt() == static_cast<int>(RowKind::Field);
         },
         [](DraftCommands& c, Row r) { c.m_model.editor().resetToDefault(r); }},
        {QKeySequence(Qt::SHIFT | Qt::Key_F2), tr("Edit as JSON or with a schema…"), isBlobCell,
         [](DraftCommands& c, Row r) { Q_EMIT c.m_tree.blobEditorRequested(r.siblingAtColumn(TreeColumn::Value)); }},
        {QKeySequence(), tr("Load from a file…"), isBlobCell, [](DraftCommands& c, Row r) { c.loadFile(r); }},
        {QKeySequence(Qt::Key_F2), tr("Edit as bytes"),
         [](Model /*m*/, Row r) { return r.data(HasEmbeddedRole).toBool(); },
         [](DraftCommands& c, Row r) { c.m_tree.editCell(r); }},
        {QKeySequence(Qt::SHIFT | Qt::Key_F2), tr("Replace with a structure…"),
         [](Model /*m*/, Row r) { return !r.data(EmbeddableRole).toStringList().isEmpty(); },
         [](DraftCommands& c, Row r) { c.askForStructure(r); }},
        {QKeySequence(), tr("Add tagged field…"), [](Model m, Row r) { return tagsAround(m, r).isValid(); },
         [](DraftCommands& c, Row r) { c.addTag(tagsAround(c.m_model, r)); }},
        {RowCommand::WriteLength, tr("Override length or count…"), [](Model m, Row r) { return m.hasLength(r); },
         [](DraftCommands& c, Row r) { c.askForLength(r); }},
        {QKeySequence(QKeySequence::Undo), tr("Undo"), [](Model m, Row /*r*/) { return m.canUndo(); },
         [](DraftCommands& c, Row /*r*/) { c.m_model.undo(); }, false},
        {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), tr("Redo"), [](Model m, Row /*r*/) { return m.canRedo(); },
         [](DraftCommands& c, Row /*r*/) { c.m_model.redo(); }, false}};
    return kCommands;
}

void DraftCommands::setNullOf(const QModelIndex& index) {
    m_model.editor().setNull(index, !index.data(IsNullRole).toBool());
}

void DraftCommands::add(const QModelIndex& index) {
    m_model.canHoldTags(index) ? addTag(index) : m_tree.openNew(m_model.editor().addElement(index));
}

void DraftCommands::addMany(const QModelIndex& index) {
    if (const auto count =
            askForInteger(&m_tree, tr("Add multiple elements"), tr("Number of elements:"), 10, 1, kMostAtOnce)) {
        m_model.editor().addElements(index, *count);
    }
}

void DraftCommands::addAllPartitions(const QModelIndex& array) {
    const ServedPartitions served = m_tree.delegate().servedPartitions(array);
    if (served.partitions.empty()) {
        Q_EMIT m_model.editRefused(array, tr("No partitions of this topic are known on the target."));
        return;
    }
    m_tree.goTo(array);
    if (setPartitions(m_model, array, served.partitions)) {
        m_tree.expand(array);
        m_tree.expand(m_model.index(0, 0, array));
    }
}

void DraftCommands::applyToAll(const QModelIndex& field) {
    const QString path = field.data(PathRole).toString();
    m_tree.goTo(field.parent().parent());
    applyToNeighbours(m_model, field);
    m_tree.goTo(m_model.indexOfPath(path));
}

void DraftCommands::addTag(const QModelIndex& tags) {
    if (const auto tag = askForInteger(&m_tree, tr("Add tagged field"), tr("Tag number:"), 99, 0, 2147483647)) {
        m_tree.openNew(m_model.editor().addTag(tags, static_cast<std::uint32_t>(*tag), {}));
    }
}

void DraftCommands::askForLength(const QModelIndex& field) {
    const QPersistentModelIndex kept(field);
    const NodeRef node = m_model.node(field);
    int right = node.isValid() ? -1 : 0;
    if (node.isValid() && !node.isNull()) {
        const bool isLength = node.kind() != NodeKind::Array && node.kind() != NodeKind::Scalar;
        right = static_cast<int>(isLength ? std::ssize(node.content()) : node.node().integer);
    }
    if (const auto length = askForInteger(&m_tree, tr("Override length or count"), tr("Prefix value (-1 for null):"),
                                          right, INT32_MIN, INT32_MAX)) {
        m_model.editor().setWrittenLength(kept, *length);
    }
}

void DraftCommands::askForStructure(const QModelIndex& field) {
    auto* menu = new QMenu(&m_tree);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString& name : field.data(EmbeddableRole).toStringList()) {
        menu->addAction(name, &m_tree, [this, row = QPersistentModelIndex(field), name] {
            if (m_model.setData(row, name, EmbeddableRole)) {
                m_tree.openNew(row);
            }
        });
    }
    menu->popup(
        m_tree.viewport()->mapToGlobal(m_tree.visualRect(field.siblingAtColumn(TreeColumn::Value)).bottomLeft()));
}

void DraftCommands::askForFormat(const QModelIndex& row) {
    auto* menu = new QMenu(&m_tree);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const QPersistentModelIndex cell(row.siblingAtColumn(TreeColumn::Value));
    using enum BytesEditor::Form;
    for (const auto& [form, name] : {std::pair{Text, tr("Text")}, {Hex, tr("Hex")}, {Base64, tr("Base64")}}) {
        menu->addAction(name, &m_tree, [this, cell, form = form] {
            m_tree.editCell(cell);
            if (auto* editor = qobject_cast<BytesEditor*>(m_tree.indexWidget(cell))) {
                editor->setForm(form);
            }
        });
    }
    menu->addAction(tr("JSON or a schema…"), &m_tree, [this, cell] { Q_EMIT m_tree.blobEditorRequested(cell); });
    menu->addAction(tr("File…"), &m_tree, [this, cell] { loadFile(cell); });
    menu->addSeparator();
    menu->addAction(tr("Null"), &m_tree, [this, cell] { m_model.editor().setNull(cell, true); });
    menu->popup(m_tree.viewport()->mapToGlobal(m_tree.visualRect(cell).bottomRight()) -
                QPoint(menu->sizeHint().width(), 0));
}

void DraftCommands::loadFile(const QModelIndex& row) {
    const QPersistentModelIndex cell(row.siblingAtColumn(TreeColumn::Value));
    QString failure;
    if (const auto bytes = BytesEditor::askForFile(&m_tree, failure)) {
        m_model.endTyping();
        m_model.setData(cell, *bytes);
    } else if (!failure.isEmpty()) {
        Q_EMIT m_model.editRefused(cell, failure);
    }
}

bool DraftCommands::runKey(const QKeyEvent& event, const QModelIndex& row) {
    const QKeySequence pressed(event.keyCombination());
    const auto found = std::find_if(commands().begin(), commands().end(), [&](const Command& command) {
        return pressed == command.keysIn(m_tree) && (row.isValid() || !command.isOfRow) &&
               command.applies(m_model, row);
    });
    if (found != commands().end()) {
        found->run(*this, row);
    }
    return found != commands().end();
}

// Also where the row has no use for it now: the same key must not do something else there.
bool DraftCommands::isOwnKey(const QKeyEvent& event) const {
    const QKeySequence pressed(event.keyCombination());
    return std::any_of(commands().begin(), commands().end(),
                       [&](const Command& command) { return pressed == command.keysIn(m_tree); });
}

void DraftCommands::showMenu(const QModelIndex& row, QPoint globalPosition) {
    const QPersistentModelIndex kept(row);
    QMenu menu(&m_tree);
    for (const Command& command : commands()) {
        if (!command.applies(m_model, row)) {
            continue;
        }
        QAction* action = menu.addAction(command.name, &m_tree, [this, kept, run = command.run] {
            if (kept.isValid()) {
                run(*this, kept);
            }
        });
        action->setShortcut(command.keysIn(m_tree));
    }
    menu.addSeparator();
    menu.addActions(m_tree.actions());
    menu.exec(globalPosition);
}

bool DraftCommands::runButton(DraftDelegate::Button button, const QModelIndex& row) {
    switch (button) {
        case DraftDelegate::Button::Add:
            add(row);
            break;
        case DraftDelegate::Button::AllPartitions:
            addAllPartitions(row);
            break;
        case DraftDelegate::Button::Format:
            askForFormat(row);
            break;
        case DraftDelegate::Button::Structure:
            askForStructure(row);
            break;
        case DraftDelegate::Button::Null:
            setNullOf(row);
            break;
        case DraftDelegate::Button::Default:
            m_model.editor().resetToDefault(row);
            break;
        case DraftDelegate::Button::Remove:
            m_model.editor().removeElement(row);
            break;
        case DraftDelegate::Button::None:
            return false;
    }
    return true;
}

}  // namespace brokerscope

#include "ui/forms/draft_tree.h"

#include "ui/forms/bytes_editor.h"
#include "ui/forms/cell_keys.h"
#include "ui/forms/draft_delegate.h"
#include "ui/forms/field_editors.h"
#include "ui/forms/whole_number_box.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/widgets/tables/row_keys.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QMenu>

#include <algorithm>
#include <utility>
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
struct DraftTree::Command {
    std::variant<RowCommand, QKeySequence> key;  // the latter are the same in every program
    QString name;
    bool (*applies)(const DraftModel& model, const QModelIndex& row);
    void (*run)(DraftTree& tree, const QModelIndex& row);
    bool isOfRow = true;  // false: of the whole form, whichever row is current

    QKeySequence keysIn(const DraftTree& tree) const {
        const auto* command = std::get_if<RowCommand>(&key);
        return command != nullptr ? RowKeys::of(*command, tree) : std::get<QKeySequence>(key);
    }
};

const QList<DraftTree::Command>& DraftTree::commands() {
    using Model = const DraftModel&;
    using Row = const QModelIndex&;
    static const QList<Command> kCommands{
        {RowCommand::Add, tr("Add"), [](Model m, Row r) { return listAround(m, r).isValid(); },
         [](DraftTree& t, Row r) { t.add(listAround(t.m_model, r)); }},
        {RowCommand::AllPartitions, tr("All partitions"),
         [](Model m, Row r) { return partitionsAround(m, r).isValid(); },
         [](DraftTree& t, Row r) { t.addAllPartitions(partitionsAround(t.m_model, r)); }},
        {RowCommand::ApplyToAll, tr("Apply to all elements"), canApplyToNeighbours,
         [](DraftTree& t, Row r) { t.applyToAll(r); }},
        {RowCommand::AddMany, tr("Add multiple…"), [](Model m, Row r) { return m.isArray(r); },
         [](DraftTree& t, Row r) { t.addMany(r); }},
        {RowCommand::PasteLines, tr("Paste lines as elements"),
         [](Model m, Row r) { return m.takesElements(r) && !m.holdsRecords(r); },
         [](DraftTree& t, Row r) { t.m_model.addLines(r, QGuiApplication::clipboard()->text()); }},
        {RowCommand::Duplicate, tr("Duplicate"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftTree& t, Row r) { t.openNew(t.m_model.duplicate(r)); }},
        {RowCommand::MoveUp, tr("Move up"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftTree& t, Row r) { t.m_model.move(r, -1); }},
        {RowCommand::MoveDown, tr("Move down"), [](Model m, Row r) { return m.isElement(r); },
         [](DraftTree& t, Row r) { t.m_model.move(r, 1); }},
        {RowCommand::Remove, tr("Remove"),
         [](Model m, Row r) {
             return m.isElement(r) || r.data(RowKindRole).toInt() == static_cast<int>(RowKind::UnknownTag);
         },
         [](DraftTree& t, Row r) { t.m_model.removeElement(r); }},
        {RowCommand::SwitchNull, tr("Toggle null"),
         [](Model /*m*/, Row r) { return r.data(NullableRole).toBool() || r.data(IsNullRole).toBool(); },
         [](DraftTree& t, Row r) { t.setNullOf(r); }},
        {RowCommand::ResetToDefault, tr("Reset to default"),
         [](Model /*m*/, Row r) {
             return r.data(TouchedRole).toBool() && r.data(RowKindRole).toInt() == static_cast<int>(RowKind::Field);
         },
         [](DraftTree& t, Row r) { t.m_model.resetToDefault(r); }},
        {QKeySequence(Qt::SHIFT | Qt::Key_F2), tr("Edit as JSON or with a schema…"), isBlobCell,
         [](DraftTree& t, Row r) { Q_EMIT t.blobEditorRequested(r.siblingAtColumn(TreeColumn::Value)); }},
        {QKeySequence(), tr("Load from a file…"), isBlobCell, [](DraftTree& t, Row r) { t.loadFile(r); }},
        {QKeySequence(Qt::Key_F2), tr("Edit as bytes"),
         [](Model /*m*/, Row r) { return r.data(HasEmbeddedRole).toBool(); },
         [](DraftTree& t, Row r) { t.editCell(r); }},
        {QKeySequence(Qt::SHIFT | Qt::Key_F2), tr("Replace with a structure…"),
         [](Model /*m*/, Row r) { return !r.data(EmbeddableRole).toStringList().isEmpty(); },
         [](DraftTree& t, Row r) { t.askForStructure(r); }},
        {QKeySequence(), tr("Add tagged field…"), [](Model m, Row r) { return tagsAround(m, r).isValid(); },
         [](DraftTree& t, Row r) { t.addTag(tagsAround(t.m_model, r)); }},
        {RowCommand::WriteLength, tr("Override length or count…"), [](Model m, Row r) { return m.hasLength(r); },
         [](DraftTree& t, Row r) { t.askForLength(r); }},
        {QKeySequence(QKeySequence::Undo), tr("Undo"), [](Model m, Row /*r*/) { return m.canUndo(); },
         [](DraftTree& t, Row /*r*/) { t.m_model.undo(); }, false},
        {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), tr("Redo"), [](Model m, Row /*r*/) { return m.canRedo(); },
         [](DraftTree& t, Row /*r*/) { t.m_model.redo(); }, false}};
    return kCommands;
}

void DraftTree::setNullOf(const QModelIndex& index) {
    m_model.setNull(index, !index.data(IsNullRole).toBool());
}

void DraftTree::add(const QModelIndex& index) {
    m_model.canHoldTags(index) ? addTag(index) : openNew(m_model.addElement(index));
}

void DraftTree::addMany(const QModelIndex& index) {
    if (const auto count =
            askForInteger(this, tr("Add multiple elements"), tr("Number of elements:"), 10, 1, kMostAtOnce)) {
        m_model.addElements(index, *count);
    }
}

void DraftTree::addAllPartitions(const QModelIndex& array) {
    const ServedPartitions served = m_delegate->servedPartitions(array);
    if (served.partitions.empty()) {
        Q_EMIT m_model.editRefused(array, tr("No partitions of this topic are known on the target."));
        return;
    }
    goTo(array);
    if (setPartitions(m_model, array, served.partitions)) {
        expand(array);
        expand(m_model.index(0, 0, array));
    }
}

void DraftTree::applyToAll(const QModelIndex& field) {
    const QString path = field.data(PathRole).toString();
    goTo(field.parent().parent());
    applyToNeighbours(m_model, field);
    goTo(m_model.indexOfPath(path));
}

void DraftTree::addTag(const QModelIndex& tags) {
    if (const auto tag = askForInteger(this, tr("Add tagged field"), tr("Tag number:"), 99, 0, 2147483647)) {
        openNew(m_model.addTag(tags, static_cast<std::uint32_t>(*tag), {}));
    }
}

void DraftTree::askForLength(const QModelIndex& field) {
    const QPersistentModelIndex kept(field);
    const NodeRef node = m_model.node(field);
    int right = node.isValid() ? -1 : 0;
    if (node.isValid() && !node.isNull()) {
        const bool isLength = node.kind() != NodeKind::Array && node.kind() != NodeKind::Scalar;
        right = static_cast<int>(isLength ? std::ssize(node.content()) : node.node().integer);
    }
    if (const auto length = askForInteger(this, tr("Override length or count"), tr("Prefix value (-1 for null):"),
                                          right, INT32_MIN, INT32_MAX)) {
        m_model.setWrittenLength(kept, *length);
    }
}

void DraftTree::askForStructure(const QModelIndex& field) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString& name : field.data(EmbeddableRole).toStringList()) {
        menu->addAction(name, this, [this, row = QPersistentModelIndex(field), name] {
            if (m_model.setData(row, name, EmbeddableRole)) {
                openNew(row);
            }
        });
    }
    menu->popup(viewport()->mapToGlobal(visualRect(field.siblingAtColumn(TreeColumn::Value)).bottomLeft()));
}

void DraftTree::askForFormat(const QModelIndex& row) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const QPersistentModelIndex cell(row.siblingAtColumn(TreeColumn::Value));
    using enum BytesEditor::Form;
    for (const auto& [form, name] : {std::pair{Text, tr("Text")}, {Hex, tr("Hex")}, {Base64, tr("Base64")}}) {
        menu->addAction(name, this, [this, cell, form = form] {
            editCell(cell);
            if (auto* editor = qobject_cast<BytesEditor*>(indexWidget(cell))) {
                editor->setForm(form);
            }
        });
    }
    menu->addAction(tr("JSON or a schema…"), this, [this, cell] { Q_EMIT blobEditorRequested(cell); });
    menu->addAction(tr("File…"), this, [this, cell] { loadFile(cell); });
    menu->addSeparator();
    menu->addAction(tr("Null"), this, [this, cell] { m_model.setNull(cell, true); });
    menu->popup(viewport()->mapToGlobal(visualRect(cell).bottomRight()) - QPoint(menu->sizeHint().width(), 0));
}

void DraftTree::loadFile(const QModelIndex& row) {
    const QPersistentModelIndex cell(row.siblingAtColumn(TreeColumn::Value));
    QString failure;
    if (const auto bytes = BytesEditor::askForFile(this, failure)) {
        m_model.endTyping();
        m_model.setData(cell, *bytes);
    } else if (!failure.isEmpty()) {
        Q_EMIT m_model.editRefused(cell, failure);
    }
}

const DraftTree::Command* DraftTree::commandFor(const QKeyEvent& event) const {
    const QKeySequence pressed(event.keyCombination());
    const QModelIndex row = currentIndex().siblingAtColumn(TreeColumn::Field);
    const auto found = std::find_if(commands().begin(), commands().end(), [&](const Command& command) {
        return pressed == command.keysIn(*this) && (row.isValid() || !command.isOfRow) && command.applies(m_model, row);
    });
    return found == commands().end() ? nullptr : &*found;
}

// Also where the row has no use for it now: the same key must not do something else there.
bool DraftTree::isOwnKey(const QKeyEvent& event) const {
    const QKeySequence pressed(event.keyCombination());
    return std::any_of(commands().begin(), commands().end(),
                       [&](const Command& command) { return pressed == command.keysIn(*this); });
}

// What the form can do with a key comes before what the window would.
bool DraftTree::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && isOwnKey(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    return QTreeView::event(event);
}

void DraftTree::keyPressEvent(QKeyEvent* event) {
    const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isReturn && state() == EditingState) {
        return;  // it ends the editor, which passes it on
    }
    const QModelIndex row = currentIndex().siblingAtColumn(TreeColumn::Field);
    if (const Command* command = commandFor(*event)) {
        command->run(*this, row);
        return;
    }
    if ((isReturn || event->key() == Qt::Key_F2) && event->modifiers() == Qt::NoModifier && row.isValid() &&
        edit(row.siblingAtColumn(TreeColumn::Value), EditKeyPressed, event)) {
        return;
    }
    if (handleCellKey(*this, row.siblingAtColumn(TreeColumn::Value), *event)) {
        return;
    }
    // Typing edits the value whatever column is current.
    if (row.isValid() && currentIndex().column() != TreeColumn::Value && !event->text().isEmpty() &&
        event->text()[0].isPrint()) {
        setCurrentIndex(row.siblingAtColumn(TreeColumn::Value));
    }
    QTreeView::keyPressEvent(event);
}

void DraftTree::contextMenuEvent(QContextMenuEvent* event) {
    const QModelIndex row = indexAt(event->pos()).siblingAtColumn(TreeColumn::Field);
    if (!row.isValid()) {
        return;
    }
    const QPersistentModelIndex kept(row);
    QMenu menu(this);
    for (const Command& command : commands()) {
        if (!command.applies(m_model, row)) {
            continue;
        }
        QAction* action = menu.addAction(command.name, this, [this, kept, run = command.run] {
            if (kept.isValid()) {
                run(*this, kept);
            }
        });
        action->setShortcut(command.keysIn(*this));
    }
    menu.addSeparator();
    menu.addActions(actions());
    menu.exec(event->globalPos());
}

}  // namespace brokerscope

#include "ui/forms/draft_tree.h"

#include "ui/forms/bytes_editor.h"
#include "ui/forms/cell_keys.h"
#include "ui/forms/field_editors.h"
#include "ui/forms/row_bytes.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/field_columns.h"
#include "ui/widgets/tables/minor_rows.h"

#include <QComboBox>
#include <QContextMenuEvent>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kMaxOpenedRows = 60;
constexpr int kMostMeasuredRows = 100;
constexpr int kMinRowBytes = 2;

bool startsName(const QKeyEvent& event) {
    const QString text = event.text();
    return !text.isEmpty() && (text[0].isLetterOrNumber() || text[0] == u'_') &&
           !event.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
}

}  // namespace

DraftTree::DraftTree(DraftModel& model, QWidget* parent)
    : QTreeView(parent), m_model(model), m_commands(*this, model), m_delegate(new DraftDelegate(this)) {
    setModel(&model);
    m_columns = new FieldColumns(*this);
    m_columns->setBytesColumn([] { return std::pair(rowBytesWidth(kMinRowBytes), rowBytesWidth(kMaxRowBytes)); });
    model.setCompact(true);
    m_minor = new MinorRows(*this, IsMinorRole);
    addAction(&m_minor->showAll());
    connect(&m_minor->showAll(), &QAction::toggled, &model, [&model](bool isShown) { model.setCompact(!isShown); });
    connect(&model, &DraftModel::draftChanged, m_minor, &MinorRows::update);
    m_minor->update();
    setItemDelegate(m_delegate);
    connect(m_delegate, &DraftDelegate::editorOpened, &model, &DraftModel::endTyping);
    // Queued, because undoing makes the rows anew.
    connect(m_delegate, &DraftDelegate::editorCancelled, &model, &DraftModel::undoTyping, Qt::QueuedConnection);
    setEditTriggers(DoubleClicked | SelectedClicked | EditKeyPressed | AnyKeyPressed);
    setAccessibleName(tr("Request fields"));
    connect(this, &QAbstractItemView::entered, this, [this](const QModelIndex& index) {
        setHoveredRow(index);
        Q_EMIT rowHovered(m_model.node(index));
    });
    setUpReset();
    // The current row is then the same at another place; later, when the bytes are those of the change.
    const auto tellRow = [this] {
        if (hasFocus()) {
            Q_EMIT rowSelected(m_model.node(currentIndex()));
        }
    };
    connect(&model, &QAbstractItemModel::rowsMoved, this, tellRow, Qt::QueuedConnection);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, tellRow, Qt::QueuedConnection);
}

void DraftTree::setUpReset() {
    connect(&m_model, &QAbstractItemModel::modelAboutToBeReset, this, [this] {
        m_shown = m_model.isEmpty() ? nullptr : m_model.body().spec.get();
        m_beforeReset = TreeViewState::of(*this, StableNameRole);
    });
    connect(&m_model, &QAbstractItemModel::modelReset, this, [this] {
        const bool same = !m_model.isEmpty() && m_shown != nullptr && m_shown->name == m_model.body().spec->name;
        openFirstRows();
        if (same) {
            m_beforeReset.restore(*this);
            return;
        }
        scrollToTop();
        scrollToMainField();
    });
    openFirstRows();
}

// A small window has no room for both the header and what gets typed: a produced value, or where a Fetch begins.
void DraftTree::scrollToMainField() {
    for (const char* path :
         {"topicData[0].partitionData[0].records[0].records[0].value", "topics[0].partitions[0].fetchOffset"}) {
        if (const QModelIndex field = m_model.indexOfPath(QLatin1String(path)); field.isValid() && isVisible()) {
            scrollTo(field);
        }
    }
}

// The header is right as it is, and stays closed.
void DraftTree::openFirstRows(const QModelIndex& top) {
    QModelIndexList pending{top};
    for (int opened = 0; !pending.isEmpty() && opened < kMaxOpenedRows;) {
        const QModelIndex parent = pending.takeFirst();
        expand(parent);
        opened += m_model.rowCount(parent);
        for (int row = parent.isValid() ? 0 : 1; row < std::min(m_model.rowCount(parent), kMaxOpenedRows); ++row) {
            const QModelIndex child = m_model.index(row, 0, parent);
            if (!m_model.canHoldTags(child) && child.data(InVersionRole).toBool() &&
                !child.data(StartsCollapsedRole).toBool()) {
                pending.append(child);
            }
        }
    }
}

void DraftTree::showOnly(const QString& path) {
    removeAction(&m_minor->showAll());
    const auto narrow = [this, path] {
        const QModelIndex row = m_model.indexOfPath(path);
        setRootIndex(row.parent());
        for (int other = 0; other < m_model.rowCount(row.parent()); ++other) {
            setRowHidden(other, row.parent(), other != row.row());
        }
        expand(row);
    };
    delete std::exchange(m_minor, nullptr);
    connect(&m_model, &QAbstractItemModel::modelReset, this, narrow);
    narrow();
}

void DraftTree::goTo(const QModelIndex& index) {
    if (!index.isValid()) {
        return;
    }
    if (const QModelIndex row = index.siblingAtColumn(TreeColumn::Field);
        m_model.valueIndex(row.parent()) == row && row.data(IsMinorRole).toBool()) {
        goTo(row.parent());  // which shows its value
        return;
    }
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent()) {
        expand(above);
    }
    setCurrentIndex(index.siblingAtColumn(TreeColumn::Value));
    scrollTo(index);
}

// Opens what it passes, except the header. Invalid at either end.
QModelIndex DraftTree::nextField(bool isForward) {
    for (QModelIndex row = currentIndex().siblingAtColumn(TreeColumn::Field); row.isValid();) {
        if (isForward && row != m_model.index(0, 0) && !row.data(StartsCollapsedRole).toBool()) {
            expand(row);
        }
        row = isForward ? indexBelow(row) : indexAbove(row);
        const QModelIndex value = row.siblingAtColumn(TreeColumn::Value);
        const bool isEmptyList = m_model.takesElements(row) && !m_model.hasChildren(row);
        const bool hasValue = value.flags().testAnyFlags(Qt::ItemIsEditable | Qt::ItemIsUserCheckable) &&
                              !row.data(HasEmbeddedRole).toBool();
        const QModelIndex edited = m_model.valueIndex(row);
        const bool isRepeatedBelow =
            edited != row && !edited.data(IsMinorRole).toBool() && !row.data(StartsCollapsedRole).toBool();
        if (isEmptyList || (hasValue && !isRepeatedBelow)) {
            return value;
        }
    }
    return {};
}

QModelIndex DraftTree::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) {
    return action == MoveNext || action == MovePrevious ? nextField(action == MoveNext)
                                                        : QTreeView::moveCursor(action, modifiers);
}

// The subject, else the first field. The first row is the header, which is current only if the body has no field.
void DraftTree::selectFirstField() {
    if (rootIndex().isValid()) {
        goTo(indexAt({}));
        return;
    }
    if (const QModelIndex subject = subjectOfForm(m_model); subject.isValid()) {
        goTo(subject);
    } else {
        goTo(m_model.index(0, 0));
        goTo(nextField(true));
    }
    scrollToMainField();
    scrollTo(currentIndex());
}

void DraftTree::focusInEvent(QFocusEvent* event) {
    const bool isByKey = event->reason() == Qt::ShortcutFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (event->reason() == Qt::TabFocusReason || (isByKey && !currentIndex().isValid())) {
        selectFirstField();
    }
    QTreeView::focusInEvent(event);
}

bool DraftTree::focusNextPrevChild(bool isNext) {
    const QModelIndex next = nextField(isNext);
    goTo(next);
    if (next.isValid()) {
        setFocus(Qt::OtherFocusReason);
    }
    return next.isValid() || QTreeView::focusNextPrevChild(isNext);
}

// Each keystroke moves the bytes of all elements behind it, and Qt would find the place of every one of their cells.
void DraftTree::dataChanged(const QModelIndex& first, const QModelIndex& last, const QList<int>& roles) {
    for (QModelIndex above = first.parent(); above.isValid(); above = above.parent()) {
        if (!isExpanded(above)) {
            return;
        }
    }
    if (last.row() - first.row() < kMostMeasuredRows) {
        QTreeView::dataChanged(first, last, roles);
        return;
    }
    updateEditorData();
    viewport()->update();
}

void DraftTree::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QTreeView::currentChanged(current, previous);
    Q_EMIT rowSelected(m_model.node(m_model.valueIndex(current)));
}

void DraftTree::setHoveredRow(const QModelIndex& index) {
    m_delegate->setHoveredRow(index);
    viewport()->update();
}

void DraftTree::editCell(const QModelIndex& row) {
    setCurrentIndex(row.siblingAtColumn(TreeColumn::Value));
    QTreeView::edit(currentIndex(), AllEditTriggers, nullptr);
}

bool DraftTree::edit(const QModelIndex& index, EditTrigger trigger, QEvent* event) {
    // A stray key must not replace a whole batch.
    if (index.data(HasEmbeddedRole).toBool() && !index.data(InvalidInputRole).isValid() && trigger != AllEditTriggers) {
        return false;
    }
    const bool isMultiLine = (trigger == EditKeyPressed || trigger == DoubleClicked) &&
                             index.column() == TreeColumn::Value && blobFormatOfCell(index) != BlobFormat::None &&
                             blobFormatOfCell(index) != BlobFormat::Hex && !index.data(InvalidInputRole).isValid() &&
                             index.data(Qt::EditRole).toByteArray().contains('\n');
    if (isMultiLine) {
        Q_EMIT blobEditorRequested(index);
        return true;
    }
    return QTreeView::edit(index, trigger, event);
}

// The name in a new row, else its first cell that can be edited.
void DraftTree::openNew(const QModelIndex& index) {
    if (!index.isValid()) {
        return;
    }
    if (m_model.rowCount(index.parent()) == 2) {
        expand(index.siblingAtRow(0));
    }
    openFirstRows(index);
    if (const QModelIndex name = subjectNameBelow(m_model, index); name.isValid()) {
        goTo(name);
        return;
    }
    QModelIndex cell = index;
    if (m_model.hasChildren(index) && !m_model.valueIndex(index).data(IsMinorRole).toBool()) {
        for (int row = 0; row < m_model.rowCount(index); ++row) {
            const QModelIndex child = m_model.index(row, 0, index);
            if ((child.siblingAtColumn(TreeColumn::Value).flags() & Qt::ItemIsEditable) != 0 &&
                child.data(InVersionRole).toBool()) {
                cell = child;
                break;
            }
        }
    }
    goTo(cell);
}

void DraftTree::mousePressEvent(QMouseEvent* event) {
    const QModelIndex index = indexAt(event->pos());
    const auto button = m_delegate->buttonAt(event->pos(), visualRect(index), index);
    const QModelIndex row = index.siblingAtColumn(TreeColumn::Field);
    if (button != DraftDelegate::Button::None || index.data(Qt::CheckStateRole).isValid()) {
        setCurrentIndex(row.siblingAtColumn(TreeColumn::Value));
    }
    if (!m_commands.runButton(button, row)) {
        QTreeView::mousePressEvent(event);
    }
}

// A list that opens while the button is down would close with its release.
void DraftTree::mouseReleaseEvent(QMouseEvent* event) {
    QTreeView::mouseReleaseEvent(event);
    const QModelIndex index = indexAt(event->pos());
    if (event->button() == Qt::LeftButton && index == currentIndex() && index.column() == TreeColumn::Value &&
        isChoiceCell(index) &&
        m_delegate->buttonAt(event->pos(), visualRect(index), index) == DraftDelegate::Button::None) {
        editCell(index);
        if (auto* choices = qobject_cast<QComboBox*>(indexWidget(index))) {
            choices->showPopup();
        }
    }
}

void DraftTree::mouseMoveEvent(QMouseEvent* event) {
    QTreeView::mouseMoveEvent(event);
    const QModelIndex index = indexAt(event->pos());
    const bool onButton =
        index.isValid() && m_delegate->buttonAt(event->pos(), visualRect(index), index) != DraftDelegate::Button::None;
    viewport()->setCursor(onButton ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

bool DraftTree::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        setHoveredRow({});
        Q_EMIT rowHovered({});
    }
    return QTreeView::viewportEvent(event);
}

void DraftTree::resizeEvent(QResizeEvent* event) {
    QTreeView::resizeEvent(event);
    if (currentIndex().data(InvalidInputRole).isValid()) {
        scrollTo(currentIndex());  // the message about it takes space from the tree
    }
    m_columns->fit(fontMetrics().horizontalAdvance(QStringLiteral("99999")));
}

// What the form can do with a key comes before what the window would.
bool DraftTree::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && m_commands.isOwnKey(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    return QTreeView::event(event);
}

// Typing needs a field: the subject if no row is current, and a first element in an empty list.
void DraftTree::prepareTyping() {
    if (!currentIndex().isValid()) {
        selectFirstField();
    }
    const QModelIndex row = currentIndex().siblingAtColumn(TreeColumn::Field);
    if (!isEditing() && m_model.takesElements(row) && !m_model.hasChildren(row) && !m_model.holdsRecords(row)) {
        openNew(m_model.editor().addElement(row));
    }
}

void DraftTree::keyPressEvent(QKeyEvent* event) {
    const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isReturn && state() == EditingState) {
        return;  // it ends the editor, which passes it on
    }
    if (startsName(*event)) {
        prepareTyping();
    }
    const QModelIndex row = currentIndex().siblingAtColumn(TreeColumn::Field);
    if (m_commands.runKey(*event, row)) {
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
    if (const QModelIndex row = indexAt(event->pos()).siblingAtColumn(TreeColumn::Field); row.isValid()) {
        m_commands.showMenu(row, event->globalPos());
    }
}

}  // namespace brokerscope

#include "ui/inspector/field_tree.h"

#include "ui/inspector/field_delegate.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/value_tree_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/field_columns.h"
#include "ui/widgets/tables/minor_rows.h"

#include <QContextMenuEvent>
#include <QMenu>

namespace brokerscope {
namespace {

constexpr int kRowsOpenedAtOnce = 24;  // children of a row that is opened without being asked
constexpr int kMostRowsOpened = 5000;  // at the wish for everything below a row, so that the window goes on

// The elements of a longer array are read by their summaries.
bool isElementOfList(const NodeRef& node) {
    constexpr std::size_t kMaxOpenedElements = 3;
    return node.isValid() && node.elementIndex() >= 0 && node.parent().childCount() > kMaxOpenedElements;
}

// Such as the settings of the one resource that was described: however long it is, it is what was asked for.
bool isListOfOnlyElement(const NodeRef& node) {
    return node.isValid() && node.kind() == NodeKind::Array && node.childCount() > 0 &&
           node.child(0).kind() == NodeKind::Struct && node.parent().elementIndex() == 0 &&
           node.parent().parent().childCount() == 1;
}

QString kindOfMessage(const std::shared_ptr<const ValueTree>& tree) {
    return tree == nullptr || tree->layouts.empty() ? QString()
                                                    : QString::fromStdString(tree->layouts.back()->spec->name);
}

// The row of the version or type before a structure, which is selected by its bytes. Invalid for other selections.
QModelIndex prefixRowOf(const ValueTreeModel& model, const NodeRef& node, const LinkedSelection& selection) {
    const QModelIndex owner = selection.node ? QModelIndex() : model.indexOf(node);
    for (int row = 0; owner.isValid() && row < model.rowCount(owner); ++row) {
        const QModelIndex index = model.index(row, 0, owner);
        if (model.node(index) != node) {
            break;
        }
        if (model.selectionOf(index) == selection) {
            return index;
        }
    }
    return {};
}

// Of the widest "offset+size" of a message.
int widthOfBytes(const QFontMetrics& metrics, std::uint64_t size) {
    const QString digits = QString::number(std::max<std::uint64_t>(size, 99999));
    return metrics.horizontalAdvance(digits);
}

}  // namespace

FieldTree::FieldTree(ValueTreeModel& model, SelectionLink& link, QWidget* parent)
    : QTreeView(parent), m_model(model), m_link(link), m_copying(this) {
    setModel(&model);
    m_columns = new FieldColumns(*this);
    model.setCompact(true);
    m_minorRows = new MinorRows(*this, IsMinorRole);
    QAction& showAll = m_minorRows->showAll();
    addAction(&showAll);
    connect(&showAll, &QAction::toggled, this, [this](bool isShown) {
        m_model.setCompact(!isShown);
        showRemarksWhole();
        openUntilFull();
        showSelection(m_link.selection(), nullptr);
    });
    setItemDelegate(new FieldDelegate(this));
    setAccessibleName(tr("Message fields"));
    setHorizontalScrollMode(ScrollPerPixel);
    connect(this, &QAbstractItemView::entered, this, [this](const QModelIndex& index) {
        // A hidden view emits this too, when it scrolls under the pointer.
        if (isVisible()) {
            setHoveredRow(index);
            m_link.hover(m_model.selectionOf(index), this);
        }
    });
    // A view fetches only what it lays out at once.
    connect(this, &QTreeView::expanded, this, [this](const QModelIndex& index) { m_model.fetchMore(index); });
    connect(&m_link, &SelectionLink::selectionChanged, this, &FieldTree::showSelection);
    connect(&m_link, &SelectionLink::hoverChanged, this, &FieldTree::showHover);
}

void FieldTree::showDocument(std::shared_ptr<OpenDocument> document) {
    const std::shared_ptr<const ValueTree> tree = document != nullptr ? document->message() : nullptr;
    // Between two messages there may be none: while one waits for the second.
    if (m_model.tree() != nullptr) {
        m_lastKind = kindOfMessage(m_model.tree());
        m_before = TreeViewState::of(*this, StableNameRole);
    }
    const bool isAlike = tree != nullptr && kindOfMessage(tree) == m_lastKind && !m_before.isEmpty();
    m_quiet = true;
    m_model.setDocument(std::move(document));
    showRemarksWhole();
    sizeColumns();
    openUntilFull();
    if (isAlike) {
        m_before.restore(*this);
    }
    m_quiet = false;
    if (currentIndex().isValid()) {
        m_link.select(m_model.selectionOf(currentIndex()), this);
    }
}

// Remarks on the message have its first rows, one sentence each.
void FieldTree::showRemarksWhole() {
    int remarks = 0;
    while (m_model.index(remarks, 0).data(RowKindRole).toInt() == static_cast<int>(RowKind::Remark)) {
        setFirstColumnSpanned(remarks++, {}, true);
    }
}

void FieldTree::openUntilFull() {
    const int room = std::max(viewport()->height() / brokerscope::rowHeight(), kRowsOpenedAtOnce) * 2;
    std::deque<QModelIndex> top;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        // The header, and a long list among the body's fields, stay closed.
        const QModelIndex index = m_model.index(row, 0);
        const NodeRef node = m_model.node(index);
        const bool isOfBody = node.parent().isValid() && node.parent().parent().isValid() &&
                              node.parent().parent().kind() == NodeKind::Frame;
        const bool isHeader =
            m_model.rowCount(index) > 0 && m_model.node(m_model.index(0, 0, index)).kind() == NodeKind::Size;
        if (!isHeader && !(isOfBody && (m_model.rowCount(index) > kRowsOpenedAtOnce || m_model.canFetchMore(index)))) {
            top.push_back(index);
        }
    }
    open(std::move(top), room, kRowsOpenedAtOnce);
}

// Breadth first, so that what is near is seen before what is deep. The given rows are opened whatever they hold, those
// below them as long as there is room.
void FieldTree::open(std::deque<QModelIndex> pending, int room, int mostChildren) {
    for (std::size_t given = pending.size(); !pending.empty() && room > 0; given -= given > 0 ? 1 : 0) {
        const QModelIndex index = pending.front();
        pending.pop_front();
        const int children = m_model.rowCount(index);
        const bool isAutomatic = mostChildren == kRowsOpenedAtOnce;
        if (isAutomatic && isElementOfList(m_model.node(index))) {
            continue;
        }
        const bool isWanted = given > 0 || isListOfOnlyElement(m_model.node(index));
        if (children == 0 && m_model.canFetchMore(index) && (isWanted || isRecordsField(index))) {
            expand(index);
            m_model.fetchMore(index);
        }
        if (children == 0 || (!isWanted && children > std::min(room, mostChildren))) {
            continue;
        }
        expand(index);
        room -= children;
        for (int row = 0; row < std::min(children, mostChildren); ++row) {
            pending.push_back(m_model.index(row, 0, index));
        }
    }
}

// Batches are seen at once, records and structures when somebody opens them.
bool FieldTree::isRecordsField(const QModelIndex& index) const {
    const NodeRef node = m_model.node(index);
    const DocumentPart* part = m_model.document()->partOf(node);
    return node.kind() == NodeKind::Records && part != nullptr && part->kind == PartKind::Message;
}

void FieldTree::selectNode(const NodeRef& node) {
    const QModelIndex index = m_model.indexOf(node);
    if (!index.isValid()) {
        return;
    }
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent()) {
        expand(above);
    }
    setCurrentIndex(index);
    scrollTo(index);
}

void FieldTree::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QTreeView::currentChanged(current, previous);
    if (!m_quiet && current.isValid()) {
        m_link.select(m_model.selectionOf(current), this);
    }
}

NodeRef FieldTree::nodeOf(const LinkedSelection& selection) const {
    return m_model.document() != nullptr ? m_model.document()->nodeOf(selection) : NodeRef();
}

void FieldTree::showSelection(const LinkedSelection& selection, const QObject* origin) {
    if (origin == this) {
        return;
    }
    m_quiet = true;
    const NodeRef node = nodeOf(selection);
    if (node.isValid()) {
        selectNode(node);
        if (const QModelIndex prefix = prefixRowOf(m_model, node, selection); prefix.isValid()) {
            expand(prefix.parent());
            setCurrentIndex(prefix);
            scrollTo(prefix);
        }
    } else {
        clearSelection();
    }
    m_quiet = false;
}

void FieldTree::showHover(const LinkedSelection& selection, const QObject* origin) {
    if (origin == this) {
        return;
    }
    // A closed row stands for what is below it.
    const NodeRef node = nodeOf(selection);
    QModelIndex index = prefixRowOf(m_model, node, selection);
    if (!index.isValid()) {
        index = m_model.indexOf(node);
    }
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent()) {
        if (!isExpanded(above)) {
            index = above;
        }
    }
    setHoveredRow(index);
}

FieldDelegate& FieldTree::delegate() const {
    return *static_cast<FieldDelegate*>(itemDelegate());
}

void FieldTree::setHoveredRow(const QModelIndex& index) {
    delegate().setHovered(index.siblingAtColumn(0));
    viewport()->update();
}

bool FieldTree::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        setHoveredRow({});
        m_link.hover({}, this);
    }
    return QTreeView::viewportEvent(event);
}

void FieldTree::resizeEvent(QResizeEvent* event) {
    // A bar that appears above the tree must not push the selected field out of view.
    const QRect current = visualRect(currentIndex());
    const bool wasInView =
        !event->oldSize().isValid() || (current.bottom() >= 0 && current.top() < event->oldSize().height());
    QTreeView::resizeEvent(event);
    sizeColumns();
    if (wasInView && current.isValid() && current.bottom() >= event->size().height() &&
        selectionModel()->hasSelection()) {
        scrollTo(currentIndex().siblingAtColumn(0));
    }
}

void FieldTree::sizeColumns() {
    const std::uint64_t size = m_model.tree() != nullptr ? m_model.tree()->bytes->size() : 0;
    m_columns->fit(widthOfBytes(fontMetrics(), size));
}

void FieldTree::copy(int format) {
    const NodeRef node = m_model.node(currentIndex());
    const QString value = format == static_cast<int>(CopyFormat::Value) ? copiedText(currentIndex()) : QString();
    if (m_model.document() != nullptr) {
        m_copying.copyNode(*m_model.document(), node, value, static_cast<CopyFormat>(format));
    }
}

void FieldTree::addCopyActions(QMenu& menu) {
    if (!currentIndex().isValid()) {
        return;
    }
    const bool isMasked = holdsHidden(*m_model.document(), m_model.node(currentIndex()));
    const auto formats =
        nodeCopyFormats(holdsHidden(*m_model.document(), NodeRef::root(m_model.document()->message())));
    QMenu& copies = addCopyMenu(menu, formats, isMasked, [this](CopyFormat format) { copy(static_cast<int>(format)); });
    copies.addSeparator();
    m_copying.addFrameMenus(copies, m_model.document());
    copies.addAction(tr("File…"), this, [this] {
        const NodeRef node = m_model.node(currentIndex());
        const DocumentPart* part = m_model.document()->partOf(node);
        Q_EMIT saveWanted(part != nullptr ? Document::span(*part, node) : ByteSpan());
    });
}

void FieldTree::contextMenuEvent(QContextMenuEvent* event) {
    if (!currentIndex().isValid()) {
        return;
    }
    QMenu menu(this);
    Q_EMIT menuOpening(menu, m_model.node(currentIndex()));
    addCopyActions(menu);
    menu.addSeparator();
    menu.addAction(tr("Expand all"), this,
                   [this] { open({currentIndex().siblingAtColumn(0)}, kMostRowsOpened, kMostRowsOpened); });
    menu.addAction(tr("Collapse"), this, [this] { collapse(currentIndex().siblingAtColumn(0)); });
    menu.addSeparator();
    menu.addActions(actions());
    menu.exec(event->globalPos());
}

void FieldTree::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy)) {
        copy(static_cast<int>(CopyFormat::Value));
        return;
    }
    QTreeView::keyPressEvent(event);
}

}  // namespace brokerscope

#include "ui/models/message/value_tree_model.h"

#include "core/base/strings/text_scan.h"
#include "core/exchange/document/nested_opener.h"
#include "core/records/record_formats.h"
#include "core/value/element_key.h"
#include "core/value/node_lookup.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/field_tint.h"
#include "ui/models/base/spoken_field.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/copied_values.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/record_field_texts.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kRawBytes = 64;
constexpr std::size_t kMostRemarks = 50;  // on the whole of a message

// What is shown of a part: its fields, or the batches or records without the array that they are in.
NodeRef shownOf(const DocumentPart& part) {
    const NodeRef root = NodeRef::root(part.tree);
    const bool isSet =
        !part.tree->layouts.empty() && part.tree->layouts.back() == RecordFormats::embedded().recordSet();
    const bool isList = isSet || part.kind == PartKind::Records;
    return isList && root.childCount() == 1 ? root.child(0) : root;
}

// "ConsumerProtocolSubscription v3".
QString structureText(const DocumentPart& part) {
    const MessageLayout& layout = *part.tree->layouts.back();
    return QStringLiteral("%1 v%2").arg(QString::fromStdString(layout.spec->name)).arg(layout.version);
}

QStringList textsOf(const std::vector<Diagnostic>& remarks) {
    QStringList texts;
    for (const Diagnostic& remark : remarks) {
        texts.append(QString::fromStdString(remark.text()));
    }
    return texts;
}

}  // namespace

ValueTreeModel::ValueTreeModel(FieldTexts texts, QObject* parent)
    : QAbstractItemModel(parent), m_texts(std::move(texts)), m_root(std::make_unique<Row>()) {}

void ValueTreeModel::setDocument(std::shared_ptr<OpenDocument> document) {
    beginResetModel();
    if (m_document != nullptr) {
        disconnect(m_document.get(), nullptr, this, nullptr);
    }
    m_document = std::move(document);
    m_counts.clear();
    m_root = std::make_unique<Row>();
    if (m_document != nullptr) {
        for (const DocumentPart* part : m_document->parts()) {
            m_counts.emplace(part, DiagnosticCounts(part->tree, m_document->errors()));
        }
        m_root->node = NodeRef::root(m_document->message());
        m_root->within = m_document->parts().front();
        m_root->below = shownOf(*m_root->within);
        m_root->setExtent(0, m_root->below.childCount());
        m_root->prefixes = std::min(m_root->node.diagnostics().size(), kMostRemarks);
        foldFrame();
        connect(m_document.get(), &OpenDocument::opened, this, &ValueTreeModel::showOpened);
        connect(m_document.get(), &OpenDocument::secretsShown, this, [this] { setTexts(m_texts); });
        m_texts.showSecrets(m_document->showsSecrets());
    }
    endResetModel();
}

void ValueTreeModel::setCompact(bool isCompact) {
    m_isCompact = isCompact;
    setDocument(m_document);
}

// A frame that has more, less or problems keeps the rows that show it.
void ValueTreeModel::foldFrame() {
    const NodeRef& frame = m_root->node;
    if (m_isCompact && frame.kind() == NodeKind::Frame && frame.childCount() == 3 &&
        frame.child(2).kind() == NodeKind::Struct && frame.child(0).diagnostics().empty() &&
        frame.child(2).diagnostics().empty()) {
        m_root->isFolded = true;
        m_root->leading = frame.child(1);
        ++m_root->prefixes;
        m_root->below = frame.child(2);
        m_root->setExtent(0, m_root->below.childCount());
    }
}

std::shared_ptr<const ValueTree> ValueTreeModel::tree() const {
    return m_document != nullptr ? m_document->message() : nullptr;
}

void ValueTreeModel::setTexts(FieldTexts texts) {
    Q_EMIT layoutAboutToBeChanged();
    m_texts = std::move(texts);
    m_texts.showSecrets(m_document != nullptr && m_document->showsSecrets());
    Q_EMIT layoutChanged();
}

ValueTreeModel::Row* ValueTreeModel::rowOf(const QModelIndex& index) const {
    return index.isValid() ? static_cast<Row*>(index.internalPointer()) : m_root.get();
}

ValueTreeModel::Row* ValueTreeModel::childRow(Row& parent, std::size_t position) const {
    std::unique_ptr<Row>& slot = parent.children[position];
    if (slot != nullptr) {
        return slot.get();
    }
    slot = std::make_unique<Row>();
    slot->parent = &parent;
    slot->position = position;
    slot->within = parent.opened != nullptr ? parent.opened : parent.within;
    if (parent.leading.isValid() && position + 1 == parent.prefixes) {
        slot->node = parent.leading;
        fill(*slot);
        if (&parent == m_root.get()) {
            slot->leading = parent.node.child(0);
            slot->prefixes = 1;
        }
        return slot.get();
    }
    if (position < parent.prefixes && &parent == m_root.get()) {
        slot->node = parent.node;
        slot->remark = parent.node.diagnostics()[position];
        return slot.get();
    }
    if (position < parent.prefixes) {
        slot->node = parent.node;
        slot->within = parent.within;
        slot->prefix = &parent.opened->prefixes[position];
        return slot.get();
    }
    const std::size_t first = parent.first + (position - parent.prefixes) * parent.step;
    slot->isRange = parent.step > 1;
    if (slot->isRange) {
        slot->node = parent.below;
        slot->below = parent.below;
        slot->setExtent(first, std::min(parent.step, parent.first + parent.count - first));
    } else {
        slot->node = parent.below.child(first);
        fill(*slot);
    }
    return slot.get();
}

// The rows below a node's row.
void ValueTreeModel::fill(Row& row) const {
    row.isFolded = m_isCompact && row.node.kind() == NodeKind::Array && row.node.childCount() == 1 &&
                   row.node.node().integer == 1 && row.node.child(0).kind() == NodeKind::Struct &&
                   row.node.child(0).diagnostics().empty();
    row.below = row.isFolded ? row.node.child(0) : row.node;
    if (m_document->mayOpen(row.node)) {
        row.opened = m_document->openedAt(row.node);
    }
    if (row.opened != nullptr && row.opened->tree != nullptr) {
        row.below = shownOf(*row.opened);
        row.prefixes = row.opened->prefixes.size();
    }
    row.setExtent(0, row.below.isValid() ? row.below.childCount() : 0);
}

bool ValueTreeModel::hasChildren(const QModelIndex& parent) const {
    return parent.column() <= 0 && (rowOf(parent)->rows() > 0 || canFetchMore(parent));
}

bool ValueTreeModel::canFetchMore(const QModelIndex& parent) const {
    const Row& row = *rowOf(parent);
    return parent.column() <= 0 && row.isPlain() && row.opened == nullptr && m_document->mayOpen(row.node) &&
           !m_document->wasOpened(row.node);
}

void ValueTreeModel::fetchMore(const QModelIndex& parent) {
    if (canFetchMore(parent)) {
        m_document->open(rowOf(parent)->node);
    }
}

void ValueTreeModel::showOpened(const NodeRef& node) {
    const QModelIndex index = indexOf(node);
    if (!index.isValid()) {
        return;
    }
    Row& row = *rowOf(index);
    Row filled;
    filled.node = row.node;
    fill(filled);
    if (filled.opened != nullptr) {
        m_counts.emplace(filled.opened, DiagnosticCounts(filled.opened->tree));
        countRemarks(*filled.opened, &row);
    }
    const auto take = [&row, &filled] {
        row.opened = filled.opened;
        row.below = filled.below;
        row.prefixes = filled.prefixes;
        row.first = filled.first;
        row.count = filled.count;
        row.step = filled.step;
    };
    if (filled.rows() > 0) {
        beginInsertRows(index, 0, static_cast<int>(filled.rows()) - 1);
        take();
        endInsertRows();
    } else {
        take();
    }
    for (QModelIndex above = index; above.isValid(); above = above.parent()) {
        Q_EMIT dataChanged(above, above.siblingAtColumn(TreeColumn::Count - 1));
    }
}

// Those of a part are its own and its tree's.
void ValueTreeModel::countRemarks(const DocumentPart& part, Row* row) {
    DiagnosticCounts::Summary sum;
    if (part.tree != nullptr) {
        sum = m_counts.at(&part).below(NodeRef::root(part.tree));
    }
    for (const Diagnostic& remark : part.remarks) {
        sum.add({remark.severity == Severity::Note ? 0 : 1, static_cast<int>(remark.severity)});
    }
    for (; row != nullptr; row = row->parent) {
        row->nested.add(sum);
    }
}

QModelIndex ValueTreeModel::indexOfRow(Row* row, int column) const {
    return row == nullptr || row == m_root.get() ? QModelIndex()
                                                 : createIndex(static_cast<int>(row->position), column, row);
}

NodeRef ValueTreeModel::node(const QModelIndex& index) const {
    return index.isValid() ? rowOf(index)->node : NodeRef();
}

LinkedSelection ValueTreeModel::selectionOf(const QModelIndex& index) const {
    if (!index.isValid() || m_document == nullptr) {
        return {};
    }
    const Row& row = *rowOf(index);
    if (row.prefix == nullptr && row.remark == nullptr) {
        return m_document->linkedTo(row.node);
    }
    ByteSpan span = row.remark != nullptr ? row.remark->span : row.prefix->span;
    span.buffer = row.within->buffer;
    return {span, std::nullopt};
}

// The row, or below ranges the one, that stands for a child of row->below.
ValueTreeModel::Row* ValueTreeModel::rowBelow(Row* row, std::size_t child) const {
    do {
        if (child < row->first || child >= row->first + row->count) {
            return nullptr;
        }
        row = childRow(*row, row->prefixes + (child - row->first) / row->step);
    } while (row->isRange);
    return row;
}

QModelIndex ValueTreeModel::indexOf(const NodeRef& node) const {
    const DocumentPart* part = m_document != nullptr ? m_document->partOf(node) : nullptr;
    if (part == nullptr) {
        return {};
    }
    Row* row = m_root.get();
    if (part->parent != nullptr) {
        const QModelIndex owner = indexOf(part->owner);
        if (!owner.isValid() || rowOf(owner)->opened != part) {
            return {};
        }
        row = rowOf(owner);
    }
    std::vector<std::size_t> positions = childPositions(node);
    // Of a list of batches or records the array has no row of its own.
    if (row->below.parent().isValid() && row->below.kind() == NodeKind::Array && !positions.empty() &&
        (row->opened != nullptr || row == m_root.get())) {
        positions.erase(positions.begin());
    }
    bool isAtElement = false;
    for (const std::size_t& position : positions) {
        isAtElement = row->isFolded && !isAtElement && (row != m_root.get() || position == 2);
        if (row == m_root.get() && row->isFolded && position < 2 && &position == positions.data()) {
            row = childRow(*row, row->prefixes - 1);
            row = position == 0 ? childRow(*row, 0) : row;
        } else if (!isAtElement) {
            row = rowBelow(row, position);
        }
        if (row == nullptr) {
            return {};
        }
    }
    return indexOfRow(row);
}

QModelIndex ValueTreeModel::indexOfPath(const QString& path) const {
    if (!m_root->node.isValid()) {
        return {};
    }
    const std::string wanted = path.toStdString();
    NodeRef start = m_root->node;
    // Body fields of a frame have paths of their own, without a name for the body.
    if (start.kind() == NodeKind::Frame && wanted != "header" && !path.startsWith(QLatin1String("header.")) &&
        wanted != "size" && start.childCount() > 2) {
        start = start.child(2);
    }
    const auto found = start.find(wanted);
    return found ? indexOf(*found) : QModelIndex();
}

QModelIndex ValueTreeModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    return createIndex(row, column, childRow(*rowOf(parent), static_cast<std::size_t>(row)));
}

QModelIndex ValueTreeModel::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOfRow(rowOf(child)->parent) : QModelIndex();
}

int ValueTreeModel::rowCount(const QModelIndex& parent) const {
    return parent.column() > 0 ? 0 : static_cast<int>(rowOf(parent)->rows());
}

int ValueTreeModel::columnCount(const QModelIndex& /*parent*/) const {
    return TreeColumn::Count;
}

QVariant ValueTreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QVariantList{tr("Field"), tr("Value"), tr("Type"), tr("Offset"), tr("Length")}.value(section);
}

// A number before a structure: which version of it follows.
QString ValueTreeModel::prefixText(const Row& row, int column) const {
    switch (column) {
        case TreeColumn::Field:
            return QString::fromStdString(row.prefix->name);
        case TreeColumn::Value:
            return QString::number(row.prefix->value);
        case TreeColumn::Type:
            return QStringLiteral("int%1").arg(row.prefix->span.length * 8);
        default:
            return spanText(row.prefix->span, column);
    }
}

QString ValueTreeModel::remarkText(const Row& row, int column) const {
    switch (column) {
        case TreeColumn::Field:
            return row.remark->severity == Severity::Error     ? tr("Error")
                   : row.remark->severity == Severity::Warning ? tr("Warning")
                                                               : tr("Note");
        case TreeColumn::Value:
            return QString::fromStdString(row.remark->text());
        case TreeColumn::Offset:
        case TreeColumn::Length:
            return row.remark->span.length == 0 ? QString() : spanText(row.remark->span, column);
        default:
            return {};
    }
}

QString ValueTreeModel::valueText(const Row& row) const {
    if (const auto summary = recordSummary(*row.within, row.node)) {
        return *summary;
    }
    if (const auto meaning = entryFieldMeaning(row.node)) {
        return withMeaning(QString::number(row.node.node().integer), *meaning);
    }
    if (m_document->hides(row.node)) {
        return hiddenText(row);
    }
    if (row.opened == nullptr || row.opened->tree == nullptr) {
        constexpr std::size_t kMaxTextBytes = 65'536;
        const bool isOfRecord =
            row.within->kind == PartKind::Records && row.node.kind() == NodeKind::Bytes && !row.node.isUnread();
        const ByteView content = isOfRecord ? row.node.content() : ByteView();
        if (const auto number = isOfRecord ? headerNumberText(row.node) : std::nullopt) {
            return *number;
        }
        const bool isText = !content.empty() && content.size() <= kMaxTextBytes && isPlainText(content);
        return isText ? shownText(QString::fromUtf8(asText(content))) : m_texts.value(row.node);
    }
    const QString size = countText(row.node.content().size(), tr("byte"), tr("bytes"));
    switch (row.opened->kind) {
        case PartKind::Payload:
            return withMeaning(QString::fromStdString(row.opened->name), size);
        case PartKind::RecordSet:
            return withMeaning(countText(row.count, tr("batch"), tr("batches")), size);
        case PartKind::Records:
            return withMeaning(
                countText(row.count, tr("record"), tr("records")),
                row.opened->buffer == row.within->buffer
                    ? size
                    : tr("%1, decompressed %2")
                          .arg(size, grouped(static_cast<std::int64_t>(row.opened->tree->bytes->size()))));
        default:
            return withMeaning(structureText(*row.opened), row.opened->isTombstone ? tr("tombstone") : size);
    }
}

// What may hold a secret says how it is opened, since then it shows all else.
QString ValueTreeModel::hiddenText(const Row& row) const {
    const QString size = countText(row.node.content().size(), tr("byte"), tr("bytes"));
    const bool isClosed = row.opened == nullptr && m_document->mayOpen(row.node);
    return withMeaning(FieldTexts::hiddenText(), isClosed ? tr("%1 that may contain secrets").arg(size) : size);
}

// As on the wire, but for what is hidden in it; for a tool tip a long text is cut.
QString ValueTreeModel::rawText(const NodeRef& node, bool isCut) const {
    if (m_document->hides(node)) {
        return FieldTexts::hiddenText();
    }
    auto span = hexSpan(*m_document, node);
    if (!span) {
        return isCut ? m_texts.rawBeginning(node) : m_texts.rawValue(node);
    }
    span->length = std::min(span->length, kRawBytes + 1);  // one more, so that the text says that there are more
    return hexText(shownBytes(*m_document, *span), kRawBytes);
}

QString ValueTreeModel::text(const Row& row, int column) const {
    if (row.prefix != nullptr) {
        return prefixText(row, column);
    }
    if (row.remark != nullptr) {
        return remarkText(row, column);
    }
    if (row.isRange) {
        const QString elements = countText(row.count, tr("element"), tr("elements"));
        return column == TreeColumn::Field ? row.rangeName() : column == TreeColumn::Value ? elements : QString();
    }
    const QString label =
        m_isCompact && column <= TreeColumn::Value ? m_texts.label(row.isFolded ? row.below : row.node) : QString();
    switch (column) {
        case TreeColumn::Field:
            return row.isFolded            ? m_texts.name(row.node) + m_texts.name(row.below)
                   : row.leading.isValid() ? tr("Header")
                   : label.isEmpty()       ? m_texts.name(row.node)
                                           : label;
        case TreeColumn::Value:
            if (row.leading.isValid()) {
                return withMeaning(valueText(row), countText(tree()->bytes->size(), tr("byte"), tr("bytes in all")));
            }
            if (const NodeRef value = label.isEmpty() ? NodeRef() : elementValue(row.isFolded ? row.below : row.node);
                value.isValid()) {
                Row summary;
                summary.within = row.within;
                summary.node = value;
                return row.isFolded ? label + QStringLiteral(" = ") + valueText(summary) : valueText(summary);
            }
            return row.isFolded      ? (label.isEmpty() ? m_texts.value(row.below) : label)
                   : label.isEmpty() ? valueText(row)
                                     : m_texts.name(row.node);
        case TreeColumn::Type:
            return m_texts.type(row.node);
        default: {
            const ByteSpan span = row.node.span();
            return spanText(span, column);
        }
    }
}

QVariant ValueTreeModel::remarks(const Row& row, int role) const {
    if (row.remark != nullptr) {
        return role == OwnRemarksRole ? QVariant(QStringList{QString::fromStdString(row.remark->text())})
               : role == SeverityRole ? QVariant(static_cast<int>(row.remark->severity))
                                      : QVariant(row.remark->severity == Severity::Note ? 0 : 1);
    }
    if (row.isRange || row.prefix != nullptr) {
        return role == OwnRemarksRole ? QVariant(QStringList()) : role == SeverityRole ? QVariant(-1) : QVariant(0);
    }
    if (role == OwnRemarksRole) {
        return remarkTexts(row.node) + (row.opened != nullptr ? textsOf(row.opened->remarks) : QStringList());
    }
    DiagnosticCounts::Summary summary = m_counts.at(row.within).below(row.node);
    summary.add(row.nested);
    return role == SeverityRole ? summary.worst : summary.problems;
}

// Never shorter than what the cell may have no room for.
QString ValueTreeModel::toolTip(const Row& row, int column) const {
    switch (column) {
        case TreeColumn::Field: {
            const QString help = m_texts.help(row.node);
            return help.isEmpty() ? text(row, column) : text(row, column) + QLatin1Char('\n') + help;
        }
        case TreeColumn::Value:
            return (remarks(row, OwnRemarksRole).toStringList() << rawText(row.node, true)).join(QLatin1Char('\n'));
        case TreeColumn::Offset:
        case TreeColumn::Length:
            return tr("offset %1, %2")
                .arg(row.node.span().offset)
                .arg(countText(row.node.span().length, tr("byte"), tr("bytes")));
        default:
            return text(row, column);
    }
}

QVariant ValueTreeModel::nodeData(const NodeRef& node, int role) const {
    switch (role) {
        case kCopyRole:
            // An array of one structure stands for it.
            return copiedField(*m_document, m_texts,
                               node.kind() == NodeKind::Array && node.childCount() == 1 &&
                                       node.child(0).kind() == NodeKind::Struct
                                   ? node.child(0)
                                   : node);
        case RawValueRole:
            return rawText(node, false);
        case PathRole:
            return QString::fromStdString(node.path());
        case OffsetRole:
            return static_cast<qulonglong>(node.span().offset);
        case SizeRole:
            return static_cast<qulonglong>(node.span().length);
        case TintRole:
            return tintOf(node);
        case IsErrorRole:
            return m_texts.isError(node);
        case IsNullRole:
            return node.isNull();
        case HelpRole:
            return m_texts.help(node);
        default:
            return {};
    }
}

QVariant ValueTreeModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) {
        return {};
    }
    const Row& row = *rowOf(index);
    if (!row.node.isValid()) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            return text(row, index.column());
        case Qt::ToolTipRole:
            return row.remark != nullptr ? QVariant(remarkText(row, TreeColumn::Value))
                   : row.isNode()        ? QVariant(toolTip(row, index.column()))
                                         : QVariant();
        case Qt::AccessibleTextRole:
            // A view may show the sentence in its first column, over all others.
            return row.remark != nullptr ? QVariant(QStringLiteral("%1: %2").arg(remarkText(row, TreeColumn::Field),
                                                                                 remarkText(row, TreeColumn::Value)))
                                         : spokenField(index);
        case RowKindRole:
            return static_cast<int>(row.kind());
        case StableNameRole:
            return row.isNode() ? m_texts.name(row.node) : text(row, TreeColumn::Field);
        case IsMinorRole:
            return row.kind() == RowKind::Tags && row.rows() == 0 && row.node.diagnostics().empty();
        case SeverityRole:
        case RemarkCountRole:
        case OwnRemarksRole:
            return remarks(row, role);
        default:
            if (row.remark != nullptr || (row.prefix != nullptr && role == TintRole)) {
                return role == TintRole ? QVariant(-1) : QVariant();
            }
            return nodeData(row.node, role);
    }
}

QHash<int, QByteArray> ValueTreeModel::roleNames() const {
    QHash<int, QByteArray> names = QAbstractItemModel::roleNames();
    names.insert(PathRole, QByteArrayLiteral("path"));
    names.insert(RawValueRole, QByteArrayLiteral("rawValue"));
    return names;
}

}  // namespace brokerscope

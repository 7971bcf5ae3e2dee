#include "ui/forms/draft_delegate.h"

#include "core/base/diagnostic.h"
#include "ui/forms/bytes_editor.h"
#include "ui/forms/cell_keys.h"
#include "ui/forms/field_editors.h"
#include "ui/forms/row_bytes.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/models/draft/draft_model.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/tables/field_cell.h"

#include "ui/widgets/tables/row_keys.h"
#include <QAbstractItemView>
#include <QComboBox>
#include <QCoreApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QToolTip>
#include <QTreeView>

namespace brokerscope {
namespace {

constexpr int kNarrowestChoice = 100;  // pixels
constexpr int kButtonSize = 20;
constexpr const char* kFilled = "isFilled";
constexpr const char* kShownInput = "shownInput";
constexpr const char* kEdited = "isEdited";

FieldCell::Ground groundOf(const QModelIndex& row, bool hovered) {
    const auto loss = static_cast<Loss>(row.data(LossRole).toInt());
    const int severity = row.data(SeverityRole).toInt();
    const bool own = !row.data(OwnRemarksRole).toStringList().isEmpty();
    if (loss == Loss::Refused || (own && severity == static_cast<int>(Severity::Error))) {
        return FieldCell::Ground::Error;
    }
    if (own && severity == static_cast<int>(Severity::Warning)) {
        return FieldCell::Ground::Warning;
    }
    if (row.data(RowKindRole).toInt() == static_cast<int>(RowKind::Section)) {
        return FieldCell::Ground::Heading;
    }
    return hovered ? FieldCell::Ground::Hovered : FieldCell::Ground::Plain;
}

void describeField(FieldCell& cell, const QModelIndex& row, RowKind kind) {

    cell.bold = kind == RowKind::Section;
    cell.muted = kind == RowKind::Tags;
    const int count = row.data(RemarkCountRole).toInt();
    if (count > 0) {
        cell.badge = QString::number(count);
        cell.badgeKind = row.data(SeverityRole).toInt() == static_cast<int>(Severity::Error) ? StatusKind::Error
                                                                                             : StatusKind::Warning;
    }
}

void describeValue(FieldCell& cell, const QModelIndex& row, RowKind kind) {
    const auto editor = static_cast<EditorKind>(row.data(EditorRole).toInt());
    cell.framed = editor != EditorKind::None && editor != EditorKind::Bool && row.data(InVersionRole).toBool() &&
                  !row.data(HasEmbeddedRole).toBool() && kind != RowKind::Section;
    const bool isField = kind == RowKind::Field || kind == RowKind::Element;
    cell.muted = kind == RowKind::Section || kind == RowKind::Tags || row.data(IsNullRole).toBool() ||
                 row.data(IsPlaceholderRole).toBool() || (isField && !row.data(TouchedRole).toBool());
    if (cell.framed && isChoiceCell(row)) {
        cell.text += QStringLiteral(" ▾");
    }
    if (row.data(InvalidInputRole).isValid()) {
        cell.isError = true;
        cell.muted = cell.disabled = false;
    }
}

FieldCell cellOf(const QModelIndex& index, bool hovered) {
    const QModelIndex row = index.siblingAtColumn(TreeColumn::Field);
    const auto kind = static_cast<RowKind>(row.data(RowKindRole).toInt());
    FieldCell cell;
    cell.text = index.data().toString();
    cell.ground = groundOf(row, hovered);
    cell.disabled = !row.data(InVersionRole).toBool();
    if (index.column() == TreeColumn::Field) {
        describeField(cell, row, kind);
    } else if (index.column() == TreeColumn::Value) {
        describeValue(cell, row, kind);
        const auto* model = qobject_cast<const DraftModel*>(index.model());
        if (model != nullptr && !unknownValueRemark(*model, index).isEmpty()) {
            cell.shortNote = QStringLiteral("?");
        }
    } else {
        cell.muted = true;
        cell.alignment = index.column() == TreeColumn::Type ? Qt::AlignLeft : Qt::AlignRight;
    }
    return cell;
}

// Of the one with the most letters: a cluster may have a hundred thousand topics.
int widthOfChoices(const QComboBox& combo) {
    int longest = 0;
    for (int row = 1; row < combo.count(); ++row) {
        longest = combo.itemText(row).size() > combo.itemText(longest).size() ? row : longest;
    }
    return combo.view()->sizeHintForIndex(combo.model()->index(longest, 0)).width();
}

QString iconOf(DraftDelegate::Button button) {
    switch (button) {
        case DraftDelegate::Button::Add:
            return QStringLiteral("add");
        case DraftDelegate::Button::Structure:
            return QStringLiteral("table");
        case DraftDelegate::Button::Null:
            return QStringLiteral("null");
        case DraftDelegate::Button::Default:
            return QStringLiteral("undo");
        case DraftDelegate::Button::Remove:
            return QStringLiteral("remove");
        case DraftDelegate::Button::AllPartitions:
        case DraftDelegate::Button::Format:
        case DraftDelegate::Button::None:
            break;
    }
    return {};
}

QString helpOf(DraftDelegate::Button button, const QObject& view) {
    const auto withKeys = [&view](const QString& help, RowCommand command) {
        const QString keys = RowKeys::of(command, view).toString(QKeySequence::NativeText);
        return keys.isEmpty() ? help : DraftDelegate::tr("%1 (%2)").arg(help, keys);
    };
    switch (button) {
        case DraftDelegate::Button::Add:
            return withKeys(DraftDelegate::tr("Add"), RowCommand::Add);
        case DraftDelegate::Button::Format:
            return DraftDelegate::tr("Enter text, hex, a file, or JSON with a schema");
        case DraftDelegate::Button::Structure:
            return DraftDelegate::tr("Replace the bytes with a structure");
        case DraftDelegate::Button::Null:
            return withKeys(DraftDelegate::tr("Toggle null"), RowCommand::SwitchNull);
        case DraftDelegate::Button::Default:
            return withKeys(DraftDelegate::tr("Reset to default"), RowCommand::ResetToDefault);
        case DraftDelegate::Button::Remove:
            return withKeys(DraftDelegate::tr("Remove"), RowCommand::Remove);
        case DraftDelegate::Button::AllPartitions:
            return withKeys(DraftDelegate::tr("List exactly the partitions that the target can serve"),
                            RowCommand::AllPartitions);
        case DraftDelegate::Button::None:
            break;
    }
    return {};
}

// An expanded record header has its value in a row of its own.
bool isValueShownBelow(const QTreeView& tree, const QModelIndex& cell) {
    const auto* model = qobject_cast<const DraftModel*>(cell.model());
    const QModelIndex row = cell.siblingAtColumn(TreeColumn::Field);
    if (model == nullptr || cell.column() != TreeColumn::Value || !tree.isExpanded(row)) {
        return false;
    }
    const QModelIndex value = model->valueIndex(row);
    return value.parent() == row && !tree.isRowHidden(value.row(), row) && row.data(StartsCollapsedRole).toBool();
}

}  // namespace

bool DraftDelegate::helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                              const QModelIndex& index) {
    QString help =
        event->type() == QEvent::ToolTip ? helpOf(buttonAt(event->pos(), option.rect, index), *view) : QString();
    // A long value leaves no room for its origin.
    const QString note = index.data().toString().section(QChar(FieldCell::kPartSeparator), 1);
    if (const QString tip = index.data(Qt::ToolTipRole).toString();
        help.isEmpty() && !note.isEmpty() && !tip.contains(note)) {
        help = tip + u'\n' + note;
    }
    if (help.isEmpty()) {
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    }
    QToolTip::showText(event->globalPos(), help, view);
    return true;
}

// Adding and null are always in sight; what only undoes something is shown under the mouse.
QList<DraftDelegate::Button> DraftDelegate::buttonsOf(const QModelIndex& index) const {
    QList<Button> buttons;
    if (index.column() != TreeColumn::Value) {
        return buttons;
    }
    const QModelIndex row = index.siblingAtColumn(TreeColumn::Field);
    const auto* model = qobject_cast<const DraftModel*>(index.model());
    const auto kind = static_cast<RowKind>(row.data(RowKindRole).toInt());
    const bool hovered = m_hovered.isValid() && m_hovered == row && linkText(index).isEmpty();
    if (model == nullptr || !row.data(InVersionRole).toBool()) {
        return buttons;
    }
    if (model->isArray(row) || model->canHoldTags(row) || model->holdsRecords(row)) {
        buttons.append(Button::Add);
    }
    if (!row.data(HasEmbeddedRole).toBool() && !row.data(EmbeddableRole).toStringList().isEmpty()) {
        buttons.append(Button::Structure);
    }
    if (row.data(NullableRole).toBool() && blobFormatOfCell(row) == BlobFormat::None) {
        buttons.append(Button::Null);
    }
    if (hovered && kind == RowKind::Field && row.data(TouchedRole).toBool()) {
        buttons.append(Button::Default);
    }
    if (hovered && (model->isElement(row) || kind == RowKind::UnknownTag)) {
        buttons.append(Button::Remove);
    }
    return buttons;
}

QRect DraftDelegate::buttonRect(const QRect& cell, qsizetype position) const {
    const int right = cell.right() - 4 - static_cast<int>(position) * kButtonSize;
    return {right - kButtonSize + 1, cell.center().y() - kButtonSize / 2 + 1, kButtonSize, kButtonSize};
}

DraftDelegate::Button DraftDelegate::buttonAt(const QPoint& point, const QRect& cell, const QModelIndex& index) const {
    const QList<Button> buttons = buttonsOf(index);
    for (qsizetype i = 0; i < buttons.size(); ++i) {
        if (buttonRect(cell, i).contains(point)) {
            return buttons[i];
        }
    }
    const QString link = linkText(index);
    if (link.isEmpty() || !linkRect(cell, index, link).contains(point)) {
        return Button::None;
    }
    return blobFormatOfCell(index) == BlobFormat::None ? Button::AllPartitions : Button::Format;
}

QString DraftDelegate::linkText(const QModelIndex& index) const {
    if (index.column() != TreeColumn::Value) {
        return {};
    }
    switch (blobFormatOfCell(index)) {
        case BlobFormat::Text:
            return tr("text ▾");
        case BlobFormat::Json:
            return tr("JSON ▾");
        case BlobFormat::Hex:
            return tr("hex ▾");
        case BlobFormat::None:
            break;
    }
    return servedPartitions(index).label;
}

// It stays in place when more buttons appear under the mouse, so those are left out beside it.
QRect DraftDelegate::linkRect(const QRect& cell, const QModelIndex& index, const QString& link) const {
    const int right = buttonRect(cell, buttonsOf(index).size()).right();
    const int width = m_texts.width(link, smallFont()) + Metrics::Spacing / 2;
    return QRect(right - width, cell.top(), width, cell.height()).intersected(cell);
}

void DraftDelegate::paintBytesCell(QPainter& painter, const QStyleOptionViewItem& option, const QTreeView& tree,
                                   const DraftModel& model, const QModelIndex& row) const {
    const NodeRef node = model.node(row);
    if (!node.isValid()) {
        return;
    }
    const bool isExpanded = model.hasChildren(row) && tree.isExpanded(row);
    QList<RowByte> bytes = rowBytes(*model.document(), node, isExpanded);
    if (const QModelIndex value = model.valueIndex(row);
        isExpanded && tree.isRowHidden(value.row(), value.parent()) && value != row) {
        bytes += rowBytes(*model.document(), model.node(value), false);
    }
    // A big-endian number changes at its end.
    const auto elide = node.kind() == NodeKind::Scalar ? Qt::ElideLeft : Qt::ElideRight;
    paintRowBytes(painter, option.rect, Palette::of(option.palette), bytes, elide, m_texts);
}

void DraftDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const bool hovered = m_hovered.isValid() && m_hovered == index.siblingAtColumn(TreeColumn::Field);
    FieldCell cell = cellOf(index, hovered);
    paintFieldGround(*painter, option, cell);
    const Palette& palette = Palette::of(option.palette);
    const auto* tree = qobject_cast<const QTreeView*>(option.widget);
    if (const auto* model = qobject_cast<const DraftModel*>(index.model());
        model != nullptr && tree != nullptr && index.column() == kDraftBytesColumn) {
        paintBytesCell(*painter, option, *tree, *model, index.siblingAtColumn(TreeColumn::Field));
        return;
    }
    if (tree != nullptr && isValueShownBelow(*tree, index)) {
        return;
    }
    if (tree != nullptr && tree->indexWidget(index) != nullptr) {
        cell.text.clear();  // it would show beside the editor
    }
    const QList<Button> buttons = buttonsOf(index);
    QRect contents = option.rect.adjusted(0, 0, static_cast<int>(-buttons.size()) * kButtonSize, 0);
    const QVariant check = index.data(Qt::CheckStateRole);
    if (check.isValid()) {
        QStyleOptionViewItem box(option);
        initStyleOption(&box, index);
        box.rect = QRect(contents.left() + 6, contents.center().y() - 7, 16, 16);
        box.state.setFlag(check.toInt() == Qt::Checked ? QStyle::State_On : QStyle::State_Off);
        const QStyle* style = box.widget != nullptr ? box.widget->style() : nullptr;
        if (style != nullptr) {
            style->drawPrimitive(QStyle::PE_IndicatorItemViewItemCheck, &box, painter, box.widget);
        }
        contents.setLeft(contents.left() + 22);
    }
    const QRect focusFrame = option.rect.adjusted(1, 1, contents.right() - option.rect.right() - 5, -3);
    if (const QString link = linkText(index); !link.isEmpty()) {
        const QRect place = linkRect(option.rect, index, link);
        const bool isFormat = blobFormatOfCell(index) != BlobFormat::None;
        painter->setPen(isFormat && !hovered ? palette.muted : palette.accent);
        m_texts.paint(*painter, place, Qt::AlignLeft, link, smallFont());
        contents.setRight(place.left());
        const NodeRef array = static_cast<const DraftModel*>(index.model())->node(index);
        // The row of a single element would seem to show its partition.
        if (!isFormat && array.isValid() && !array.isNull() && !(cell.framed && array.childCount() == 1)) {
            cell.text = array.childCount() == 1 ? QString() : QString::number(array.childCount());
        }
    }
    paintFieldContents(*painter, contents, option, cell, m_texts);
    if (tree != nullptr && tree->hasFocus() && index == tree->currentIndex().siblingAtColumn(TreeColumn::Value)) {
        painter->setPen(palette.accent);
        painter->drawRoundedRect(focusFrame, Metrics::SmallRadius, Metrics::SmallRadius);
    }
    for (qsizetype i = 0; i < buttons.size(); ++i) {
        const bool isNull = buttons[i] == Button::Null && index.siblingAtColumn(0).data(IsNullRole).toBool();
        const bool strong = isNull || buttons[i] == Button::Add || buttons[i] == Button::Structure || hovered;
        icon(iconOf(buttons[i]), strong ? IconRole::Accent : IconRole::Muted)
            .paint(painter, buttonRect(option.rect, i).adjusted(3, 3, -3, -3));
    }
}

QSize DraftDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const int buttons = index.column() == TreeColumn::Field ? 0 : kButtonSize;
    return {fieldTextWidth(option, index, m_texts) + buttons, rowHeight()};
}

QWidget* DraftDelegate::createEditor(QWidget* parent, const QStyleOptionViewItem& /*option*/,
                                     const QModelIndex& index) const {
    auto* self = const_cast<DraftDelegate*>(this);
    auto holder = std::make_shared<QWidget*>(nullptr);
    QWidget* editor = makeFieldEditor(parent, index, [self, holder, cell = QPersistentModelIndex(index)] {
        // A hidden editor has been released by its view.
        if (*holder != nullptr && (*holder)->property(kFilled).toBool() && !(*holder)->isHidden()) {
            (*holder)->setProperty(kEdited, true);
            const QVariant kind = cell.data(EditorRole);
            Q_EMIT self->commitData(*holder);
            // A list that got its first element now edits that element's name.
            if (cell.isValid() && cell.data(EditorRole) != kind) {
                Q_EMIT self->closeEditor(*holder);
            }
        }
    });
    *holder = editor;
    if (editor != nullptr) {
        Q_EMIT self->editorOpened();
        connect(this, &QAbstractItemDelegate::closeEditor, editor,
                [self, editor, cell = QPersistentModelIndex(index)](const QWidget* closed, EndEditHint hint) {
                    if (closed == editor) {
                        editor->setProperty(kFilled, false);  // its completer may still change it
                    }
                    if (closed == editor && hint == RevertModelCache) {
                        discardInvalidInput(cell);
                        Q_EMIT self->editorCancelled();
                    }
                });
    }
    return editor;
}

// Only when something else has changed the value: writing what was typed again would move the cursor.
void DraftDelegate::setEditorData(QWidget* editor, const QModelIndex& index) const {
    const QVariant input = inputOfCell(index);
    const bool isNew = !editor->property(kFilled).isValid();
    const bool isChangedElsewhere = !m_isCommitting && editor->property(kShownInput) != input;
    editor->setProperty(kShownInput, input);
    if (isNew || isChangedElsewhere) {
        editor->setProperty(kFilled, false);
        fillFieldEditor(editor, index);
        editor->setProperty(kFilled, true);
    }
    markFieldEditor(editor, index);
}

// Opening and leaving an editor touches nothing.
void DraftDelegate::setModelData(QWidget* editor, QAbstractItemModel* model, const QModelIndex& index) const {
    if (editor->property(kEdited).toBool()) {
        editor->setProperty(kEdited, false);
        const QScopedValueRollback committing(m_isCommitting, true);
        const QPersistentModelIndex cell(index);
        const QVariant value = fieldEditorValue(editor);
        model->setData(index, value, asInvalidInput(value) ? int{InvalidInputRole} : int{Qt::EditRole});
        editor->setProperty(kShownInput, inputOfCell(cell));
    }
}

void DraftDelegate::updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                                         const QModelIndex& index) const {
    // Beside its own buttons the line for bytes would have no room in a cell: it takes the rest of the row.
    if (qobject_cast<BytesEditor*>(editor) != nullptr) {
        editor->setGeometry(
            QRect(option.rect.topLeft(), QPoint(editor->parentWidget()->width() - 2, option.rect.bottom())));
        return;
    }
    const int taken = static_cast<int>(buttonsOf(index).size()) * kButtonSize;
    QRect place = option.rect.adjusted(0, 0, -taken - 2, 0);
    // Choices must be readable, also from a column of numbers.
    if (auto* combo = qobject_cast<QComboBox*>(editor)) {
        const int wanted = widthOfChoices(*combo) + 2 * kButtonSize;
        combo->view()->setMinimumWidth(std::min(wanted, editor->window()->width()));
        if (place.width() < kNarrowestChoice) {
            place.setWidth(std::min(wanted, editor->parentWidget()->width() - place.left() - 2));
        }
    }
    editor->setGeometry(place);
}

// These commands usually follow typing, so they end it. On macOS the same keys may type a letter such as ß.
bool DraftDelegate::eventFilter(QObject* watched, QEvent* event) {
    auto* editor = qobject_cast<QWidget*>(watched);
    if (editor != nullptr && event->type() == QEvent::KeyPress) {
        const auto* press = static_cast<QKeyEvent*>(event);
        const bool isAscii = press->text().toUtf8().size() == press->text().size();
        for (const RowCommand command : {RowCommand::AllPartitions, RowCommand::ApplyToAll}) {
            if (isAscii && RowKeys::of(command, *editor) == QKeySequence(press->keyCombination())) {
                Q_EMIT commitData(editor);
                Q_EMIT closeEditor(editor);
                QCoreApplication::postEvent(parent(),
                                            new QKeyEvent(QEvent::KeyPress, press->key(), press->modifiers()));
                return true;
            }
        }
    }
    return QStyledItemDelegate::eventFilter(watched, event);
}

}  // namespace brokerscope

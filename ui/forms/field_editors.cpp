#include "ui/forms/field_editors.h"

#include "core/base/strings/uuid.h"
#include "core/schema/definitions/default_value.h"
#include "ui/forms/bytes_editor.h"
#include "ui/forms/whole_number_box.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_text.h"
#include "ui/widgets/behaviour/popup_click.h"
#include "ui/widgets/behaviour/whole_text.h"
#include "ui/widgets/problem_outline.h"

#include <QComboBox>
#include <QCompleter>
#include <QLineEdit>
#include <QListView>
#include <QStandardItemModel>

#include <QStringListModel>
#include <array>

namespace brokerscope {
namespace {

using Edited = std::function<void()>;

QLineEdit* makeLine(QWidget* parent, const Edited& edited) {
    auto* line = new QLineEdit(parent);
    keepWholeText(*line);
    QObject::connect(line, &QLineEdit::textEdited, line, [edited] { edited(); });
    return line;
}

QWidget* makeInteger(QWidget* parent, const QModelIndex& index, const Edited& edited) {
    auto* box = new WholeNumberBox(index.data(LeastRole).toLongLong(), index.data(GreatestRole).toLongLong(), parent);
    box->setFrame(false);
    if (const auto* model = qobject_cast<const DraftModel*>(index.model())) {
        const FieldSpec* field = model->rowOf(model->valueIndex(index))->field;
        box->setReader([field](const QString& text) { return numberWithUnit(*field, text); });
    }
    QObject::connect(box, &WholeNumberBox::edited, box, [edited] { edited(); });
    return box;
}

QWidget* makeText(QWidget* parent, const QModelIndex& /*index*/, const Edited& edited) {
    return makeLine(parent, edited);
}

QWidget* makeUuid(QWidget* parent, const QModelIndex& /*index*/, const Edited& edited) {
    QLineEdit* line = makeLine(parent, edited);
    line->setPlaceholderText(QObject::tr("22 base64 characters or 8-4-4-4-12 hex digits"));
    return line;
}

QWidget* makeBytes(QWidget* parent, const QModelIndex& /*index*/, const Edited& edited) {
    auto* editor = new BytesEditor(parent);
    QObject::connect(editor, &BytesEditor::edited, editor, [edited] { edited(); });
    return editor;
}

// Numbers that the list lacks can be typed: nothing is refused because we have no name for it.
QComboBox* makeCombo(QWidget* parent, const Edited& edited) {
    auto* combo = new QComboBox(parent);
    // Else it measures every entry, for itself and for its list.
    combo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    if (auto* list = qobject_cast<QListView*>(combo->view())) {
        list->setUniformItemSizes(true);
    }
    combo->setEditable(true);
    keepWholeText(*combo->lineEdit());
    combo->setInsertPolicy(QComboBox::NoInsert);
    combo->completer()->setFilterMode(Qt::MatchContains);
    combo->completer()->setCompletionMode(QCompleter::PopupCompletion);
    // Not textEdited: moving through the completions changes the text too.
    QObject::connect(combo, &QComboBox::editTextChanged, combo, [edited] { edited(); });
    QObject::connect(combo, &QComboBox::activated, combo, [edited] { edited(); });
    return combo;
}

// Those of other versions are greyed and say why.
template <typename TextOf>
void addChoices(QComboBox& combo, const QModelIndex& index, TextOf textOf) {
    const auto* items = qobject_cast<QStandardItemModel*>(combo.model());
    for (const QVariant& entry : index.data(ChoicesRole).toList()) {
        const auto choice = entry.value<Choice>();
        combo.addItem(textOf(choice), choice.value);
        if (!choice.literal.isEmpty()) {
            QStandardItem* item = items->item(combo.count() - 1);
            item->setEnabled(false);
            item->setToolTip(choice.literal);
        }
    }
}

QWidget* makeEnumeration(QWidget* parent, const QModelIndex& index, const Edited& edited) {
    QComboBox* combo = makeCombo(parent, edited);
    addChoices(*combo, index,
               [](const Choice& choice) { return QStringLiteral("%1  %2").arg(choice.value).arg(choice.label); });
    combo->setProperty("isEnumeration", true);
    refineCompletion(*combo, ListKind::Closed);
    return combo;
}

// One of a few words; nothing is typed.
QWidget* makeListChoice(QWidget* parent, const QModelIndex& index, const Edited& edited) {
    auto* combo = new QComboBox(parent);
    addChoices(*combo, index, [](const Choice& choice) { return choice.label; });
    QObject::connect(combo, &QComboBox::activated, combo, [combo, parent, edited] {
        edited();
        if (combo->isHidden() && parent != nullptr) {
            parent->setFocus();  // the choice made all rows anew
        }
    });
    return combo;
}

QWidget* makeEntity(QWidget* parent, const QModelIndex& index, const Edited& edited) {
    const auto* model = qobject_cast<const DraftModel*>(index.model());
    const bool isUuid = static_cast<EditorKind>(index.data(EditorRole).toInt()) == EditorKind::Uuid;
    const QStringList names = model != nullptr ? fieldCompletions(*model, model->valueIndex(index)) : QStringList();
    if (names.isEmpty() && isUuid) {
        return makeUuid(parent, index, edited);
    }
    if (names.isEmpty()) {
        const bool isNumber = index.data(LeastRole).isValid() &&
                              static_cast<EditorKind>(index.data(EditorRole).toInt()) == EditorKind::Entity;
        return isNumber ? makeInteger(parent, index, edited) : makeText(parent, index, edited);
    }
    QComboBox* combo = makeCombo(parent, edited);
    combo->addItems(names);
    // Of the names that contain the text, the shortest is the closest: retention.ms before delete.retention.ms.
    QStringList closestFirst = names;
    std::stable_sort(closestFirst.begin(), closestFirst.end(),
                     [](const QString& left, const QString& right) { return left.size() < right.size(); });
    combo->completer()->setModel(new QStringListModel(closestFirst, combo));
    // Otherwise the box replaces "Orders" with its entry "orders" when editing ends.
    combo->completer()->setCaseSensitivity(Qt::CaseSensitive);
    refineCompletion(*combo, ListKind::Open);
    return combo;
}

// "UNKNOWN_TOPIC_OR_PARTITION", alone or after its number, is 3. Any other text is returned as it is.
QVariant enumerationValue(const QComboBox& combo, const QString& text) {
    const auto matches = [typed = text.simplified()](const QString& name) {
        return name.simplified().compare(typed, Qt::CaseInsensitive) == 0;
    };
    for (int item = 0; item < combo.count(); ++item) {
        if (matches(combo.itemText(item)) || matches(combo.itemText(item).section(QStringLiteral("  "), 1))) {
            return combo.itemData(item);
        }
    }
    return text;
}

using Maker = QWidget* (*)(QWidget*, const QModelIndex&, const Edited&);
struct EditorEntry {
    EditorKind kind;
    Maker make;
};
constexpr std::array<EditorEntry, 8> kEditors{{{EditorKind::Integer, makeInteger},
                                               {EditorKind::Real, makeText},
                                               {EditorKind::Text, makeEntity},
                                               {EditorKind::Uuid, makeEntity},
                                               {EditorKind::Bytes, makeBytes},
                                               {EditorKind::Enumeration, makeEnumeration},
                                               {EditorKind::Entity, makeEntity},
                                               {EditorKind::ListChoice, makeListChoice}}};

}  // namespace

QWidget* makeFieldEditor(QWidget* parent, const QModelIndex& index, const Edited& edited) {
    const auto kind = static_cast<EditorKind>(index.data(EditorRole).toInt());
    const auto found =
        std::find_if(kEditors.begin(), kEditors.end(), [&](const auto& entry) { return entry.kind == kind; });
    if (found == kEditors.end()) {
        return nullptr;
    }
    QWidget* editor = found->make(parent, index, edited);
    editor->setAccessibleName(index.siblingAtColumn(TreeColumn::Field).data().toString());
    editor->setAutoFillBackground(true);
    return editor;
}

BlobFormat blobFormatOfCell(const QModelIndex& index) {
    return static_cast<BlobFormat>(index.data(BlobFormatRole).toInt());
}

bool isChoiceCell(const QModelIndex& index) {
    return static_cast<EditorKind>(index.data(EditorRole).toInt()) == EditorKind::ListChoice &&
           index.siblingAtColumn(TreeColumn::Value).data(Qt::EditRole).typeId() == QMetaType::LongLong;
}

QVariant inputOfCell(const QModelIndex& index) {
    if (const auto invalid = asInvalidInput(index.data(InvalidInputRole))) {
        return invalid->text;
    }
    const QString text = index.data(EditTextRole).toString();
    return !text.isEmpty() || index.data(IsPlaceholderRole).toBool() ? QVariant(text) : index.data(Qt::EditRole);
}

void fillFieldEditor(QWidget* editor, const QModelIndex& index) {
    const auto invalid = asInvalidInput(index.data(InvalidInputRole));
    const bool isInvalid = invalid.has_value();
    const QVariant value = inputOfCell(index);
    if (auto* bytes = qobject_cast<BytesEditor*>(editor)) {
        if (const BlobFormat format = blobFormatOfCell(index);
            format == BlobFormat::Text || format == BlobFormat::Json) {
            bytes->setForm(BytesEditor::Form::Text);
        }
        isInvalid ? bytes->setInvalidInput(*invalid) : bytes->setBytes(value.toByteArray());
    } else if (auto* combo = qobject_cast<QComboBox*>(editor)) {
        const bool isByData = combo->property("isEnumeration").toBool() || !combo->isEditable();
        const int at = isByData ? combo->findData(value) : combo->findText(value.toString());
        if (at >= 0 && !isInvalid) {
            combo->setCurrentIndex(at);
        } else {
            combo->setEditText(value.toString());
        }
    } else if (auto* box = qobject_cast<WholeNumberBox*>(editor)) {
        box->setValueText(value.toString());
    } else if (auto* line = qobject_cast<QLineEdit*>(editor)) {
        line->setText(value.toString());
    }
    // Typing replaces a value. Views see to that for the kinds of editor that Qt has, and not for these.
    if (auto* inner = editor->findChild<QLineEdit*>();
        inner != nullptr && qobject_cast<BytesEditor*>(editor) == nullptr) {
        inner->selectAll();
    }
}

QVariant fieldEditorValue(const QWidget* editor) {
    if (const auto* bytes = qobject_cast<const BytesEditor*>(editor)) {
        return bytes->input();
    }
    if (const auto* combo = qobject_cast<const QComboBox*>(editor)) {
        if (!combo->isEditable()) {
            return combo->currentData();
        }
        const QString text = combo->currentText();
        return combo->property("isEnumeration").toBool() ? enumerationValue(*combo, text) : QVariant(text);
    }
    return editor->property("text");  // of a line edit or a number box
}

void markFieldEditor(QWidget* editor, const QModelIndex& index) {
    auto* outline = editor->findChild<ProblemOutline*>();
    outline = outline != nullptr ? outline : new ProblemOutline(*editor);
    outline->setProblem(index.data(InvalidInputRole).value<InvalidInput>().reason);
}

}  // namespace brokerscope

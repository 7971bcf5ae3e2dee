#include "ui/pages/compose/request/payload_dialog.h"

#include "ui/models/base/byte_arrays.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/request/payload_editor.h"
#include "ui/widgets/behaviour/first_size.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QShortcut>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

std::string topicOfCell(const DraftModel& draft, const QModelIndex& cell) {
    const QString topic = cell.data(PathRole).toString().section(u'.', 0, 0);
    const QModelIndex name = draft.indexOfPath(topic + QStringLiteral(".name"));
    const QString typed = name.siblingAtColumn(TreeColumn::Value).data(Qt::EditRole).toString();
    const QModelIndex id = draft.indexOfPath(topic + QStringLiteral(".topicId"));
    return (typed.isEmpty() ? id.data(EditTextRole).toString() : typed).toStdString();
}

}  // namespace

void openPayloadDialog(const ReadingContext& context, DraftModel& draft, const QModelIndex& cell, QWidget* parent) {
    constexpr QSize kSize(720, 480);
    const bool isKey = draft.rowOf(cell)->field->jsonName == "key";
    NewRecord record;
    if (!cell.data(IsNullRole).toBool()) {
        const QByteArray bytes = cell.data(Qt::EditRole).toByteArray();
        (isKey ? record.key : record.value).emplace(bytes.begin(), bytes.end());
    }
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(isKey ? PayloadEditor::tr("Edit key") : PayloadEditor::tr("Edit value"));
    auto* editor = new PayloadEditor(context, topicOfCell(draft, cell), isKey ? RecordSide::Key : RecordSide::Value,
                                     &record, dialog);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    auto* layout = new QVBoxLayout(dialog);
    layout->addWidget(editor, 1);
    layout->addWidget(buttons);
    const auto apply = [&draft, dialog, editor, target = QPersistentModelIndex(cell)] {
        editor->encode([&draft, dialog, target](const PayloadEditor::Bytes& bytes) {
            draft.endTyping();
            bytes ? draft.setData(target, arrayOf(*bytes)) : draft.editor().setNull(target, true);
            dialog->accept();
        });
    };
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, apply);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(dialog, &QDialog::rejected, editor, &PayloadEditor::cancelEncoding);
    QObject::connect(editor, &PayloadEditor::loaded, editor, qOverload<>(&QWidget::setFocus));
    new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Return), dialog, dialog, apply);
    dialog->resize(firstSize(kSize, *dialog));
    dialog->open();
}

}  // namespace brokerscope

#include "ui/widgets/behaviour/save_path.h"

#include <QFileDialog>
#include <QFileInfo>

namespace brokerscope {

QString askForSavePath(QWidget* parent, const SaveQuestion& question) {
    const QFileInfo first(question.first);
    QFileDialog dialog(parent, question.title, first.path(), question.filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setFileMode(QFileDialog::AnyFile);
    dialog.setDefaultSuffix(question.suffix);
    dialog.selectFile(first.fileName());
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

}  // namespace brokerscope

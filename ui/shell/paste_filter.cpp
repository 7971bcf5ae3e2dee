#include "ui/shell/paste_filter.h"
#include "core/base/notation/read_notation.h"
#include "core/investigation/pasted_text.h"
#include "core/investigation/text_logs/text_logs.h"
#include "ui/shell/config_questions.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>

namespace brokerscope {
namespace {

bool isAddressField(const QObject* object) {
    return object != nullptr && object->objectName() == u"address";
}

// An address list has a dot or a colon unless it is one short name, and the id of a container has 12 hex digits.
bool clipboardHoldsBytes() {
    constexpr qsizetype kMinByteLetters = 20;
    const QString text = QApplication::clipboard()->text().trimmed();
    const bool mayBeAddress =
        !text.contains(u'\n') && (text.contains(u'.') || text.contains(u':') || text.contains(u'-'));
    return text.size() >= kMinByteLetters && !mayBeAddress && readNotation(text.toStdString(), {}).has_value();
}

bool clipboardHoldsLog() {
    const QByteArray text = QApplication::clipboard()->text().trimmed().toUtf8();
    const MemoryByteSource source(ByteBuffer(text.begin(), text.end()));
    return (text.toInt() == 0 && isKnownErrorText(SchemaRegistry::embedded(), text.toStdString())) ||
           hasGroupStatements(source) || (text.contains('\n') && isTextLog(source));
}

}  // namespace

PasteFilter::PasteFilter(QWidget& window, Workspace& workspace, QLineEdit& search) : QObject(&window) {
    QList<QLineEdit*> fields = window.findChildren<QLineEdit*>(QStringLiteral("address"));
    fields.append(&search);
    for (QLineEdit* field : fields) {
        divertConfigText(*field, [&workspace](const QString& text) { workspace.openText(text); });
    }
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget* /*before*/, QWidget* focused) {
        auto* box = qobject_cast<QComboBox*>(focused);
        if (((box != nullptr && !box->isEditable()) || isAddressField(focused)) && focused->window() == parent()) {
            focused->installEventFilter(this);
        }
    });
}

bool PasteFilter::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Paste)) {
        return false;
    }
    if (isAddressField(watched) && !clipboardHoldsLog() && !clipboardHoldsBytes() &&
        !isConfigText(QApplication::clipboard()->text().toStdString())) {
        return false;
    }
    event->ignore();
    return true;
}

}  // namespace brokerscope

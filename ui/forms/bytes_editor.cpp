#include "ui/forms/bytes_editor.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/value_format.h"
#include "ui/style/icons.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/whole_text.h"

#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPointer>
#include <QShortcut>
#include <QToolButton>

namespace brokerscope {
namespace {

constexpr qint64 kLargestFile = 16 * 1048576;  // bytes

}  // namespace

std::optional<QByteArray> BytesEditor::read(const QString& text, Form form) {
    switch (form) {
        case BytesEditor::Form::Hex: {
            const auto bytes = fromHex(text.toStdString());
            return bytes ? std::optional(arrayOf(*bytes)) : std::nullopt;
        }
        case BytesEditor::Form::Base64: {
            const auto bytes = fromBase64(text.trimmed().toStdString());
            return bytes ? std::optional(arrayOf(*bytes)) : std::nullopt;
        }
        case BytesEditor::Form::Text:
            break;
    }
    return text.toUtf8();
}

BytesEditor::BytesEditor(QWidget* parent)
    : QWidget(parent), m_form(new QComboBox), m_text(new QLineEdit), m_file(new QToolButton), m_drop(new QToolButton) {
    m_form->addItems({tr("hex"), tr("base64"), tr("text")});
    m_form->setAccessibleName(tr("Input format of the bytes"));
    m_form->setFocusPolicy(Qt::ClickFocus);
    followMonospaceFont(*m_text);
    keepWholeText(*m_text);
    m_text->setAccessibleName(tr("Bytes"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_form);
    layout->addWidget(m_drop);
    layout->addWidget(m_file);
    m_file->setIcon(icon(QStringLiteral("open")));
    m_file->setAutoRaise(true);
    m_file->setFocusPolicy(Qt::ClickFocus);
    m_file->setAccessibleName(tr("Load bytes from a file"));
    connect(m_file, &QToolButton::clicked, this, &BytesEditor::takeFile);
    m_drop->setIcon(icon(QStringLiteral("close")));
    m_drop->setAutoRaise(true);
    m_drop->setFocusPolicy(Qt::ClickFocus);
    m_drop->setAccessibleName(tr("Discard these bytes"));
    m_drop->hide();
    connect(m_drop, &QToolButton::clicked, this, [this] {
        setBytes({});
        Q_EMIT edited();
    });
    setFocusProxy(m_text);
    setAutoFillBackground(true);
    connect(m_text, &QLineEdit::textEdited, this, &BytesEditor::textChanged);
    connect(m_form, &QComboBox::currentIndexChanged, this, [this] { m_isInvalid ? textChanged() : showBytes(); });
    setUpKeys();
}

// Tab leaves an editor within a form, so that its other parts cannot be reached by it.
void BytesEditor::setUpKeys() {
    const auto add = [this](QWidget* part, const QKeySequence& keys, auto handler) {
        connect(new QShortcut(keys, m_text, nullptr, nullptr, Qt::WidgetShortcut), &QShortcut::activated, this,
                handler);
        part->setToolTip(tr("%1 (%2)").arg(part->accessibleName(), keys.toString(QKeySequence::NativeText)));
    };
    add(m_form, Qt::Key_F2, [this] { m_form->setCurrentIndex((m_form->currentIndex() + 1) % m_form->count()); });
    add(m_file, Qt::Key_F3, [this] { takeFile(); });
    add(m_drop, Qt::SHIFT | Qt::Key_F3, [this] { m_drop->click(); });
}

QString BytesEditor::written(const QByteArray& bytes, Form form) {
    switch (form) {
        case Form::Hex:
            return QString::fromLatin1(bytes.toHex(' '));
        case Form::Base64:
            return QString::fromStdString(toBase64(viewOf(bytes)));
        case Form::Text:
            break;
    }
    return QString::fromUtf8(bytes);
}

void BytesEditor::setBytes(const QByteArray& bytes) {
    if (this->bytes() == bytes) {
        return;  // keeps the cursor and how the text is spaced
    }
    m_bytes = bytes;
    showBytes();
}

InvalidInput BytesEditor::invalidInput(const QString& text, Form form) {
    return {text,
            form == Form::Hex ? tr("Enter pairs of hex digits, or select another format.")
                              : tr("Enter base64, or select another format."),
            static_cast<int>(form)};
}

QVariant BytesEditor::input() const {
    const auto value = bytes();
    return value ? QVariant(*value) : QVariant::fromValue(invalidInput(m_text->text(), form()));
}

void BytesEditor::setInvalidInput(const InvalidInput& input) {
    setBytes({});
    setForm(static_cast<Form>(input.format));
    m_text->setText(input.text);
    m_isInvalid = true;
}

void BytesEditor::showBytes() {
    m_isInvalid = false;
    if (form() == Form::Text && read(written(m_bytes, Form::Text), Form::Text) != m_bytes) {
        setForm(Form::Hex);  // which shows them
        return;
    }
    const bool isLong = m_bytes.size() > kLongest;
    m_text->setReadOnly(isLong);
    m_form->setVisible(!isLong);
    m_drop->setVisible(isLong);
    m_text->setText(isLong ? tr("%1, too large to edit here")
                                 .arg(countText(static_cast<std::uint64_t>(m_bytes.size()), tr("byte"), tr("bytes")))
                           : written(m_bytes, form()));
}

std::optional<QByteArray> BytesEditor::bytes() const {
    if (m_text->isReadOnly()) {
        return m_bytes;
    }
    return read(m_text->text(), form());
}

void BytesEditor::setForm(Form form) {
    m_form->setCurrentIndex(static_cast<int>(form));
}

BytesEditor::Form BytesEditor::form() const {
    return static_cast<Form>(m_form->currentIndex());
}

void BytesEditor::textChanged() {
    const auto now = bytes();
    m_isInvalid = !now;
    if (now) {
        m_bytes = *now;
    }
    Q_EMIT edited();
}

std::optional<QByteArray> BytesEditor::askForFile(QWidget* parent, QString& failure) {
    // On the heap, because a cell's editor may be deleted while its dialog is open.
    const QPointer dialog = new QFileDialog(parent, tr("Load bytes from a file"));
    dialog->setFileMode(QFileDialog::ExistingFile);
    const bool isAccepted = dialog->exec() == QDialog::Accepted;
    const QString path = isAccepted && dialog != nullptr ? dialog->selectedFiles().value(0) : QString();
    delete dialog.data();
    if (path.isEmpty()) {
        return std::nullopt;
    }
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        failure = tr("Cannot read %1: %2.").arg(path, file.errorString());
        return std::nullopt;
    }
    if (file.size() > kLargestFile) {
        failure = tr("%1 is larger than %2 MiB.").arg(path).arg(kLargestFile / 1048576);
        return std::nullopt;
    }
    return file.readAll();
}

void BytesEditor::takeFile() {
    QString failure;
    const QPointer self(this);
    const auto bytes = askForFile(this, failure);
    if (self == nullptr) {
        return;
    }
    if (bytes) {
        setBytes(*bytes);
        Q_EMIT edited();
    }
    m_text->setToolTip(failure);
}

}  // namespace brokerscope

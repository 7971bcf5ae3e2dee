#include "ui/pages/compose/collections/collection_file_editor.h"

#include "core/base/files/output_file.h"
#include "core/base/files/text_decoder.h"
#include "core/base/strings/ascii.h"
#include "core/requests/collections/collection.h"
#include "core/schema/schema_registry.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/message_bar.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kFileEditorSize{820, 560};

// For each error code of the newest version, and each value that may be handed on.
void addAnswerLines(const StructLayout& structure, const QString& path, QStringList& lines) {
    for (const FieldLayout& field : structure.fields) {
        const QString name = QString::fromStdString(field.spec->jsonName);
        if (field.structure != nullptr) {
            addAnswerLines(*field.structure, path + name + QLatin1String(field.spec->isArray ? "[]." : "."), lines);
        } else if (name == u"errorCode") {
            lines.append(QStringLiteral("expect: %1errorCode == NONE").arg(path));
            lines.append(QStringLiteral("retry: while %1errorCode != NONE for 30s").arg(path));
        } else if (!path.contains(u'[') && (name.endsWith(u"Id") || name.endsWith(u"Epoch"))) {
            lines.append(QStringLiteral("set: %2 = %1%2").arg(path, name));
        }
    }
}

QStringList sampleLines(const SchemaRegistry& registry, const QByteArray& text) {
    QStringList lines{QStringLiteral("expect: failure == CONNECTION_CLOSED"), QStringLiteral("expect: latency < 1s"),
                      QStringLiteral("on-failure: continue"), QStringLiteral("pieces: 8 every 10ms"),
                      QStringLiteral("negotiation: no")};
    const auto file = RequestFile::parse(text.toStdString());
    for (const HeaderLine& line : file ? file->headers() : std::vector<HeaderLine>()) {
        const ApiInfo* api = equalIgnoringCase(line.key, "api") ? registry.apiByName(line.value) : nullptr;
        if (const auto answer =
                api != nullptr ? registry.response(api->key, api->response.max).value_or(nullptr) : nullptr) {
            addAnswerLines(*answer->root, QStringLiteral("response."), lines);
        }
    }
    lines.sort();
    return lines;
}

// As much as a collection takes of it; empty where it cannot be read.
QByteArray collectionFileBytes(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly)
               ? file.read(std::min(file.size(), static_cast<qint64>(CollectionLimits().fileBytes)))
               : QByteArray();
}

}  // namespace

CollectionFileEditor::CollectionFileEditor(const SchemaRegistry& registry, const QString& path,
                                           const QString& firstText, QWidget* parent)
    : QDialog(parent)
    , m_path(path)
    , m_read(collectionFileBytes(path))
    , m_text(new QPlainTextEdit(this))
    , m_messages(new MessageBar(this)) {
    const QFileInfo file(path);
    setWindowTitle(file.fileName());
    m_text->setAccessibleName(tr("Text of %1").arg(file.fileName()));
    m_text->setTabChangesFocus(true);
    const auto text = decodeText(m_read.toStdString(), NonUtf8::Refuse);
    m_text->setPlainText(file.exists() ? QString::fromStdString(text.value_or(m_read.toStdString())) : firstText);
    followMonospaceFont(*m_text);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, this);
    buttons->button(QDialogButtonBox::Save)->setShortcut(QKeySequence::Save);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    if (m_read.size() != file.size() || !text) {
        m_messages->showMessage(StatusKind::Error,
                                tr("The file cannot be read completely as UTF-8 and will not be modified."));
        buttons->button(QDialogButtonBox::Save)->setEnabled(false);
    }
    auto* below = new QHBoxLayout;
    if (path.toStdString().ends_with(kRequestSuffix)) {
        below->addWidget(makeSamples(sampleLines(registry, m_text->toPlainText().toUtf8())));
    }
    below->addWidget(buttons, 1);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_messages);
    layout->addLayout(below);
    resize(firstSize(kFileEditorSize, *this));
}

QWidget* CollectionFileEditor::makeSamples(const QStringList& lines) {
    auto* button = new QPushButton(tr("Add line"), this);
    button->setAutoDefault(false);
    button->setMenu(new QMenu(button));
    for (const QString& line : lines) {
        button->menu()->addAction(line, this, [this, line] { addLine(line); });
    }
    return button;
}

// Behind the last header line, where those can be read.
void CollectionFileEditor::addLine(const QString& line) {
    QTextCursor cursor = m_text->textCursor();
    const auto file = RequestFile::parse(m_text->toPlainText().toStdString());
    if (file && !file->headers().empty()) {
        cursor.setPosition(
            static_cast<int>(QString::fromStdString(file->text().substr(0, file->headers().back().begin)).size()));
    }
    cursor.movePosition(QTextCursor::EndOfBlock);
    cursor.insertText(u'\n' + line);
    m_text->setTextCursor(cursor);
    m_text->setFocus();
}

QString CollectionFileEditor::write() const {
    if (collectionFileBytes(m_path) != m_read) {
        return tr("the file was modified by another program");
    }
    // Plain text has blanks in the place of those that do not break.
    const QLatin1String lineEnd(m_read.contains('\r') ? "\r\n" : "\n");
    const QByteArray bytes = m_text->document()
                                 ->toRawText()
                                 .replace(QChar::ParagraphSeparator, lineEnd)
                                 .replace(QChar::LineSeparator, lineEnd)
                                 .toUtf8();
    QDir().mkpath(QFileInfo(m_path).path());
    const auto saved = saveFile(m_path.toStdString(), viewOf(bytes));
    return saved ? QString() : QString::fromStdString(saved.error().text());
}

void CollectionFileEditor::goToLine(std::size_t line) {
    if (const QTextBlock block = m_text->document()->findBlockByNumber(static_cast<int>(line) - 1); block.isValid()) {
        m_text->setTextCursor(QTextCursor(block));
    }
}

void CollectionFileEditor::accept() {
    if (const QString problem = write(); problem.isEmpty()) {
        QDialog::accept();
    } else {
        m_messages->showMessage(StatusKind::Error, tr("Not saved: %1.").arg(problem));
    }
}

void CollectionFileEditor::reject() {
    if (!m_text->document()->isModified()) {
        QDialog::reject();
        return;
    }
    m_text->document()->setModified(false);
    m_messages->showMessage(StatusKind::Warning, tr("There are unsaved changes."), tr("Cancel again to discard them."));
}

}  // namespace brokerscope

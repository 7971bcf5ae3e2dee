#include "ui/pages/compose/collections/collection_files.h"

#include "core/requests/collections/request_file_changes.h"
#include "core/requests/collections/request_writing.h"
#include "core/requests/files/request_secrets.h"
#include "ui/pages/compose/collections/collection_file_editor.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"

#include <QDir>
#include <QRegularExpression>
#include <QTreeView>

namespace brokerscope {
namespace {

// What the user must agree to before the file is written; empty: nothing.
QStringList objectionsToSaving(const std::string& file, const EditedRequest& edited, const NewRequestFile& written,
                               const ComposedRequest& request, const SchemaRegistry& registry) {
    QStringList objections;
    if (revealsSecret(written.file.text(), request, registry) &&
        (edited.path() != file || !revealsSecret(edited.text(), edited.request(), registry))) {
        objections.append(CollectionFiles::tr("The file would contain a secret. To keep it out, replace it with a "
                                              "variable such as {{password}}."));
    }
    QStringList paths;
    std::ranges::transform(written.lost, std::back_inserter(paths), &QString::fromStdString);
    if (!paths.isEmpty()) {
        objections.append(
            CollectionFiles::tr("The text format cannot represent: %1.").arg(paths.join(QStringLiteral(", "))));
    }
    return objections;
}

// "list-offsets.request", or "list-offsets-2.request" if that exists.
QString unusedRequestPath(const QDir& folder, const ApiInfo* api) {
    static const QRegularExpression kInnerCapital(QStringLiteral("(?<=[a-z])([A-Z])"));
    const QString name = QString::fromStdString(api != nullptr ? api->name : "bytes")
                             .replace(kInnerCapital, QStringLiteral("-\\1"))
                             .toLower();
    QString file = name + QLatin1String(kRequestSuffix.data(), kRequestSuffix.size());
    for (int number = 2; folder.exists(file); ++number) {
        file =
            QStringLiteral("%1-%2").arg(name).arg(number) + QLatin1String(kRequestSuffix.data(), kRequestSuffix.size());
    }
    return folder.filePath(file);
}

// What the file would lose that no one sees in the form; empty: nothing.
QString whatIsReplaced(const EditedRequest& edited, const ComposedRequest& request, const SchemaRegistry& registry) {
    const ComposedRequest& before = edited.request();
    const QString title = requestTitle(edited.path());
    if (request.raw) {
        return before.raw ? QString()
                          : CollectionFiles::tr("Raw bytes will replace the fields and comments of %1.").arg(title);
    }
    if (before.raw || before.apiKey == request.apiKey) {
        return {};
    }
    const ApiInfo* api = registry.api(request.apiKey);
    return CollectionFiles::tr("%1 is a request for a different API. The form contains %2.")
        .arg(title, api ? QString::fromStdString(api->name) : CollectionFiles::tr("API %1").arg(request.apiKey));
}

}  // namespace

CollectionFiles::CollectionFiles(CollectionPanel& panel, const SchemaRegistry& registry)
    : QObject(&panel), m_panel(panel), m_registry(registry), m_messages(panel.messages()) {}

void CollectionFiles::save() {
    const auto request = m_panel.composed();
    if (!m_panel.link().file) {
        saveAs();
    } else if (request) {
        const QString what = whatIsReplaced(*m_panel.link().file, *request, m_registry);
        if (what.isEmpty()) {
            saveOver();
        } else {
            askToReplace(what);
        }
    }
}

void CollectionFiles::askToReplace(const QString& what) {
    m_messages.showMessage(StatusKind::Warning, what);
    connect(m_messages.addAction(tr("Replace")), &QPushButton::clicked, this, [this] {
        m_messages.clear();
        if (m_panel.link().file) {
            saveOver();
        }
    });
    addSaveAs();
}

void CollectionFiles::addSaveAs() {
    connect(m_messages.addAction(tr("Save as…")), &QPushButton::clicked, this, [this] {
        m_messages.clear();
        saveAs();
    });
}

// The file may have been changed by another program since it was opened: that is not ours to throw away.
void CollectionFiles::saveOver() {
    if (!m_maySave()) {
        return;
    }
    const auto request = m_panel.composed();
    if (!request) {
        return;
    }
    if (!m_panel.link().file->isUnchanged()) {
        m_messages.showMessage(StatusKind::Warning,
                               tr("Not saved: %1 was modified by another program after it was opened.")
                                   .arg(requestTitle(m_panel.link().file->path())),
                               tr("Save the request under another name, or reopen the file."));
        addSaveAs();
        return;
    }
    // The path is copied, because saving replaces the link's file.
    saveInto(std::string(m_panel.link().file->path()), m_panel.link().file->clone(), *request);
}

// `edited` gives its comments and expectations.
void CollectionFiles::saveInto(const std::string& file, EditedRequest edited, const ComposedRequest& request) {
    const auto written = edited.asSaved(request, m_panel.link().assertions, m_registry);
    const QStringList objections =
        written ? objectionsToSaving(file, edited, *written, request, m_registry) : QStringList();
    if (objections.isEmpty()) {
        writeInto(file, std::move(edited), request);
        return;
    }
    m_messages.showMessage(StatusKind::Warning, tr("Not saved: %1.").arg(requestTitle(file)), objections.join(u'\n'));
    const auto asked = std::make_shared<EditedRequest>(std::move(edited));
    const auto saveAnyway = [this, file, asked, form = m_panel.formText()] {
        m_messages.clear();
        // The question was about this request, and about the file as it was.
        const auto now = form == m_panel.formText() ? m_panel.composed() : std::nullopt;
        if (now && (asked->path() != file || asked->isUnchanged())) {
            writeInto(file, asked->clone(), *now);
        } else {
            m_messages.showMessage(StatusKind::Warning,
                                   tr("Not saved: the request or its file has changed meanwhile."));
        }
    };
    m_saveAnyway = m_messages.addAction(tr("Save anyway"));
    connect(m_saveAnyway, &QPushButton::clicked, this, saveAnyway);
}

// Undo leaves the form as it is: that has an undo of its own.
void CollectionFiles::writeInto(const std::string& file, EditedRequest edited, const ComposedRequest& request) {
    FileChange change(file);
    const bool isOtherFile = !m_panel.link().isOf(file);
    if (const auto saved = edited.save(file, request, m_panel.link().assertions, m_registry); !saved) {
        m_panel.showError(saved.error());
        return;
    }
    const auto before =
        std::make_shared<std::optional<EditedRequest>>(std::exchange(m_panel.link().file, std::move(edited)));
    const std::string formBefore = std::exchange(m_panel.link().savedForm, m_panel.formText());
    Q_EMIT m_panel.linkChanged();
    m_messages.clear();
    m_panel.readSaved(file);
    if (!change.finish()) {
        return;
    }
    if (m_messages.isHidden()) {
        // A plain save shows no bar, but screen readers announce it and it can be undone.
        const bool isReplaced = isOtherFile && change.hasReplaced();
        const QString sentence = isReplaced ? tr("Replaced %1.") : tr("Saved %1.");
        m_messages.showMessage(StatusKind::Info, sentence.arg(requestTitle(file)));
        m_messages.setVisible(isReplaced);
    }
    offerUndo(change, [this, before, formBefore, file, collection = m_panel.path()] {
        m_panel.setPath(collection);  // a file elsewhere has opened its own folder
        if (m_panel.link().isOf(file)) {
            m_panel.link().file.swap(*before);
            m_panel.link().savedForm = formBefore;
        }
        m_panel.read(m_panel.link().file ? m_panel.link().file->path() : file);
    });
}

// Beside the message that is shown. `afterwards` is called once the file is as it was.
void CollectionFiles::offerUndo(const FileChange& change, std::function<void()> afterwards) {
    connect(m_messages.addUndo(), &QPushButton::clicked, this, [this, change, afterwards = std::move(afterwards)] {
        m_messages.clear();
        const auto undone = change.undo();
        undone ? afterwards() : m_panel.showError(undone.error());
    });
}

void CollectionFiles::saveAs() {
    if (!m_maySave()) {
        return;
    }
    const auto request = m_panel.composed();
    const ApiInfo* api = request ? m_registry.api(request->apiKey) : nullptr;
    // The file's folder becomes the collection, which the whole home folder must not.
    const QDir folder(m_panel.path().isEmpty() ? QDir::home().filePath(QStringLiteral("kafka-requests"))
                                               : m_panel.folderToSaveIn());
    const bool isNewFolder = !folder.exists() && QDir().mkdir(folder.path());
    const QString first =
        m_panel.link().file ? QString::fromStdString(m_panel.link().file->path()) : unusedRequestPath(folder, api);
    const QString path =
        askForSavePath(&m_panel, {tr("Save request"), first, tr("Requests (*.request)"), QStringLiteral("request")});
    if (!path.isEmpty()) {
        saveAs(path);
    }
    if (isNewFolder) {
        QDir().rmdir(folder.path());  // unless the file is in it
    }
}

void CollectionFiles::saveAs(const QString& path) {
    if (!m_maySave()) {
        return;
    }
    const QFileInfo info(path);
    const auto name = requestFileName(info.fileName().toStdString());
    const auto request = m_panel.composed();
    if (!name) {
        m_panel.showError(name.error());
    }
    if (!name || !request) {
        return;
    }
    const std::string target = info.path().toStdString() + '/' + *name;
    // A copy keeps the comments and expectations of the request that it is made from.
    const bool isCopy =
        m_panel.link().file && m_panel.link().file->request().apiKey == request->apiKey && !request->raw;
    saveInto(target, isCopy ? m_panel.link().file->clone() : EditedRequest(), *request);
}

void CollectionFiles::rename(const std::string& file, const QString& name) {
    const auto fileName = requestFileName(name.toStdString());
    const std::string to = QFileInfo(QString::fromStdString(file)).path().toStdString() + '/' + fileName.value_or("");
    const auto move = [this](const std::string& before, const std::string& after) {
        m_messages.clear();
        if (const auto renamed = renameRequestFile(before, after); !renamed) {
            m_panel.showError(renamed.error());
            return false;
        }
        for (const auto& link : m_panel.links()) {
            if (link->isOf(before)) {
                link->file->setPath(after);
            }
        }
        m_panel.read(after);
        return true;
    };
    if (!fileName) {
        m_panel.showError(fileName.error());
    } else if (move(file, to)) {
        m_messages.showMessage(StatusKind::Info, tr("Renamed %1 to %2.").arg(requestTitle(file), requestTitle(to)));
        connect(m_messages.addUndo(), &QPushButton::clicked, this, [move, file, to] { move(to, file); });
    }
}

void CollectionFiles::askToDelete() {
    const std::string file = m_panel.chosenFile();
    if (file.empty()) {
        return;
    }
    m_messages.showMessage(StatusKind::Warning, tr("Delete the file %1?").arg(QString::fromStdString(file)));
    connect(m_messages.addAction(tr("Delete %1").arg(requestTitle(file))), &QPushButton::clicked, this, [this, file] {
        m_messages.clear();
        FileChange change(file);
        if (const auto deleted = deleteRequestFile(file); !deleted) {
            m_panel.showError(deleted.error());
            return;
        }
        const auto edited = std::make_shared<std::optional<EditedRequest>>();
        if (m_panel.link().isOf(file)) {
            edited->swap(m_panel.link().file);
        }
        m_panel.read();
        if (!change.finish()) {
            return;
        }
        m_messages.showMessage(StatusKind::Info, tr("Deleted %1.").arg(requestTitle(file)));
        m_panel.tree().setFocus();
        offerUndo(change, [this, edited, form = m_panel.formText(), file] {
            if (!m_panel.link().file && form == m_panel.formText()) {
                edited->swap(m_panel.link().file);
            }
            m_panel.read(file);
        });
    });
}

void CollectionFiles::editText(const std::string& file, const QString& firstText, std::size_t line) {
    if (file.empty()) {
        return;
    }
    if (m_panel.link().isOf(file) && m_panel.hasUnsavedChanges()) {
        m_messages.showMessage(StatusKind::Warning, tr("%1 has unsaved changes.").arg(requestTitle(file)));
        connect(m_messages.addAction(tr("Save changes")), &QPushButton::clicked, this, [this, file] {
            save();
            if (!m_panel.hasUnsavedChanges()) {
                editText(file);
            }
        });
        connect(m_messages.addAction(tr("Discard changes")), &QPushButton::clicked, this, [this, file] {
            m_messages.clear();
            m_panel.link().savedForm = m_panel.formText();
            editText(file);
        });
        return;
    }
    auto* editor = new CollectionFileEditor(m_registry, QString::fromStdString(file), firstText, &m_panel);
    editor->setAttribute(Qt::WA_DeleteOnClose);
    // The editor saves only a file that is still as it found it.
    connect(editor, &QDialog::accepted, this, [this, change = FileChange(file)] { takeEdited(change); });
    editor->goToLine(line);
    editor->open();
}

void CollectionFiles::takeEdited(FileChange change) {
    const std::string& file = change.path();
    m_messages.clear();
    m_panel.readEdited(file);
    if (change.finish()) {
        m_messages.showMessage(StatusKind::Info, tr("Saved %1.").arg(requestTitle(file)));
        offerUndo(change, [this, file] { m_panel.readEdited(file); });
    }
}

}  // namespace brokerscope

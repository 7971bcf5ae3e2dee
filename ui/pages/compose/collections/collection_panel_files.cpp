#include "core/requests/collections/collection_template.h"
#include "core/requests/collections/file_change.h"
#include "core/requests/collections/request_file_changes.h"
#include "core/requests/collections/request_writing.h"
#include "core/requests/files/request_secrets.h"
#include "ui/pages/compose/collections/collection_file_editor.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"

#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QPushButton>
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
        objections.append(CollectionPanel::tr("The file would contain a secret. To keep it out, replace it with a "
                                              "variable such as {{password}}."));
    }
    QStringList paths;
    std::ranges::transform(written.lost, std::back_inserter(paths), &QString::fromStdString);
    if (!paths.isEmpty()) {
        objections.append(
            CollectionPanel::tr("The text format cannot represent: %1.").arg(paths.join(QStringLiteral(", "))));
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
                          : CollectionPanel::tr("Raw bytes will replace the fields and comments of %1.").arg(title);
    }
    if (before.raw || before.apiKey == request.apiKey) {
        return {};
    }
    const ApiInfo* api = registry.api(request.apiKey);
    return CollectionPanel::tr("%1 is a request for a different API. The form contains %2.")
        .arg(title, api ? QString::fromStdString(api->name) : CollectionPanel::tr("API %1").arg(request.apiKey));
}

}  // namespace

void CollectionPanel::save() {
    const auto request = m_composed();
    if (!m_link->file) {
        saveAs();
    } else if (request) {
        const QString what = whatIsReplaced(*m_link->file, *request, m_context.registry());
        if (what.isEmpty()) {
            saveOver();
        } else {
            askToReplace(what);
        }
    }
}

void CollectionPanel::askToReplace(const QString& what) {
    m_messages->showMessage(StatusKind::Warning, what);
    connect(m_messages->addAction(tr("Replace")), &QPushButton::clicked, this, [this] {
        m_messages->clear();
        if (m_link->file) {
            saveOver();
        }
    });
    addSaveAs();
}

void CollectionPanel::addSaveAs() {
    connect(m_messages->addAction(tr("Save as…")), &QPushButton::clicked, this, [this] {
        m_messages->clear();
        saveAs();
    });
}

// The file may have been changed by another program since it was opened: that is not ours to throw away.
void CollectionPanel::saveOver() {
    if (!m_maySave()) {
        return;
    }
    const auto request = m_composed();
    if (!request) {
        return;
    }
    if (!m_link->file->isUnchanged()) {
        m_messages->showMessage(StatusKind::Warning,
                                tr("Not saved: %1 was modified by another program after it was opened.")
                                    .arg(requestTitle(m_link->file->path())),
                                tr("Save the request under another name, or reopen the file."));
        addSaveAs();
        return;
    }
    saveInto(m_link->file->path(), m_link->file->clone(), *request);
}

// `edited` gives its comments and expectations.
void CollectionPanel::saveInto(std::string file, EditedRequest edited, const ComposedRequest& request) {
    const auto written = edited.asSaved(request, m_link->assertions, m_context.registry());
    const QStringList objections =
        written ? objectionsToSaving(file, edited, *written, request, m_context.registry()) : QStringList();
    if (objections.isEmpty()) {
        writeInto(std::move(file), std::move(edited), request);
        return;
    }
    m_messages->showMessage(StatusKind::Warning, tr("Not saved: %1.").arg(requestTitle(file)), objections.join(u'\n'));
    const auto asked = std::make_shared<EditedRequest>(std::move(edited));
    const auto saveAnyway = [this, file, asked, form = formText()] {
        m_messages->clear();
        // The question was about this request, and about the file as it was.
        const auto now = form == formText() ? m_composed() : std::nullopt;
        if (now && (asked->path() != file || asked->isUnchanged())) {
            writeInto(file, asked->clone(), *now);
        } else {
            m_messages->showMessage(StatusKind::Warning,
                                    tr("Not saved: the request or its file has changed meanwhile."));
        }
    };
    m_saveAnyway = m_messages->addAction(tr("Save anyway"));
    connect(m_saveAnyway, &QPushButton::clicked, this, saveAnyway);
}

// Undo leaves the form as it is: that has an undo of its own.
void CollectionPanel::writeInto(std::string file, EditedRequest edited, const ComposedRequest& request) {
    FileChange change(file);
    const bool isOtherFile = !m_link->file || m_link->file->path() != file;
    if (const auto saved = edited.save(file, request, m_link->assertions, m_context.registry()); !saved) {
        tell(saved.error());
        return;
    }
    const auto before = std::make_shared<std::optional<EditedRequest>>(std::exchange(m_link->file, std::move(edited)));
    const std::string formBefore = std::exchange(m_link->savedForm, formText());
    Q_EMIT linkChanged();
    if (m_path.isEmpty()) {
        m_path = QFileInfo(QString::fromStdString(file)).path();
    }
    m_messages->clear();
    readSaved(file);
    if (!change.finish()) {
        return;
    }
    if (m_messages->isHidden()) {
        // A plain save shows no bar, but screen readers announce it and it can be undone.
        const bool isReplaced = isOtherFile && change.hasReplaced();
        const QString sentence = isReplaced ? tr("Replaced %1.") : tr("Saved %1.");
        m_messages->showMessage(StatusKind::Info, sentence.arg(requestTitle(file)));
        m_messages->setVisible(isReplaced);
    }
    offerUndo(change, [this, before, formBefore, file, collection = m_path] {
        m_path = collection;  // a file elsewhere has opened its own folder
        if (m_link->file && m_link->file->path() == file) {
            m_link->file.swap(*before);
            m_link->savedForm = formBefore;
        }
        read(m_link->file ? m_link->file->path() : file);
    });
}

// Beside the message that is shown. `afterwards` is called once the file is as it was.
void CollectionPanel::offerUndo(const FileChange& change, std::function<void()> afterwards) {
    connect(m_messages->addUndo(), &QPushButton::clicked, this, [this, change, afterwards = std::move(afterwards)] {
        m_messages->clear();
        const auto undone = change.undo();
        undone ? afterwards() : tell(undone.error());
    });
}

QString CollectionPanel::folderToSaveIn() {
    if (m_path.isEmpty()) {
        return QFileDialog::getExistingDirectory(this, tr("Select collection folder"));
    }
    const QFileInfo open(m_path);
    return open.isDir() ? m_path : open.path();
}

void CollectionPanel::addTemplate(const CollectionTemplate& chain) {
    const QString folder = folderToSaveIn();
    if (folder.isEmpty()) {
        return;
    }
    if (const auto first = writeTemplate(chain, folder.toStdString())) {
        m_messages->clear();
        m_path = folder;
        read(*first);
    } else {
        tell(first.error());
    }
}

void CollectionPanel::saveAs() {
    if (!m_maySave()) {
        return;
    }
    const auto request = m_composed();
    const ApiInfo* api = request ? m_context.registry().api(request->apiKey) : nullptr;
    // The file's folder becomes the collection, which the whole home folder must not.
    const QDir folder(m_path.isEmpty() ? QDir::home().filePath(QStringLiteral("kafka-requests")) : folderToSaveIn());
    const bool isNewFolder = !folder.exists() && QDir().mkdir(folder.path());
    const QString first = m_link->file ? QString::fromStdString(m_link->file->path()) : unusedRequestPath(folder, api);
    const QString path =
        askForSavePath(this, {tr("Save request"), first, tr("Requests (*.request)"), QStringLiteral("request")});
    if (!path.isEmpty()) {
        saveAs(path);
    }
    if (isNewFolder) {
        QDir().rmdir(folder.path());  // unless the file is in it
    }
}

void CollectionPanel::saveAs(const QString& path) {
    if (!m_maySave()) {
        return;
    }
    const QFileInfo info(path);
    const auto name = requestFileName(info.fileName().toStdString());
    const auto request = m_composed();
    if (!name) {
        tell(name.error());
    }
    if (!name || !request) {
        return;
    }
    const std::string target = info.path().toStdString() + '/' + *name;
    // A copy keeps the comments and expectations of the request that it is made from.
    const bool isCopy = m_link->file && m_link->file->request().apiKey == request->apiKey && !request->raw;
    saveInto(target, isCopy ? m_link->file->clone() : EditedRequest(), *request);
}

// Only the tree: the form may have been changed meanwhile, and its answer is still looked at.
void CollectionPanel::readSaved(const std::string& file) {
    m_reading.start(
        this,
        [root = m_path.toStdString(), terms = terms()](const CancelToken& /*cancel*/) {
            return readCollection(root, terms);
        },
        [this, file](const Result<std::shared_ptr<const ReadCollection>>& read) {
            if (!read) {
                tell(read.error());
                return;
            }
            takeRead(*read, file);
            const QString folder = QFileInfo(QString::fromStdString(file)).path();
            if (!m_model->indexOf(file).isValid() && folder != m_path) {
                m_path = folder;
                readSaved(file);
            }
        });
}

void CollectionPanel::rename(const std::string& file, const QString& name) {
    const auto fileName = requestFileName(name.toStdString());
    const std::string to = QFileInfo(QString::fromStdString(file)).path().toStdString() + '/' + fileName.value_or("");
    const auto move = [this](const std::string& before, const std::string& after) {
        m_messages->clear();
        if (const auto renamed = renameRequestFile(before, after); !renamed) {
            tell(renamed.error());
            return false;
        }
        for (const auto& link : m_links) {
            if (link->file && link->file->path() == before) {
                link->file->setPath(after);
            }
        }
        read(after);
        return true;
    };
    if (!fileName) {
        tell(fileName.error());
    } else if (move(file, to)) {
        m_messages->showMessage(StatusKind::Info, tr("Renamed %1 to %2.").arg(requestTitle(file), requestTitle(to)));
        connect(m_messages->addUndo(), &QPushButton::clicked, this, [move, file, to] { move(to, file); });
    }
}

void CollectionPanel::askToDelete() {
    const std::string file = chosenFile();
    if (file.empty()) {
        return;
    }
    m_messages->showMessage(StatusKind::Warning, tr("Delete the file %1?").arg(QString::fromStdString(file)));
    connect(m_messages->addAction(tr("Delete %1").arg(requestTitle(file))), &QPushButton::clicked, this, [this, file] {
        m_messages->clear();
        FileChange change(file);
        if (const auto deleted = deleteRequestFile(file); !deleted) {
            tell(deleted.error());
            return;
        }
        const auto edited = std::make_shared<std::optional<EditedRequest>>();
        if (m_link->file && m_link->file->path() == file) {
            edited->swap(m_link->file);
        }
        read();
        if (!change.finish()) {
            return;
        }
        m_messages->showMessage(StatusKind::Info, tr("Deleted %1.").arg(requestTitle(file)));
        m_tree->setFocus();
        offerUndo(change, [this, edited, form = formText(), file] {
            if (!m_link->file && form == formText()) {
                edited->swap(m_link->file);
            }
            read(file);
        });
    });
}

std::string CollectionPanel::formText() const {
    const auto request = m_composed();
    return request ? m_link->formText(*request, m_context.registry()) : std::string();
}

void CollectionPanel::editText(const std::string& file, const QString& firstText, std::size_t line) {
    if (file.empty()) {
        return;
    }
    if (m_link->file && m_link->file->path() == file && formText() != m_link->savedForm) {
        m_messages->showMessage(StatusKind::Warning, tr("%1 has unsaved changes.").arg(requestTitle(file)));
        connect(m_messages->addAction(tr("Save changes")), &QPushButton::clicked, this, [this, file] {
            save();
            if (formText() == m_link->savedForm) {
                editText(file);
            }
        });
        connect(m_messages->addAction(tr("Discard changes")), &QPushButton::clicked, this, [this, file] {
            m_messages->clear();
            m_link->savedForm = formText();
            editText(file);
        });
        return;
    }
    auto* editor = new CollectionFileEditor(m_context.registry(), QString::fromStdString(file), firstText, this);
    editor->setAttribute(Qt::WA_DeleteOnClose);
    // The editor saves only a file that is still as it found it.
    connect(editor, &QDialog::accepted, this, [this, change = FileChange(file)] { takeEdited(change); });
    editor->goToLine(line);
    editor->open();
}

void CollectionPanel::takeEdited(FileChange change) {
    const std::string& file = change.path();
    // A form with changes of its own keeps them.
    const auto follow = [this, file] {
        if (!file.ends_with(kRequestSuffix)) {
            const QFileInfo environment(QString::fromStdString(file));
            m_preferred = environment.exists() ? environment.completeBaseName() : QString();
            m_environment->clear();
        }
        const bool isInForm = m_link->file && m_link->file->path() == file && formText() == m_link->savedForm;
        read(isInForm ? file : chosenFile(), isInForm);
    };
    m_messages->clear();
    follow();
    if (change.finish()) {
        m_messages->showMessage(StatusKind::Info, tr("Saved %1.").arg(requestTitle(file)));
        offerUndo(change, follow);
    }
}

// Where none is chosen: the one that the profile prefers, which may be new.
void CollectionPanel::editEnvironment() {
    if (m_read == nullptr) {
        return;
    }
    const QString chosen = m_environment->currentData().toString();
    const std::string name = !chosen.isEmpty()       ? chosen.toStdString()
                             : m_preferred.isEmpty() ? "local"
                                                     : m_preferred.toStdString();
    const Collection& collection = *m_read->collection;
    editText(collection.environments().empty() ? folderToSaveIn().toStdString() + "/environments/" + name + ".json"
                                               : collection.environmentFile(name),
             QStringLiteral("{\n  \"group\": \"my-group\"\n}\n"));
}

}  // namespace brokerscope

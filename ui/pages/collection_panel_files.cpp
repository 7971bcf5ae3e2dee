#include "core/collections/collection_template.h"
#include "core/collections/request_file_changes.h"
#include "core/collections/request_writing.h"
#include "ui/pages/collection_file_editor.h"
#include "ui/pages/collection_model.h"
#include "ui/pages/collection_panel.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/save_path.h"

#include <QComboBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QPushButton>
#include <QTreeView>

namespace brokerscope {

void CollectionPanel::save() {
    const auto request = m_composed();
    if (!m_edited) {
        saveAs();
    } else if (request) {
        const QString what = whatIsReplaced(*request);
        if (what.isEmpty()) {
            saveOver();
        } else {
            askToReplace(what);
        }
    }
}

// What the file would lose that no one sees in the form; empty: nothing.
QString CollectionPanel::whatIsReplaced(const ComposedRequest& request) const {
    const ComposedRequest& before = m_edited->request();
    const QString title = requestTitle(m_edited->path());
    if (request.raw) {
        return before.raw ? QString() : tr("Bytes take the place of the fields of %1 and their comments.").arg(title);
    }
    if (before.raw || before.apiKey == request.apiKey) {
        return {};
    }
    const ApiInfo* api = m_context.registry().api(request.apiKey);
    return tr("%1 is a request of another API: the form holds %2.")
        .arg(title, api ? QString::fromStdString(api->name) : tr("API %1").arg(request.apiKey));
}

void CollectionPanel::askToReplace(const QString& what) {
    m_messages->showMessage(StatusKind::Warning, what);
    connect(m_messages->addAction(tr("Replace it")), &QPushButton::clicked, this, [this] {
        m_messages->clear();
        if (m_edited) {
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
    const auto request = m_composed();
    if (!request) {
        return;
    }
    if (!m_edited->isUnchanged()) {
        m_messages->showMessage(StatusKind::Warning,
                                tr("%1 was changed by another program since it was opened; nothing was saved.")
                                    .arg(requestTitle(m_edited->path())),
                                tr("Save the form under another name, or open the file again."));
        addSaveAs();
        return;
    }
    const auto before = std::make_shared<const EditedRequest>(m_edited->clone());
    const std::string formBefore = m_formOfFile;
    const Saved saved = m_edited->save(m_edited->path(), *request, m_context.registry());
    takeSaved(saved);
    if (saved && m_edited->text() != before->text()) {
        offerToRevert(before, formBefore);
    }
}

// The form stays as it is: it has an undo of its own.
void CollectionPanel::offerToRevert(const std::shared_ptr<const EditedRequest>& before, const std::string& formBefore) {
    if (m_messages->isHidden()) {
        m_messages->showMessage(StatusKind::Info, tr("%1 is saved.").arg(requestTitle(before->path())));
    }
    connect(m_messages->addUndo(), &QPushButton::clicked, this,
            [this, before, formBefore, saved = std::make_shared<EditedRequest>(m_edited->clone())] {
                m_messages->clear();
                if (const auto reverted = saved->revertTo(*before); !reverted) {
                    tell(reverted.error());
                    return;
                }
                if (m_edited && m_edited->path() == before->path()) {
                    m_edited = before->clone();
                    m_formOfFile = formBefore;
                }
                readSaved(before->path());
            });
}

QString CollectionPanel::folderToSaveIn() {
    if (m_path.isEmpty()) {
        return QFileDialog::getExistingDirectory(this, tr("Folder of the collection"));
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
    const QString folder = folderToSaveIn();
    if (folder.isEmpty()) {
        return;
    }
    const QString first = m_edited ? QString::fromStdString(m_edited->path()) : folder + QStringLiteral("/new.request");
    const QString path =
        askForSavePath(this, {tr("Save the request"), first, tr("Requests (*.request)"), QStringLiteral("request")});
    if (!path.isEmpty()) {
        saveAs(path);
    }
}

void CollectionPanel::saveAs(const QString& path) {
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
    if (m_edited && m_edited->request().apiKey == request->apiKey && !request->raw) {
        takeSaved(m_edited->save(target, *request, m_context.registry()));
        return;
    }
    EditedRequest made;
    const Saved saved = made.save(target, *request, m_context.registry());
    if (saved) {
        m_edited = std::move(made);
    }
    takeSaved(saved);
}

void CollectionPanel::takeSaved(const Saved& saved) {
    if (!saved) {
        tell(saved.error());
        return;
    }
    m_messages->clear();
    if (!saved->empty()) {
        QStringList lost;
        for (const std::string& path : *saved) {
            lost.append(QString::fromStdString(path));
        }
        m_messages->showMessage(
            StatusKind::Warning,
            tr("Saved, but a text file cannot say all of it: %1.").arg(lost.join(QStringLiteral(", "))));
    }
    const std::string file = m_edited->path();
    m_formOfFile = formText();
    if (m_path.isEmpty()) {
        m_path = QFileInfo(QString::fromStdString(file)).path();
    }
    readSaved(file);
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
        if (m_edited && m_edited->path() == before) {
            m_edited->setPath(after);
        }
        read(after);
        return true;
    };
    if (!fileName) {
        tell(fileName.error());
    } else if (move(file, to)) {
        m_messages->showMessage(StatusKind::Info, tr("%1 is now %2.").arg(requestTitle(file), requestTitle(to)));
        connect(m_messages->addUndo(), &QPushButton::clicked, this, [move, file, to] { move(to, file); });
    }
}

void CollectionPanel::askToDelete() {
    const std::string file = chosenFile();
    if (file.empty()) {
        return;
    }
    m_messages->showMessage(StatusKind::Warning, tr("This deletes the file %1.").arg(QString::fromStdString(file)));
    connect(m_messages->addAction(tr("Delete %1").arg(requestTitle(file))), &QPushButton::clicked, this, [this, file] {
        m_messages->clear();
        const auto deleted = deleteRequestFile(file);
        if (!deleted) {
            tell(deleted.error());
            return;
        }
        const auto edited = std::make_shared<std::optional<EditedRequest>>();
        if (m_edited && m_edited->path() == file) {
            edited->swap(m_edited);
        }
        read();
        if (!*deleted) {
            return;
        }
        m_messages->showMessage(StatusKind::Info, tr("%1 is deleted.").arg(requestTitle(file)));
        m_tree->setFocus();
        connect(m_messages->addUndo(), &QPushButton::clicked, this,
                [this, edited, form = formText(), copy = **deleted] {
                    m_messages->clear();
                    const auto restored = restoreRequestFile(copy);
                    if (restored && !m_edited && form == formText()) {
                        edited->swap(m_edited);
                    }
                    restored ? read(copy.path) : tell(restored.error());
                });
    });
}

std::string CollectionPanel::formText() const {
    const auto request = m_composed();
    return request ? newRequestFile(*request, m_context.registry()).file.text() : std::string();
}

void CollectionPanel::editText(const std::string& file, const QString& firstText, std::size_t line) {
    if (file.empty()) {
        return;
    }
    if (m_edited && m_edited->path() == file && formText() != m_formOfFile) {
        m_messages->showMessage(StatusKind::Warning,
                                tr("The form has changes that are not in %1.").arg(requestTitle(file)));
        connect(m_messages->addAction(tr("Save them")), &QPushButton::clicked, this, [this, file] {
            save();
            if (formText() == m_formOfFile) {
                editText(file);
            }
        });
        connect(m_messages->addAction(tr("Drop them")), &QPushButton::clicked, this, [this, file] {
            m_messages->clear();
            m_formOfFile = formText();
            editText(file);
        });
        return;
    }
    auto* editor = new CollectionFileEditor(m_context.registry(), QString::fromStdString(file), firstText, this);
    editor->setAttribute(Qt::WA_DeleteOnClose);
    connect(editor, &QDialog::accepted, this, [this, file] {
        m_messages->clear();
        if (!file.ends_with(kRequestSuffix)) {
            m_preferred = QFileInfo(QString::fromStdString(file)).completeBaseName();
            m_environment->clear();
        }
        read(chosenFile(), m_edited && m_edited->path() == file);
    });
    editor->goToLine(line);
    editor->open();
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

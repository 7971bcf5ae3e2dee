#include "ui/pages/files/files_controller.h"

#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/investigation/text_logs/text_logs.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/files/file_view.h"
#include "ui/workspace/edit_copy_action.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>

namespace brokerscope {

FilesController::FilesController(PageContext& context)
    : PageController(Page::Files, ActionId::ShowFiles, context)
    , m_page(new FilesPage(context.reading, &context.window)) {
    addEditCopyAction(m_page->view().inspector(), context);
    context.actions.on(ActionId::PasteHex, this,
                       [&context] { context.workspace.openText(QGuiApplication::clipboard()->text()); });
    whenShown(ActionId::NextError, [this] { m_page->view().stepToProblem(false); });
    whenShown(ActionId::PreviousError, [this] { m_page->view().stepToProblem(true); });
    connect(m_page, &FilesPage::pasteRequested, context.actions.action(ActionId::PasteHex), &QAction::trigger);
    connect(m_page, &FilesPage::pathHovered, &context.status, &StatusLine::setPath);
    connect(m_page, &FilesPage::statusChanged, this, &PageController::statusChanged);
    connect(m_page, &FilesPage::openRequested, context.actions.action(ActionId::OpenFiles), &QAction::trigger);
    connect(m_page, &FilesPage::filePasted, this, [&context](const QString& path) {
        // An error by itself is a new question, so it does not join the logs that are shown.
        const auto text = reopenInput(path.toStdString());
        const bool isError = text && hasKnownErrors(**text) && !hasGroupStatements(**text);
        context.workspace.open({path}, isError ? std::optional(Page::Groups) : std::nullopt);
    });
    connect(m_page, &FilesPage::captureActivated, this, [this, &context](const QString& path) {
        // A capture is wanted with the other files of its rotation, and without the rest.
        const std::vector<std::string> all = context.workspace.source().files.exchangeFiles();
        QStringList rotation;
        for (const std::string& other : all) {
            if (rotationKey(other) == rotationKey(path.toStdString())) {
                rotation.append(QString::fromStdString(other));
            }
        }
        if (std::cmp_equal(rotation.size(), all.size())) {
            go({Page::Traffic});
        } else {
            context.workspace.open(rotation.isEmpty() ? QStringList{path} : rotation, Page::Traffic);
        }
    });
}

void FilesController::show(const Location& location) {
    if (location.view.contains(u"text")) {
        m_page->openText(location.view[u"text"].toString());
    }
}

Inspector* FilesController::inspector() const {
    return &m_page->view().inspector();
}

}  // namespace brokerscope

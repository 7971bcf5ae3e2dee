#include "ui/shell/message_actions.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/widgets/message_bar.h"

#include <QUndoStack>

namespace brokerscope {

MessageActions::MessageActions(PageContext& context, std::function<PageController&()> page)
    : QObject(&context.window), m_context(context), m_page(std::move(page)) {
    const auto on = [this](ActionId id, std::function<void()> handler) {
        m_context.actions.on(id, this, std::move(handler));
    };
    const auto onMessage = [this, on](ActionId id, std::function<void(MessageNavigator&)> handler) {
        on(id, [this, handler = std::move(handler)] {
            if (MessageNavigator* shown = m_page().navigator()) {
                handler(*shown);
            }
        });
    };
    onMessage(ActionId::ToggleBookmark, &MessageNavigator::toggleBookmark);
    onMessage(ActionId::NextBookmark, [](MessageNavigator& shown) { shown.stepBookmark(false); });
    onMessage(ActionId::PreviousBookmark, [](MessageNavigator& shown) { shown.stepBookmark(true); });
    onMessage(ActionId::GoToOrigin, [](MessageNavigator& shown) { shown.bytes().goToOrigin(); });
    onMessage(ActionId::CopyField, [](MessageNavigator& shown) { shown.bytes().showMenuOfChosen(); });
    onMessage(ActionId::SaveBytes, [](MessageNavigator& shown) { shown.bytes().saveChosen(); });
    on(ActionId::FirstError, [this] {
        if (Inspector* shown = m_page().inspector()) {
            shown->goToFirstError();
        }
    });

    for (const auto& [id, mode] :
         {std::pair{ActionId::FindInMessage, SearchMode::Text}, {ActionId::GoToOffset, SearchMode::Offset}}) {
        on(id, [this] { m_page().beforeFind(); });
        onMessage(id, [mode = mode](MessageNavigator& shown) { shown.find(mode); });
    }
    on(ActionId::ChooseForComparison, [this] { selectForComparison(); });
    on(ActionId::CompareWithChosen, [this] { compareWithSelected(); });
    on(ActionId::ShowSecrets, [this] { m_page().toggleSecrets(); });
    on(ActionId::UndoChange, [this] { undo(false); });
    on(ActionId::RedoChange, [this] { undo(true); });
}

// What is not seen is not undone. Bookmarks are, as long as nothing else has been changed on their page.
void MessageActions::undo(bool isRedo) {
    if (!isRedo && MessageBar::undoAround(m_context.window.focusWidget())) {
        return;
    }
    if (MessageNavigator* shown = m_page().navigator();
        shown != nullptr && (isRedo ? shown->changes().canRedo() : shown->changes().canUndo())) {
        isRedo ? shown->changes().redo() : shown->changes().undo();
    } else {
        m_page().undo(isRedo);
    }
}

void MessageActions::selectForComparison() {
    if (ComparedMessage shown = m_page().message(); shown.document != nullptr) {
        m_compared = std::move(shown);
        m_context.status.setPath(tr("%1 selected for comparison. Open another message and press %2.")
                                     .arg(m_compared.title, m_context.actions.keys(ActionId::CompareWithChosen)));
    }
}

void MessageActions::compareWithSelected() {
    const ComparedMessage shown = m_page().message();
    if (shown.document == nullptr) {
        m_context.status.setPath(tr("Open a message to compare."));
    } else if (m_compared.document == nullptr) {
        selectForComparison();
    } else {
        comparison().compare(m_compared, shown);
    }
}

ComparisonWindow& MessageActions::comparison() {
    if (m_comparison == nullptr) {
        m_comparison = new ComparisonWindow(&m_context.window);
        connect(&m_comparison->view(), &ComparisonView::pathHovered, &m_context.status, &StatusLine::setPath);
        Q_EMIT comparisonCreated();
    }
    return *m_comparison;
}

}  // namespace brokerscope

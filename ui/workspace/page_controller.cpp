#include "ui/workspace/page_controller.h"

#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/models/message/open_document.h"
#include "ui/widgets/title_bar.h"

namespace brokerscope {

PageController::PageController(Page id, ActionId showAction, PageContext& context)
    : QObject(&context.window), m_id(id), m_context(context) {
    on(showAction, [] {});
}

void PageController::enter(const Location& location) {
    const Source& source = m_context.workspace.source();
    Location target = location;
    if (const std::pair now(source.id, source.revision); now != m_source && showsSource(m_id)) {
        m_leftAt[std::exchange(m_source, now).first] = this->location();
        for (const Location& saved :
             parseLocations(QByteArray::fromStdString(source.files.saved ? source.files.saved->selection : ""))) {
            if (saved.page == m_id) {
                m_leftAt.try_emplace(source.id, saved);
            }
        }
        setSource(source);
        target = target.isPageOnly() && m_leftAt.contains(source.id) ? m_leftAt.at(source.id) : target;
    }
    show(target);
}

void PageController::on(ActionId action, std::function<void()> handler) {
    m_context.actions.on(action, this, [this, handler = std::move(handler)] {
        go({m_id});
        handler();
    });
}

void PageController::whenShown(ActionId action, std::function<void()> handler) {
    m_context.actions.on(action, this, [this, handler = std::move(handler)] {
        if (isShown()) {
            handler();
        }
    });
}

Destination PageController::destination(const QString& name, const QString& detail, const Location& location) const {
    return {name, detail, pageIcon(location.page), [this, location] { go(location); }};
}

MessageNavigator* PageController::navigator() const {
    return inspector() != nullptr ? &inspector()->navigator() : nullptr;
}

ComparedMessage PageController::message() const {
    const Inspector* shown = inspector();
    return shown != nullptr ? ComparedMessage{shown->titleBar().heading(), shown->document()} : ComparedMessage();
}

void PageController::toggleSecrets() {
    if (Inspector* shown = inspector()) {
        shown->showSecrets(!shown->showsSecrets());
    }
}

}  // namespace brokerscope

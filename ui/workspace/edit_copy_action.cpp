#include "ui/workspace/edit_copy_action.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/style/icons.h"
#include "ui/widgets/title_bar.h"
#include "ui/workspace/page_controller.h"

#include <QAction>
#include <QPushButton>

namespace brokerscope {

bool isResponseTree(const std::shared_ptr<const ValueTree>& message) {
    return message != nullptr && !message->layouts.empty() &&
           message->layouts.back()->spec->type == MessageType::Response;
}

void addEditCopyAction(Inspector& inspector, PageContext& context, bool withButton) {
    auto* action = new QAction(icon(QStringLiteral("duplicate")), Inspector::tr("Edit a copy"), &inspector);
    action->setToolTip(Inspector::tr("Edit a copy of this response in Compose, for a test or for the proxy"));
    action->setVisible(false);
    inspector.fieldTree().addAction(action);
    inspector.bytesPane().addAction(action);
    if (withButton) {
        auto* button = new QPushButton(action->icon(), action->text());
        button->setToolTip(action->toolTip());
        QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
        inspector.titleBar().addAfter(button);
        button->hide();
        QObject::connect(action, &QAction::visibleChanged, button,
                         [action, button] { button->setVisible(action->isVisible()); });
    }
    QObject::connect(&inspector, &Inspector::shownChanged, action,
                     [action, &inspector] { action->setVisible(isResponseTree(inspector.tree())); });
    QObject::connect(action, &QAction::triggered, &inspector,
                     [&inspector, &context] { context.editResponse(inspector.tree()); });
}

}  // namespace brokerscope

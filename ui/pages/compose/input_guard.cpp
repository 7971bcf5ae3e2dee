#include "ui/pages/compose/input_guard.h"

#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/delivery_bar.h"
#include "ui/pages/compose/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/target_box.h"
#include "ui/widgets/message_bar.h"

#include <utility>

namespace brokerscope {

namespace {

constexpr int kTopicTypingPauseMs = 250;

}  // namespace

InputGuard::InputGuard(ComposePage& page) : QObject(&page), m_page(page) {
    m_refreshDelay.setSingleShot(true);
    m_refreshDelay.setInterval(kTopicTypingPauseMs);
    m_refreshDelay.callOnTimeout(this, &InputGuard::metadataWanted);
    connect(&page.draft(), &DraftModel::draftChanged, this, &InputGuard::followEdit);
    connect(&page.target(), &TargetBox::targetChanged, this, &InputGuard::followEdit);
    for (const WholeNumberBox* box : page.findChildren<WholeNumberBox*>()) {
        connect(box, &WholeNumberBox::textChanged, this, &InputGuard::followEdit);
    }
}

InputGuard::Problem InputGuard::firstProblem() const {
    if (const InvalidFields fields = m_page.draft().invalidFields(); !fields.isEmpty()) {
        const auto& [path, input] = fields.front();
        if (path.isEmpty()) {
            return {tr("Its JSON is invalid: %1").arg(input.reason), &m_page.request().json().editor()};
        }
        const QString name = m_page.draft().indexOfPath(path).data().toString();
        const QString field = path.endsWith(u']')   ? path
                              : path.contains(u'.') ? tr("%1 in %2").arg(name, path.section(u'.', 0, -2))
                                                    : name;
        return {tr("Invalid value for %1. %2").arg(field, input.reason), &m_page.request().form(), path};
    }
    if (TargetBox& target = m_page.target(); !target.target()) {
        return {tr("Invalid value for Target. %1").arg(target.explanation()), &target};
    }
    if (WholeNumberBox* box = firstInvalidBox(m_page.tools().delivery())) {
        return {box->problem(), box};
    }
    return {};
}

QString InputGuard::problem() const {
    return firstProblem().message;
}

bool InputGuard::blocks(const QString& outcome) {
    const Problem found = firstProblem();
    if (found.editor == nullptr) {
        return false;
    }
    m_outcome = outcome + u' ';
    m_reported = found.message;
    m_page.messages().showMessage(StatusKind::Error, m_outcome + m_reported);
    if (!found.path.isEmpty()) {
        m_page.request().form().goTo(found.path);
    }
    if (!found.editor->isAncestorOf(m_page.focusWidget())) {
        found.editor->setFocus(Qt::OtherFocusReason);
    }
    if (!m_unknownTopics.isEmpty() && !m_refreshDelay.isActive()) {
        m_refreshDelay.start();  // the topic may have been created since it was typed
    }
    return true;
}

QStringList InputGuard::unknownTopics() const {
    QStringList names;
    for (const InvalidField& field : m_page.draft().invalidFields()) {
        if (m_page.draft().indexOfPath(field.path).data(EntityRole).toString() == u"topicId") {
            names.append(field.input.text);
        }
    }
    return names;
}

void InputGuard::followEdit() {
    const QStringList before = std::exchange(m_unknownTopics, unknownTopics());
    if (m_unknownTopics.isEmpty()) {
        m_refreshDelay.stop();
    } else if (m_unknownTopics != before) {
        m_refreshDelay.start();
    }
    if (!m_reported.isEmpty() && m_page.messages().cause() == m_outcome + m_reported && problem() != m_reported) {
        m_page.messages().clear();
    }
}

}  // namespace brokerscope

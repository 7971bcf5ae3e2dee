#include "ui/pages/compose/request/input_guard.h"

#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/widgets/message_bar.h"

#include <utility>

namespace brokerscope {

namespace {

constexpr int kTopicTypingPauseMs = 250;

}  // namespace

InputGuard::InputGuard(DraftModel& draft, RequestPane& request, TargetBox& target, DeliveryBar& delivery,
                       MessageBar& messages, QWidget& parent)
    : QObject(&parent)
    , m_draft(draft)
    , m_request(request)
    , m_target(target)
    , m_delivery(delivery)
    , m_messages(messages)
    , m_parent(parent) {
    m_refreshDelay.setSingleShot(true);
    m_refreshDelay.setInterval(kTopicTypingPauseMs);
    m_refreshDelay.callOnTimeout(this, &InputGuard::metadataWanted);
    connect(&draft, &DraftModel::draftChanged, this, &InputGuard::followEdit);
    connect(&target, &TargetBox::targetChanged, this, &InputGuard::followEdit);
    for (const WholeNumberBox* box : delivery.findChildren<WholeNumberBox*>()) {
        connect(box, &WholeNumberBox::textChanged, this, &InputGuard::followEdit);
    }
}

InputGuard::Problem InputGuard::firstProblem() const {
    if (const InvalidFields fields = m_draft.invalidFields(); !fields.isEmpty()) {
        const auto& [path, input] = fields.front();
        if (path.isEmpty()) {
            return {tr("Its JSON is invalid: %1").arg(input.reason), &m_request.json().editor()};
        }
        const QString name = m_draft.indexOfPath(path).data().toString();
        const QString field = path.endsWith(u']')   ? path
                              : path.contains(u'.') ? tr("%1 in %2").arg(name, path.section(u'.', 0, -2))
                                                    : name;
        return {tr("Invalid value for %1. %2").arg(field, input.reason), &m_request.form(), path};
    }
    if (!m_target.target()) {
        return {tr("Invalid value for Target. %1").arg(m_target.explanation()), &m_target};
    }
    if (WholeNumberBox* box = firstInvalidBox(m_delivery)) {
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
    if (found.editor == &m_request.json().editor()) {
        // The view shows the problem already.
        m_request.json().messages().showMessage(StatusKind::Error, m_draft.invalidFields().front().input.reason,
                                                outcome);
    } else {
        m_messages.showMessage(StatusKind::Error, m_outcome + m_reported);
    }
    if (!found.path.isEmpty()) {
        m_request.form().goTo(found.path);
    }
    if (!found.editor->isAncestorOf(m_parent.focusWidget())) {
        found.editor->setFocus(Qt::OtherFocusReason);
    }
    if (!m_unknownTopics.isEmpty() && !m_refreshDelay.isActive()) {
        m_refreshDelay.start();  // the topic may have been created since it was typed
    }
    return true;
}

QStringList InputGuard::topicsWithoutId() const {
    QStringList names;
    if (m_draft.isEmpty() || m_request.isEditingBytes()) {
        return names;
    }
    for (const Diagnostic& problem : m_draft.problems()) {
        if (problem.id == MessageId::TopicIdUnknown) {
            names.append(QString::fromStdString(problem.arguments.front()));
        }
    }
    return names;
}

QString InputGuard::missingTopicProblem() const {
    const QStringList names = topicsWithoutId();
    if (names.isEmpty()) {
        return {};
    }
    return tr("The cluster's metadata has no topic %1, so its TopicId is unknown. Create the topic, or select a "
              "version that sends names.")
        .arg(shownText(names.front()));
}

QString InputGuard::sendProblem() const {
    const QString invalid = problem();
    return invalid.isEmpty() ? missingTopicProblem() : invalid;
}

bool InputGuard::blocksSending(const QString& outcome) {
    if (blocks(outcome)) {
        return true;
    }
    const QString missing = missingTopicProblem();
    if (missing.isEmpty()) {
        return false;
    }
    m_outcome = outcome + u' ';
    m_reported = missing;
    m_messages.showMessage(StatusKind::Error, m_outcome + m_reported);
    if (!m_refreshDelay.isActive()) {
        m_refreshDelay.start();
    }
    return true;
}

QStringList InputGuard::unknownTopics() const {
    QStringList names = topicsWithoutId();
    for (const InvalidField& field : m_draft.invalidFields()) {
        if (m_draft.indexOfPath(field.path).data(EntityRole).toString() == u"topicId") {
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
    if (!m_reported.isEmpty() && m_messages.cause() == m_outcome + m_reported && sendProblem() != m_reported) {
        m_messages.clear();
    }
}

}  // namespace brokerscope

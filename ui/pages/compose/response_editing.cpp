#include "ui/pages/compose/response_editing.h"

#include "core/codec/decoder.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/response/response_changes.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/workspace/edit_copy_action.h"

namespace brokerscope {

ResponseEditing::ResponseEditing(CurrentTab& current, const Parts& parts, QObject* parent)
    : QObject(parent), m_current(current), m_parts(parts), m_changes(new ResponseChanges(current, &parts.panes)) {
    parts.panes.addChanges(*m_changes);
    connect(&parts.tabs, &TabController::currentChanged, this, &ResponseEditing::showTab);
    connect(&parts.header, &ComposeHeader::sideChosen, this,
            [this](bool isResponse) { isResponse ? showResponse() : showRequest(); });
    connect(&current.draft(), &DraftModel::draftChanged, m_changes, &ResponseChanges::followEdit);
    connect(&current.draft(), &DraftModel::secretsShown, m_changes, &ResponseChanges::followEdit);
    connect(&parts.editor, &RequestPane::bytesEdited, m_changes, &ResponseChanges::followEdit);
    connect(&parts.editor, &RequestPane::editingBytesChanged, m_changes, &ResponseChanges::followEdit);
    connect(&parts.header.proxyButton(), &QPushButton::clicked, this, [this] {
        if (!m_parts.guard.blocks(tr("No rule was added."))) {
            m_parts.messages.clear();
            m_changes->requestRule();
        }
    });
    connect(m_changes, &ResponseChanges::ruleMade, this,
            [this](const QString& rule) { Q_EMIT ruleMade(rule, std::exchange(m_current->usedRule, rule)); });
    connect(m_changes, &ResponseChanges::ruleRefused, this,
            [this](const QString& reason) { m_parts.messages.showMessage(StatusKind::Warning, reason); });
}

void ResponseEditing::showTab() {
    m_copying.cancel();
    m_parts.header.setResponse(m_current->isResponse());
    // The steps of a conversation need the room. Their responses still offer "Edit a copy".
    m_parts.header.sideSwitch().setVisible(m_current->otherSteps.isEmpty());
    m_parts.panes.setEditingResponse(m_current->isResponse());
    m_changes->clear();
    m_changes->followEdit();
}

bool ResponseEditing::isOpen(const SharedTab& tab) const {
    return m_parts.tabs.latest([&tab](const RequestTab& other) { return &other == tab.get(); }) != nullptr;
}

void ResponseEditing::showRequest() {
    m_copying.cancel();
    const SharedTab response = m_parts.tabs.current();
    if (!response->isResponse()) {
        return;  // the switch went back before the copy was made
    }
    const SharedTab request = response->otherSide.lock();
    if (request == nullptr) {
        m_parts.tabs.showApi(response->apiKey, response->version);
    } else if (isOpen(request)) {
        m_parts.tabs.select(request);
    } else {
        m_parts.tabs.open(request);
    }
    response->otherSide = m_parts.tabs.current();
    m_current->otherSide = response;
}

// A copy that was edited stays the other side. An unedited one gives way to the response that is shown now.
void ResponseEditing::showResponse() {
    const SharedTab request = m_parts.tabs.current();
    if (const SharedTab edited = request->otherSide.lock(); isOpen(edited) && !edited->isReusable()) {
        m_parts.tabs.select(edited);
        return;
    }
    const TabResponse* shown = request->response();
    if (const auto tree = shown != nullptr ? shown->result.response : nullptr; isResponseTree(tree)) {
        open([tree](const ReadingContext& context) { return copyOfResponse(context, tree); }, request);
        return;
    }
    open([apiKey = request->apiKey, version = request->version, form = m_current.draft().preview(),
          keepsNames = !m_current.isUntouched()](
             const ReadingContext& context) { return exampleResponse(context, apiKey, version, form, keepsNames); },
         request);
}

void ResponseEditing::openCopy(const std::shared_ptr<const ValueTree>& response) {
    const TabResponse* shown = m_current->response();
    open([response](const ReadingContext& context) { return copyOfResponse(context, response); },
         shown != nullptr && shown->result.response == response ? m_parts.tabs.current() : nullptr);
}

void ResponseEditing::showApi(int apiKey, int version) {
    if (const SharedTab found = m_parts.tabs.latest([=](const RequestTab& tab) {
            return tab.isResponse() && tab.apiKey == apiKey && tab.version == version;
        })) {
        m_parts.tabs.select(found);
        return;
    }
    const DraftDocument request(m_current.context().registry(),
                                ValueDraft::fromDefaults(*m_current.context().registry().spec("RequestHeader")),
                                m_current.example(apiKey, version), version);
    open([=, form = request.preview()](const ReadingContext& context) {
        return exampleResponse(context, apiKey, version, form, false);
    });
}

void ResponseEditing::resetToOriginal() {
    const OriginalResponse began = m_current->stored.original.value_or(OriginalResponse());
    const auto original =
        decodeResponseFrame(m_current.context().registry(), m_current->apiKey, began.version, began.frame, {{}, true});
    const auto copy =
        isResponseTree(original) ? copyOfResponse(m_current.context(), original) : failure(MessageId::Other);
    if (!copy) {
        return;
    }
    ComposedRequest message = copy->message->clone();
    m_parts.editor.dropBytes();
    if (message.header && message.body) {
        m_current.draft().adopt(std::move(*message.header), std::move(*message.body), message.version);
    }
    if (message.raw) {
        m_parts.editor.openFrame(*message.raw);
    }
}

void ResponseEditing::open(MakeCopy make, const SharedTab& request) {
    const auto form = std::make_shared<ComposedRequest>();  // the tab stores one copy and edits another
    m_copying.start(
        this,
        [make = std::move(make), context = m_current.context().frozen(), form](const CancelToken&) {
            Result<ResponseCopy> copy = make(context);
            if (copy) {
                *form = copy->message->clone();
            }
            return copy;
        },
        [this, request, form](const Result<ResponseCopy>& copy) {
            if (!copy) {
                m_parts.header.setResponse(m_current->isResponse());
                m_parts.messages.showMessage(
                    StatusKind::Error,
                    tr("The response cannot be edited: %1.").arg(QString::fromStdString(copy.error().text())));
                return;
            }
            const SharedTab tab = m_parts.tabs.makeTab(copy->message);
            if (!form->raw && form->header && form->body) {
                tab->draft =
                    m_current.draft().makeContent(std::move(*form->header), std::move(*form->body), form->version);
            }
            tab->stored.original = copy->original;
            tab->otherSide = request;
            if (request != nullptr) {
                request->otherSide = tab;
            }
            m_parts.tabs.open(tab);
            if (copy->isMasked) {
                m_parts.messages.showMessage(StatusKind::Info, tr("Secrets in this copy are masked with *."));
            }
        });
}

}  // namespace brokerscope

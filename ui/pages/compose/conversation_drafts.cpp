#include "ui/pages/compose/conversation_drafts.h"

#include "core/topology/node_values.h"
#include "core/value/json_writer.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/delivery_bar.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/target_box.h"

namespace brokerscope {

void ConversationDrafts::open(const SharedConversation& conversation, ConversationRequest request) {
    Draft draft{
        .conversation = conversation,
        .request = {request.apiKey, request.version, "auto", std::nullopt, std::move(request.body), std::nullopt},
        .origins = {},
        .isRoutine = request.isRoutine};
    const auto header = m_page.draft().registry().spec("RequestHeader");
    if (!header) {
        return;
    }
    draft.request.header = ValueDraft::fromDefaults(*header);
    for (const auto& [path, api] : request.origins) {
        draft.origins.insert(QString::fromStdString(path), tr("from %1").arg(QString::fromStdString(api)));
    }
    m_waiting.insert_or_assign(request.apiKey, std::move(draft));
    m_page.openDraft(request.apiKey, DraftSource::Current);
    m_page.target().setValue(QStringLiteral("auto"));
    m_page.tools().delivery().showDelivery({});
}

SharedConversation ConversationDrafts::formConversation() const {
    return m_inForm ? m_inForm->conversation : nullptr;
}

// With the header, whose fields can make it another request.
std::string ConversationDrafts::formBody() const {
    const auto frame = m_page.draft().preview();
    constexpr std::size_t kApiAndVersionEnd = 8;
    return frame == nullptr ? std::string()
                            : std::string(asText(*frame->bytes).substr(0, kApiAndVersionEnd)) + toJson(bodyOf(frame));
}

bool ConversationDrafts::isRoutineStep() const {
    return m_inForm && m_inForm->isRoutine && !m_page.isEditingBytes() && m_page.target().value() == u"auto" &&
           formBody() == m_inForm->openedBody;
}

void ConversationDrafts::noteSent() {
    if (m_inForm) {
        m_inForm->sentBody = formBody();
    }
}

void ConversationDrafts::end(const SharedConversation& conversation, bool keepsForm) {
    const auto isEnding = [&conversation](const Draft& draft) {
        return conversation == nullptr || draft.conversation == conversation;
    };
    std::erase_if(m_waiting, [&isEnding](const auto& entry) { return isEnding(entry.second); });
    if (m_inForm && isEnding(*m_inForm)) {
        m_inForm->hasEnded = true;
        if (!keepsForm) {
            m_page.openDraft(m_page.apiKey(), DraftSource::User);
        }
    }
}

void ConversationDrafts::leaveForm(std::optional<ComposedRequest> edited) {
    std::optional<Draft> draft = std::exchange(m_inForm, std::nullopt);
    if (!draft || !edited || draft->hasEnded) {
        return;
    }
    // A conversation that holds nothing has no end of its own. Its draft is kept only for edits that would be lost.
    const std::string body = formBody();
    draft->invalid = m_page.draft().invalidFields();
    const bool hasUnsentEdits = (body != draft->openedBody && body != draft->sentBody) || !draft->invalid.isEmpty();
    if (hasUnsentEdits || !draft->conversation->holding().empty()) {
        const int apiKey = edited->apiKey;
        draft->request = std::move(*edited);
        m_waiting.try_emplace(apiKey, std::move(*draft));  // a step that is just being opened wins
    }
}

std::optional<ComposedRequest> ConversationDrafts::take(int apiKey) {
    auto waiting = m_waiting.extract(apiKey);
    if (waiting.empty()) {
        return std::nullopt;
    }
    m_inForm = std::move(waiting.mapped());
    return std::exchange(m_inForm->request, {});
}

void ConversationDrafts::finishEntering() {
    if (m_inForm) {
        if (m_inForm->openedBody.empty()) {
            m_inForm->openedBody = formBody();
        }
        if (formBody() == m_inForm->openedBody) {
            m_page.draft().setOrigins(m_inForm->origins);
        }
        m_page.draft().setInvalidFields(m_inForm->invalid);
    }
    Q_EMIT formChanged(isInForm());
}

}  // namespace brokerscope

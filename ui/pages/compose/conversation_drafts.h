#pragma once

#include "core/collections/composed_request.h"
#include "ui/models/draft/invalid_input.h"
#include "ui/pages/compose/conversations.h"

#include <QHash>

#include <map>

namespace brokerscope {

class ComposePage;

// The requests that conversations have filled in, at most one for each API. They stand in the form in place of the
// user's own draft, which stays in KeptDrafts, and they are never saved. GUI thread.
class ConversationDrafts : public QObject {
    Q_OBJECT

public:
    explicit ConversationDrafts(ComposePage& page) : m_page(page) {}

    // Shows it in the form.
    void open(const SharedConversation& conversation, ConversationRequest request);
    bool isInForm() const { return m_inForm.has_value(); }
    SharedConversation formConversation() const;  // null: the form has the user's own draft
    // The form has an unedited step that only continues what the user has confirmed.
    bool isRoutineStep() const;
    void noteSent();  // what the form has

    // Drops the drafts of a conversation, or all for null, and brings the user's own back into the form. With
    // `keepsForm`, the form's draft stays beside its response until another one is opened.
    void end(const SharedConversation& conversation, bool keepsForm);

    // For the page, which calls them in this order when it replaces the form's content.
    void leaveForm(std::optional<ComposedRequest> edited);
    void drop(int apiKey) { m_waiting.erase(apiKey); }
    std::optional<ComposedRequest> take(int apiKey);  // nothing: the user's own draft is next
    void finishEntering();

Q_SIGNALS:
    void formChanged(bool isInForm);

private:
    struct Draft {
        SharedConversation conversation;
        ComposedRequest request;  // empty while it is in the form
        QHash<QString, QString> origins;
        bool isRoutine = false;
        bool hasEnded = false;
        InvalidFields invalid = {};
        std::string openedBody = {};  // as formBody() has them
        std::string sentBody = {};
    };

    std::string formBody() const;

    ComposePage& m_page;
    std::optional<Draft> m_inForm;
    std::map<int, Draft> m_waiting;  // by API key
};

}  // namespace brokerscope

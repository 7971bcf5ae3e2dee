#include "core/requests/conversations/conversation_table.h"

#include "core/schema/definitions/embedded_text.h"

namespace brokerscope {

const ConversationJson& conversationTable() {
    static const auto kTable = ConversationJson::parse(embeddedText("resources/conversations.json").value_or(""));
    return kTable;
}

}  // namespace brokerscope

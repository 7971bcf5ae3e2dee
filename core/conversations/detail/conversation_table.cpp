#include "core/conversations/detail/conversation_table.h"

#include "core/schema/embedded_text.h"

namespace brokerscope {

const ConversationJson& conversationTable() {
    static const auto kTable = ConversationJson::parse(embeddedText("resources/conversations.json").value_or(""));
    return kTable;
}

}  // namespace brokerscope

#pragma once

#include <nlohmann/json.hpp>

namespace brokerscope {

using ConversationJson = nlohmann::ordered_json;

// resources/conversations.json, which describes its own format. Any thread.
const ConversationJson& conversationTable();

inline std::string conversationText(const ConversationJson& json, int indent = -1) {
    return json.dump(indent, ' ', false, ConversationJson::error_handler_t::replace);
}

}  // namespace brokerscope

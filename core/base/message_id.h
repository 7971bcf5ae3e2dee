#pragma once

#include <cstdint>

namespace brokerscope {

// Names each message of core/base/message_list.inc, which has its code and text. The numbers are not stored anywhere.
enum class MessageId : std::uint16_t {
#define BROKERSCOPE_MESSAGE(name, code, text) name,
#include "core/base/message_list.inc"
#undef BROKERSCOPE_MESSAGE
};

}  // namespace brokerscope

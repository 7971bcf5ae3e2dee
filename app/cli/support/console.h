#pragma once

#include <cstdint>
#include <functional>

namespace brokerscope {

// The values are the file descriptors.
enum class StandardStream : std::uint8_t { Input, Output, Error };

bool isTerminal(StandardStream stream);

// Makes the standard streams behave as on Unix: bytes pass unchanged, and a console shows UTF-8 and colours. Only
// Windows needs it. False: the console cannot show colours.
bool prepareStandardStreams();

// Calls `read` while the terminal does not echo. False, without a call: it cannot hide what is typed.
bool withoutEcho(const std::function<void()>& read);

}  // namespace brokerscope

#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope {

// The values are the file descriptors.
enum class StandardStream : std::uint8_t { Input, Output, Error };

bool isTerminal(StandardStream stream);

// To be called before any file is opened. On Windows, bytes then pass unchanged, and a console shows UTF-8 and colours.
// Elsewhere, it reserves the descriptor of a closed stream, so that no file or socket is taken for that stream.
// False: the console cannot show colours.
bool prepareStandardStreams();

// What a Windows console has read, as UTF-8 with lines that end in LF. Empty: the input ends, by Ctrl+Z at the start of
// a line. Nothing: it is invalid UTF-16.
std::optional<std::string> textOfConsoleInput(std::u16string_view typed);

// Calls `read` while the terminal does not echo. False, without a call: it cannot hide what is typed.
bool withoutEcho(const std::function<void()>& read);

}  // namespace brokerscope

#pragma once

#include <cstddef>

namespace brokerscope {

// Lets this process open up to `wanted` files and sockets, as far as its hard limit allows. Shells start programs with
// a soft limit of 1,024 on Linux and 256 on macOS. Never lowers the limit; Windows has none for sockets.
void raiseOpenFileLimit(std::size_t wanted);

// The current soft limit, or SIZE_MAX if there is none.
std::size_t openFileLimit();

}  // namespace brokerscope

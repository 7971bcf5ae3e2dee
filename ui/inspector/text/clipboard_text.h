#pragma once

#include <QString>

#include <cstdint>
#include <functional>

namespace brokerscope {

// Puts the text that `make` returns on the clipboard. `size` is roughly that of its input, in bytes. A small one is
// copied at once. For a large one `make` runs on the thread pool, as onPool() says, and the pointer shows that the
// program is busy. Its text is dropped if anything else is copied meanwhile, here or in another program. GUI thread.
void copyText(std::uint64_t size, std::function<QString()> make);

}  // namespace brokerscope

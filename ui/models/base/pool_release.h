#pragma once

#include <QThreadPool>

#include <memory>
#include <utility>

namespace brokerscope {

// For what takes long to destroy, such as a tree of a million values. Its destructor must suit any thread, and need
// nothing that it borrows. If others still share it, the last of them destroys it.
template <typename Value>
void releaseOnPool(Value value) {
    QThreadPool::globalInstance()->start(
        [held = std::make_shared<Value>(std::move(value))] { [[maybe_unused]] const Value last = std::move(*held); });
}

}  // namespace brokerscope

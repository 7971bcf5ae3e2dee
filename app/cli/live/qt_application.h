#pragma once

#include <QCoreApplication>

#include <memory>

namespace brokerscope {

// Commands that need no network start without Qt's application object. Null: there is one already.
inline std::unique_ptr<QCoreApplication> qtApplicationUnlessPresent() {
    // Qt keeps references to these.
    static int s_count = 1;
    static char s_name[] = "bscope";
    static char* s_arguments[] = {s_name, nullptr};
    return QCoreApplication::instance() == nullptr ? std::make_unique<QCoreApplication>(s_count, s_arguments) : nullptr;
}

}  // namespace brokerscope

#pragma once

#include <QCoreApplication>

#include <filesystem>
#include <memory>
#include <string>

namespace brokerscope {

// Newer releases of Qt derive the program's folder from the first argument on Linux. With a bare name that is not on
// the PATH, they look for qt.conf and plugins in the working directory. Other systems report the folder to Qt.
inline std::string programPathForQt() {
    std::error_code error;
    const std::filesystem::path program = std::filesystem::read_symlink("/proc/self/exe", error);
    return error ? "bscope" : program.string();
}

// Commands that need no network start without Qt's application object. Null: there is one already.
inline std::unique_ptr<QCoreApplication> qtApplicationUnlessPresent() {
    // Qt keeps references to these.
    static int s_count = 1;
    static std::string s_program = programPathForQt();
    static char* s_arguments[] = {s_program.data(), nullptr};
    return QCoreApplication::instance() == nullptr ? std::make_unique<QCoreApplication>(s_count, s_arguments) : nullptr;
}

}  // namespace brokerscope

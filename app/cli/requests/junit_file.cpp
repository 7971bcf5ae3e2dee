#include "app/cli/requests/junit_file.h"

namespace brokerscope {

int JunitFile::open(const CommandContext& context, const std::string& path) {
    if (path.empty()) {
        return kDone;
    }
    auto opened = context.checkOutput(path, kJunitOutput).and_then([&path] { return OutputFile::toFile(path); });
    if (!opened) {
        return context.fail(opened.error());
    }
    m_file.emplace(std::move(*opened));
    return kDone;
}

int JunitFile::write(const CommandContext& context, const std::string& xml) {
    const auto written = m_file ? m_file->write(xml).and_then([this] { return m_file->finish(); }) : Result<void>();
    return written ? kDone : context.fail(written.error());
}

}  // namespace brokerscope

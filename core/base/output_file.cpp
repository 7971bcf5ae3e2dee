#include "core/base/output_file.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

namespace brokerscope {

Result<OutputFile> OutputFile::open(std::string path, std::ostream& out) {
    if (!path.empty() && path != "-") {
        return toFile(std::move(path));
    }
    return OutputFile({}, &out);
}

Result<OutputFile> OutputFile::toFile(std::string path) {
    OutputFile output(std::move(path), nullptr);
    if (const auto opened = output.openPart(); !opened) {
        return tl::unexpected<Error>(opened.error());
    }
    return output;
}

Result<void> OutputFile::openPart() {
    errno = 0;
    m_file.open(partPath(), std::ios::binary | std::ios::trunc);
    return m_file ? Result<void>() : refused();
}

OutputFile::~OutputFile() {
    if (m_file.is_open()) {
        m_file.close();
        std::error_code code;
        std::filesystem::remove(partPath(), code);
    }
}

void OutputFile::makePrivate() {
    if (!m_path.empty()) {
        using std::filesystem::perms;
        std::error_code code;
        std::filesystem::permissions(partPath(), perms::owner_read | perms::owner_write, code);
    }
}

void OutputFile::keepPermissions() {
    std::error_code code;
    const auto before = std::filesystem::status(m_path, code);
    if (!m_path.empty() && std::filesystem::is_regular_file(before)) {
        std::filesystem::permissions(partPath(), before.permissions(), code);
    }
}

Result<void> OutputFile::refused() const {
    return failure(MessageId::FileUnwritable, {m_path.empty() ? std::string("standard output") : m_path,
                                               errno != 0 ? std::strerror(errno) : "writing failed"});
}

Result<void> OutputFile::write(ByteView bytes) {
    errno = 0;
    std::ostream& out = m_path.empty() ? *m_out : m_file;
    out.write(asText(bytes).data(), static_cast<std::streamsize>(bytes.size()));
    return out ? Result<void>() : refused();
}

Result<void> OutputFile::finish() {
    errno = 0;
    if (m_path.empty()) {
        return m_out->flush() ? Result<void>() : refused();
    }
    if (!m_file.flush()) {
        return refused();
    }
    m_file.close();
    std::error_code code;
    std::filesystem::rename(partPath(), m_path, code);
    return code ? failure(MessageId::FileUnwritable, {m_path, code.message()}) : Result<void>();
}

Result<void> saveFile(const std::string& path, ByteView bytes) {
    std::error_code code;
    if (const auto before = std::filesystem::status(path, code); std::filesystem::exists(before)) {
        if (!std::filesystem::is_regular_file(before)) {
            return failure(MessageId::FileUnwritable, {path, "it is no plain file"});
        }
        if ((before.permissions() & std::filesystem::perms::owner_write) == std::filesystem::perms::none) {
            return failure(MessageId::FileUnwritable, {path, "it is read-only"});
        }
    }
    const auto target = std::filesystem::weakly_canonical(path, code);
    auto output = OutputFile::toFile(code ? path : target.string());
    if (!output) {
        return tl::unexpected<Error>(output.error());
    }
    output->keepPermissions();
    return output->write(bytes).and_then([&output] { return output->finish(); });
}

}  // namespace brokerscope

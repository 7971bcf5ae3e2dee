#include "core/requests/collections/file_change.h"

#include "core/base/files/output_file.h"
#include "core/requests/collections/collection.h"
#include "core/requests/collections/request_file_changes.h"

#include <fstream>

namespace brokerscope {

FileChange::FileChange(std::string path) : m_path(std::move(path)), m_before(read()) {}

std::optional<FileChange::Contents> FileChange::read() const {
    std::error_code code;
    const auto own = std::filesystem::symlink_status(m_path, code);
    if (own.type() == std::filesystem::file_type::not_found) {
        return Contents();
    }
    const auto status = std::filesystem::status(m_path, code);
    const auto size = std::filesystem::file_size(m_path, code);
    if (code || !std::filesystem::is_regular_file(status) || size > CollectionLimits().fileBytes) {
        return std::nullopt;
    }
    std::string text(size, '\0');
    if (!std::ifstream(m_path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size))) {
        return std::nullopt;
    }
    return Contents{std::move(text), status.permissions(), std::filesystem::is_symlink(own)};
}

bool FileChange::finish() {
    m_after = read();
    if (!m_before || !m_after || m_before->text == m_after->text || m_before->isLink != m_after->isLink) {
        m_after.reset();
    }
    return m_after.has_value();
}

bool FileChange::hasReplaced() const {
    return m_after && m_after->text && m_before->text;
}

Result<void> FileChange::undo() const {
    if (const auto now = read(); !m_after || !now || now->text != m_after->text) {
        return failure(MessageId::FileUnwritable, {m_path, "it has changed on disk"});
    }
    if (!m_before->text) {
        return deleteRequestFile(m_path);
    }
    return m_after->text ? saveFile(m_path, asBytes(*m_before->text)) : makeAgain();
}

// Nobody else reads it before it has the permissions that it had.
Result<void> FileChange::makeAgain() const {
    auto output = OutputFile::toFile(m_path);
    if (!output) {
        return std::unexpected<Error>(output.error());
    }
    output->makePrivate();
    const auto written = output->write(*m_before->text).and_then([&output] { return output->finish(); });
    if (written) {
        std::error_code code;
        std::filesystem::permissions(m_path, m_before->permissions, code);
    }
    return written;
}

}  // namespace brokerscope

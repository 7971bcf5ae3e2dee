#include "core/base/files/temporary_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <random>

namespace brokerscope {
namespace {

std::unexpected<Error> temporaryFileFailure(const std::filesystem::path& folder, const std::string& reason) {
    return failure(MessageId::FileUnwritable,
                   {fmt::format("a temporary file in {}", folder.empty() ? "TMPDIR" : folder.parent_path().string()),
                    reason + "; set TMPDIR to another folder"});
}

}  // namespace

Result<std::shared_ptr<TemporaryFile>> TemporaryFile::create() {
    namespace fs = std::filesystem;
    std::error_code code;
    const fs::path parent = fs::temp_directory_path(code);
    if (code) {
        return temporaryFileFailure({}, code.message());
    }
    std::shared_ptr<TemporaryFile> file(new TemporaryFile);
    std::random_device random;
    file->m_folder = parent / fmt::format("brokerscope-{:08x}{:08x}", random(), random());
    // Streams cannot create a private file, so a private folder comes first.
    file->m_hasName = fs::create_directory(file->m_folder, code);
    if (file->m_hasName) {
        fs::permissions(file->m_folder, fs::perms::owner_all, code);
    }
    if (code || !file->m_hasName || !fs::is_empty(file->m_folder, code)) {
        return temporaryFileFailure(file->m_folder, code ? code.message() : "the name is in use");
    }
    file->m_file.rdbuf()->pubsetbuf(nullptr, 0);
    file->m_file.open(file->m_folder / "data", std::ios::in | std::ios::out | std::ios::binary | std::ios::trunc);
    if (!file->m_file) {
        return temporaryFileFailure(file->m_folder, std::strerror(errno));
    }
    fs::remove_all(file->m_folder, code);
    file->m_hasName = static_cast<bool>(code);
    return file;
}

TemporaryFile::~TemporaryFile() {
    m_file.close();
    if (m_hasName) {
        std::error_code ignored;
        std::filesystem::remove_all(m_folder, ignored);
    }
}

Result<void> TemporaryFile::append(ByteView bytes) {
    const std::lock_guard lock(m_mutex);
    m_file.clear();
    m_file.seekp(static_cast<std::streamoff>(m_size));
    if (!m_file.write(asText(bytes).data(), static_cast<std::streamsize>(bytes.size())).flush()) {
        return temporaryFileFailure(m_folder, std::strerror(errno));
    }
    m_size += bytes.size();
    return {};
}

void TemporaryFile::appendZeros(std::uint64_t count) {
    const std::lock_guard lock(m_mutex);
    m_size += count;
}

Result<std::uint64_t> TemporaryFile::size() const {
    const std::lock_guard lock(m_mutex);
    return m_size;
}

Result<std::size_t> TemporaryFile::read(std::uint64_t offset, std::span<std::uint8_t> into) const {
    const std::lock_guard lock(m_mutex);
    into = into.first(std::min<std::uint64_t>(into.size(), m_size - std::min(offset, m_size)));
    if (into.empty()) {
        return std::size_t{0};
    }
    m_file.clear();
    m_file.seekg(static_cast<std::streamoff>(offset));
    m_file.read(reinterpret_cast<char*>(into.data()), static_cast<std::streamsize>(into.size()));
    if (m_file.bad()) {
        return failure(MessageId::FileUnreadable, {"a temporary file", "read error"});
    }
    std::ranges::fill(into.subspan(static_cast<std::size_t>(m_file.gcount())), 0);
    return into.size();
}

}  // namespace brokerscope

#include "core/base/files/output_file.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <optional>
#include <ostream>
#include <tuple>

#ifdef _WIN32
#include <fcntl.h>
#include <io.h>
#include <sys/stat.h>
#else
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

constexpr int kMaxLinks = 40;
constexpr int kMaxTemporaryNames = 1000;
constexpr std::size_t kMaxTemporaryStem = 200;  // file systems allow names of 255 bytes

#ifdef _WIN32
std::FILE* createLike(const std::filesystem::path& path, const std::filesystem::path& /*model*/) {
    const int file =
        _wopen(path.c_str(), _O_WRONLY | _O_CREAT | _O_EXCL | _O_BINARY | _O_NOINHERIT, _S_IREAD | _S_IWRITE);
    return file >= 0 ? _fdopen(file, "wb") : nullptr;
}
bool syncToDisk(std::FILE* file) {
    return _commit(_fileno(file)) == 0;
}
void syncFolder(const std::filesystem::path& /*folder*/) {}
#else
// Never more open than the model, not even for a moment. Null with EEXIST: the name is taken.
std::FILE* createLike(const std::filesystem::path& path, const std::filesystem::path& model) {
    struct stat before {};
    const bool hasModel = ::stat(model.c_str(), &before) == 0;
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, hasModel ? 0600 : 0666);
    if (file >= 0 && hasModel) {
        const bool keepsGroup = ::fchown(file, before.st_uid, before.st_gid) == 0 ||
                                ::fchown(file, static_cast<uid_t>(-1), before.st_gid) == 0;
        ::fchmod(file, before.st_mode & (keepsGroup ? 0777U : 0707U));
    }
    return file >= 0 ? ::fdopen(file, "wb") : nullptr;
}
bool syncToDisk(std::FILE* file) {
    return ::fsync(::fileno(file)) == 0 || errno == EINVAL;  // the file system has no such operation
}
void syncFolder(const std::filesystem::path& folder) {
    if (const int file = ::open(folder.c_str(), O_RDONLY | O_CLOEXEC); file >= 0) {
        ::fsync(file);
        ::close(file);
    }
}
#endif

// The paths of temporary files. Whoever takes one out of its slot owns it. More outputs at once stay unregistered.
constexpr std::size_t kMaxUnfinishedOutputs = 8;
std::array<std::atomic<const std::string*>, kMaxUnfinishedOutputs> g_unfinishedOutputs{};

std::shared_ptr<void> registerUnfinished(const std::filesystem::path& temporary) {
    auto path = std::make_unique<const std::string>(temporary.string());
    for (auto& slot : g_unfinishedOutputs) {
        if (const std::string* none = nullptr; slot.compare_exchange_strong(none, path.get())) {
            std::ignore = path.release();
            return {&slot, [&slot](void*) { const std::unique_ptr<const std::string> taken(slot.exchange(nullptr)); }};
        }
    }
    return nullptr;
}

// Where the links end, whether a file is there or not. Nothing: at a descriptor (/dev/fd/N, /dev/stdout), or nowhere.
std::optional<std::filesystem::path> targetOfLinks(std::filesystem::path path) {
    std::error_code code;
    for (int links = 0; links < kMaxLinks; ++links) {
        const auto folder =
            std::filesystem::weakly_canonical(std::filesystem::absolute(path, code).parent_path(), code);
        if (folder == "/dev/fd" || (folder.filename() == "fd" && folder.generic_string().starts_with("/proc/"))) {
            break;
        }
        if (!std::filesystem::is_symlink(path, code)) {
            return folder.empty() ? path : folder / path.filename();
        }
        path = folder / std::filesystem::read_symlink(path, code);
    }
    return std::nullopt;
}

}  // namespace

Result<OutputFile> OutputFile::open(std::string path, std::ostream& out) {
    if (!path.empty() && path != "-") {
        return toFile(std::move(path));
    }
    return OutputFile({}, &out);
}

Result<OutputFile> OutputFile::toFile(std::string path) {
    OutputFile output(std::move(path), nullptr);
    std::error_code code;
    const auto before = std::filesystem::status(output.m_path, code);
    const auto target = targetOfLinks(output.m_path);
    const bool isRegular = std::filesystem::is_regular_file(before);
    if (isRegular && (before.permissions() & std::filesystem::perms::owner_write) == std::filesystem::perms::none) {
        return failure(MessageId::FileUnwritable, {output.m_path, "it is read-only"});
    }
    errno = 0;
    if (target && target->has_filename() && (isRegular || !std::filesystem::exists(before))) {
        output.m_target = *target;
        return output.openTemporary().transform([&output] { return std::move(output); });
    }
    output.m_file.reset(std::fopen(output.m_path.c_str(), "ab"));
    return output.m_file ? Result<OutputFile>(std::move(output)) : std::unexpected(output.refused().error());
}

Result<void> OutputFile::openTemporary() {
    const std::string name = m_target.filename().string();
    const std::string stem = name.size() <= kMaxTemporaryStem ? name : "brokerscope";
    for (int number = 0; number < kMaxTemporaryNames && !m_file; ++number) {
        m_temporary = m_target.parent_path() / (stem + (number > 0 ? '.' + std::to_string(number) : "") + ".part");
        m_file.reset(createLike(m_temporary, m_target));
        if (!m_file && errno != EEXIST) {
            break;
        }
    }
    if (!m_file) {
        return refused();
    }
    m_registration = registerUnfinished(m_temporary);
    return {};
}

OutputFile::~OutputFile() {
    if (m_file && !m_temporary.empty()) {
        m_file.reset();
        std::error_code code;
        std::filesystem::remove(m_temporary, code);
    }
}

void OutputFile::makePrivate() {
    if (!m_temporary.empty()) {
        using std::filesystem::perms;
        std::error_code code;
        std::filesystem::permissions(m_temporary, perms::owner_read | perms::owner_write, code);
    }
}

Result<void> OutputFile::refused() const {
    return failure(MessageId::FileUnwritable, {m_out != nullptr ? std::string("standard output") : m_path,
                                               errno != 0 ? std::strerror(errno) : "write error"});
}

Result<void> OutputFile::write(ByteView bytes) {
    errno = 0;
    const bool isWritten =
        m_out != nullptr
            ? m_out->write(asText(bytes).data(), static_cast<std::streamsize>(bytes.size())).good()
            : m_file && (bytes.empty() || std::fwrite(bytes.data(), 1, bytes.size(), m_file.get()) == bytes.size());
    return isWritten ? Result<void>() : refused();
}

Result<void> OutputFile::finish() {
    errno = 0;
    if (m_out != nullptr) {
        return m_out->flush() ? Result<void>() : refused();
    }
    if (!m_file || std::fflush(m_file.get()) != 0 || std::ferror(m_file.get()) != 0 ||
        (!m_temporary.empty() && !syncToDisk(m_file.get()))) {
        return refused();
    }
    m_file.reset();
    if (m_temporary.empty()) {
        return {};
    }
    std::error_code code;
    std::filesystem::rename(m_temporary, m_target, code);
    m_registration.reset();
    if (code) {
        const std::string reason = code.message();
        std::filesystem::remove(m_temporary, code);
        return failure(MessageId::FileUnwritable, {m_path, reason});
    }
    syncFolder(m_target.parent_path());
    return {};
}

bool isDescriptorPath(const std::string& path) {
    return !targetOfLinks(path);
}

void removeUnfinishedOutputs() {
    for (auto& slot : g_unfinishedOutputs) {
        if (const std::string* path = slot.exchange(nullptr)) {
            ::unlink(path->c_str());
        }
    }
}

Result<void> checkNotInput(const std::string& output, const std::string& input) {
    std::error_code code;
    if (std::filesystem::is_regular_file(output, code) && std::filesystem::equivalent(output, input, code)) {
        return failure(MessageId::FileUnwritable, {output, "it is the input file. Choose another name"});
    }
    if (!input.empty() && !std::filesystem::exists(output, code) && targetOfLinks(output) == targetOfLinks(input)) {
        return failure(MessageId::FileUnwritable, {output, "another option names it too. Choose another name"});
    }
    return {};
}

Result<void> saveFile(const std::string& path, ByteView bytes, FileAccess access) {
    std::error_code code;
    if (std::filesystem::exists(path, code) && !std::filesystem::is_regular_file(path, code)) {
        return failure(MessageId::FileUnwritable, {path, "not a regular file"});
    }
    auto output = OutputFile::toFile(path);
    if (!output) {
        return std::unexpected<Error>(output.error());
    }
    if (access == FileAccess::OwnerOnly) {
        output->makePrivate();
    }
    return output->write(bytes).and_then([&output] { return output->finish(); });
}

}  // namespace brokerscope

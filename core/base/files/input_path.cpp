#include "core/base/files/input_path.h"

#include "core/base/files/archive_cache.h"
#include "core/base/files/file_byte_source.h"
#include "core/base/files/file_signature.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <mutex>
#include <ranges>

namespace brokerscope {
namespace {

namespace fs = std::filesystem;

struct OuterFile {
    std::shared_ptr<const ByteSource> source;
    std::string identity = {};  // of a NamedInput
};

struct NamedInputs {
    std::mutex mutex;
    std::map<std::string, OuterFile> byPath;
    std::uint64_t count = 0;
};

NamedInputs& namedInputs() {
    static NamedInputs inputs;
    return inputs;
}

OuterFile findNamed(const std::string& path) {
    NamedInputs& inputs = namedInputs();
    const std::lock_guard lock(inputs.mutex);
    const auto found = inputs.byPath.find(path);
    return found != inputs.byPath.end() ? found->second : OuterFile();
}

// With neither file nor archive: a folder on disk.
struct InputLocation {
    std::shared_ptr<const ByteSource> file;
    std::shared_ptr<const UnpackedArchive> archive;
    std::string prefix = {};  // of the names below a folder in the archive

    auto members() const {
        std::string end = prefix;
        if (!end.empty()) {
            ++end.back();
        }
        return std::ranges::subrange(archive->files.lower_bound(prefix),
                                     end.empty() ? archive->files.end() : archive->files.lower_bound(end));
    }
};

Result<InputLocation> locateMember(const std::string& path, std::shared_ptr<const UnpackedArchive> archive,
                                   const fs::path& inner) {
    std::string name = inner.lexically_normal().generic_string();
    if (name.ends_with('/') || name == ".") {
        name.pop_back();
    }
    if (const auto file = archive->files.find(name); file != archive->files.end()) {
        return InputLocation{file->second, std::move(archive)};
    }
    InputLocation folder{nullptr, std::move(archive), name.empty() ? name : name + '/'};
    if (!name.empty() && folder.members().empty()) {
        return failure(MessageId::FileUnreadable, {path, "no such file in the archive"});
    }
    return folder;
}

// `limits`: see unpackCached().
Result<InputLocation> locateInput(const std::string& path, const Limits* limits, const CancelToken& cancel) {
    std::error_code code;
    fs::path outer(path);
    OuterFile file = findNamed(path);
    fs::file_status status;
    while (!file.source && !fs::exists(status = fs::status(outer, code)) && outer.has_relative_path() &&
           outer.has_parent_path()) {
        outer = outer.parent_path();
        file = findNamed(outer.string());
    }
    const bool isWhole = outer.string().size() == path.size();
    if (!file.source && isWhole && fs::is_directory(status)) {
        return InputLocation();
    }
    if (!file.source) {
        // The system's own reason where nothing on the way is a file.
        auto opened = FileByteSource::open(fs::is_regular_file(status) ? outer.string() : path);
        if (!opened) {
            return std::unexpected(std::move(opened.error()));
        }
        file.source = std::move(*opened);
    }
    const auto first = file.source->bytes(0, kSignatureBytes);
    if (!first || wrappingOf(*first) == Wrapping::None) {
        return isWhole ? Result<InputLocation>({std::move(file.source), nullptr})
                       : failure(MessageId::FileUnreadable, {path, outer.string() + " is not a folder or archive"});
    }
    if (file.identity.empty()) {
        file.identity = fmt::format("{} {} {}", file.source->size().value_or(0),
                                    fs::last_write_time(outer, code).time_since_epoch().count(),
                                    fs::absolute(outer, code).lexically_normal().string());
    }
    return unpackCached(file.identity, *file.source, outer.string(), limits, cancel).and_then([&](auto archive) {
        return locateMember(path, std::move(archive), fs::path(path).lexically_relative(outer));
    });
}

Result<std::shared_ptr<const ByteSource>> fileAt(const std::string& path, const InputLocation& location) {
    if (location.file) {
        return location.file;
    }
    if (!location.archive) {
        return failure(MessageId::FileUnreadable, {path, "it is a folder"});
    }
    const auto members = location.members();
    if (const auto count = std::ranges::distance(members); count != 1) {
        return failure(
            MessageId::FileUnreadable,
            {path, count == 0 ? std::string("the archive has no files")
                              : fmt::format(
                                    "it contains {} files; name one, such as {}", count,
                                    (fs::path(path) / members.front().first.substr(location.prefix.size())).string())});
    }
    return members.front().second;
}

InputFile memberFile(const std::string& folder, std::string_view below, const ByteSource& source) {
    const fs::path path = fs::path(folder) / below;
    return {path.filename().string(), path.string(), source.size().value_or(0)};
}

Result<InputFolder> listDirectory(const std::string& path) {
    InputFolder folder;
    std::error_code code;
    for (fs::directory_iterator entry(path, code), end; !code && entry != end; entry.increment(code)) {
        std::error_code gone;
        std::string name = entry->path().filename().string();
        if (entry->is_directory(gone)) {
            folder.folders.push_back(entry->path().string());
        } else if (entry->is_regular_file(gone) && !isFinderMetadata(name)) {
            if (const std::uint64_t size = entry->file_size(gone); !gone) {
                folder.files.push_back({std::move(name), entry->path().string(), size});
            }
        }
    }
    if (code) {
        return failure(MessageId::FileUnreadable, {path, code.message()});
    }
    std::ranges::sort(folder.files, {}, &InputFile::name);
    return folder;
}

}  // namespace

Result<InputInfo> inspectInput(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    return locateInput(path, &limits, cancel).transform([](const InputLocation& location) {
        return InputInfo{!location.file, location.archive != nullptr,
                         location.archive ? location.archive->damage : std::nullopt};
    });
}

bool isInputFolder(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    const auto info = inspectInput(path, limits, cancel);
    return info && info->isFolder;
}

Result<std::shared_ptr<const ByteSource>> openInput(const std::string& path, const Limits& limits,
                                                    const CancelToken& cancel) {
    return locateInput(path, &limits, cancel).and_then([&](const InputLocation& at) { return fileAt(path, at); });
}

Result<std::shared_ptr<const ByteSource>> reopenInput(const std::string& path) {
    return locateInput(path, nullptr, {}).and_then([&](const InputLocation& at) { return fileAt(path, at); });
}

Result<InputFolder> listInput(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    const auto location = locateInput(path, &limits, cancel);
    if (!location || location->file) {
        return location ? failure(MessageId::FileUnreadable, {path, "not a folder"})
                        : std::unexpected(location.error());
    }
    if (!location->archive) {
        return listDirectory(path);
    }
    InputFolder folder;
    for (const auto& [name, source] : location->members()) {
        const std::string_view below = std::string_view(name).substr(location->prefix.size());
        const std::size_t slash = below.find('/');
        if (slash == std::string_view::npos) {
            folder.files.push_back(memberFile(path, below, *source));
        } else if (std::string inner = (fs::path(path) / below.substr(0, slash)).string();
                   folder.folders.empty() || folder.folders.back() != inner) {
            folder.folders.push_back(std::move(inner));
        }
    }
    return folder;
}

Result<std::vector<InputFile>> listArchive(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    return locateInput(path, &limits, cancel).transform([&path](const InputLocation& location) {
        std::vector<InputFile> files;
        if (location.archive && !location.file) {
            for (const auto& [name, source] : location.members()) {
                files.push_back(memberFile(path, std::string_view(name).substr(location.prefix.size()), *source));
            }
        }
        return files;
    });
}

NamedInput::NamedInput(const std::string& name, std::shared_ptr<const ByteSource> source) : m_path(name) {
    NamedInputs& inputs = namedInputs();
    const std::lock_guard lock(inputs.mutex);
    for (int number = 2; inputs.byPath.contains(m_path); ++number) {
        m_path = fmt::format("{} {}", name, number);
    }
    inputs.byPath[m_path] = {std::move(source), std::to_string(++inputs.count)};
}

NamedInput::~NamedInput() {
    NamedInputs& inputs = namedInputs();
    const std::lock_guard lock(inputs.mutex);
    inputs.byPath.erase(m_path);
}

}  // namespace brokerscope

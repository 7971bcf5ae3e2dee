#include "core/collections/request_file_changes.h"

#include "core/base/output_file.h"
#include "core/collections/collection.h"

#include <filesystem>
#include <fstream>

namespace brokerscope {
namespace {

tl::unexpected<Error> unwritable(const std::string& path, std::string reason) {
    return failure(MessageId::FileUnwritable, {path, std::move(reason)});
}

std::optional<DeletedRequestFile> copyToRestore(const std::string& path) {
    std::error_code code;
    const auto status = std::filesystem::symlink_status(path, code);
    const auto size = std::filesystem::file_size(path, code);
    if (code || !std::filesystem::is_regular_file(status) || size > CollectionLimits().fileBytes) {
        return std::nullopt;
    }
    DeletedRequestFile copy{path, std::string(size, '\0'), status.permissions()};
    std::ifstream in(path, std::ios::binary);
    return in.read(copy.text.data(), static_cast<std::streamsize>(size)) ? std::optional(std::move(copy))
                                                                         : std::nullopt;
}

}  // namespace

Result<std::string> requestFileName(const std::string& name) {
    const bool isEmpty = name.empty() || name == kRequestSuffix;
    if (isEmpty || name.starts_with('.') || name.find_first_of("/\\") != std::string::npos) {
        return failure(MessageId::InvalidValue, {"name", name, "a name without \"/\" that begins with no dot"});
    }
    return name.ends_with(kRequestSuffix) ? name : name + std::string(kRequestSuffix);
}

Result<void> saveRequestFile(const std::string& path, const RequestFile& file) {
    return saveFile(path, asBytes(file.text()));
}

Result<void> renameRequestFile(const std::string& from, const std::string& to) {
    std::error_code code;
    if (std::filesystem::exists(to, code)) {
        return unwritable(to, "it is there already");
    }
    std::filesystem::rename(from, to, code);
    return code ? Result<void>(unwritable(to, code.message())) : Result<void>();
}

Result<std::optional<DeletedRequestFile>> deleteRequestFile(const std::string& path) {
    auto copy = copyToRestore(path);
    std::error_code code;
    if (!std::filesystem::remove(path, code)) {
        return unwritable(path, code ? code.message() : "no such file");
    }
    return copy;
}

Result<void> restoreRequestFile(const DeletedRequestFile& file) {
    std::error_code code;
    if (std::filesystem::exists(file.path, code)) {
        return unwritable(file.path, "it is there already");
    }
    auto output = OutputFile::toFile(file.path);
    if (!output) {
        return tl::unexpected<Error>(output.error());
    }
    output->makePrivate();
    const auto written = output->write(file.text).and_then([&output] { return output->finish(); });
    if (written) {
        std::filesystem::permissions(file.path, file.permissions, code);
    }
    return written;
}

}  // namespace brokerscope

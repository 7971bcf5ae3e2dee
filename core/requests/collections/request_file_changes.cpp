#include "core/requests/collections/request_file_changes.h"

#include "core/base/files/output_file.h"
#include "core/requests/collections/collection.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

std::unexpected<Error> unwritable(const std::string& path, std::string reason) {
    return failure(MessageId::FileUnwritable, {path, std::move(reason)});
}

}  // namespace

Result<std::string> requestFileName(const std::string& name) {
    const bool isEmpty = name.empty() || name == kRequestSuffix;
    if (isEmpty || name.starts_with('.') || name.find_first_of("/\\") != std::string::npos) {
        return failure(MessageId::InvalidValue, {"name", name, "a valid name (no \"/\", no leading dot)"});
    }
    return name.ends_with(kRequestSuffix) ? name : name + std::string(kRequestSuffix);
}

Result<void> saveRequestFile(const std::string& path, const RequestFile& file, FileAccess access) {
    const bool mayHoldRecords = std::ranges::any_of(file.headers(), [](const HeaderLine& line) {
        return line.key == "raw" || (line.key == "api" && line.value == "Produce");
    });
    if (std::error_code code; mayHoldRecords && !std::filesystem::exists(path, code)) {
        access = FileAccess::OwnerOnly;
    }
    return saveFile(path, asBytes(file.text()), access);
}

Result<void> renameRequestFile(const std::string& from, const std::string& to) {
    std::error_code code;
    if (std::filesystem::exists(to, code)) {
        return unwritable(to, "it already exists");
    }
    std::filesystem::rename(from, to, code);
    return code ? Result<void>(unwritable(to, code.message())) : Result<void>();
}

Result<void> deleteRequestFile(const std::string& path) {
    std::error_code code;
    if (!std::filesystem::remove(path, code)) {
        return unwritable(path, code ? code.message() : "no such file");
    }
    return {};
}

}  // namespace brokerscope

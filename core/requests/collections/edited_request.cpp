#include "core/requests/collections/edited_request.h"

#include "core/base/files/output_file.h"
#include "core/base/strings/ascii.h"
#include "core/requests/collections/collection.h"
#include "core/requests/collections/request_file_changes.h"
#include "core/requests/collections/request_writing.h"
#include "core/requests/files/request_secrets.h"

#include <filesystem>

namespace brokerscope {
namespace {

constexpr std::string_view kExpectKey = "expect";

}  // namespace

bool EditedRequest::isUnchanged() const {
    std::error_code code;
    if (std::filesystem::symlink_status(m_path, code).type() == std::filesystem::file_type::not_found) {
        return true;
    }
    return readCollectionFile(m_path) == m_text;
}

std::vector<std::string> EditedRequest::assertions() const {
    std::vector<std::string> values;
    const auto file = RequestFile::parse(m_text);
    for (const HeaderLine& line : file ? file->headers() : std::vector<HeaderLine>()) {
        if (equalIgnoringCase(line.key, kExpectKey)) {
            values.emplace_back(line.value);
        }
    }
    return values;
}

Result<NewRequestFile> EditedRequest::asSaved(const ComposedRequest& now, const std::vector<std::string>& assertions,
                                              const SchemaRegistry& registry) const {
    NewRequestFile written;
    if (m_text.empty()) {
        written = newRequestFile(now, registry);
    } else {
        auto file = RequestFile::parse(m_text);
        if (!file) {
            return std::unexpected<Error>(file.error());
        }
        written.file = std::move(*file);
        written.lost = writeRequest(written.file, now, {&m_request, &m_scope}, registry);
    }
    if (assertions != this->assertions()) {
        written.file.setHeaders(kExpectKey, assertions);
    }
    return written;
}

Result<std::vector<std::string>> EditedRequest::save(const std::string& path, const ComposedRequest& now,
                                                     const std::vector<std::string>& assertions,
                                                     const SchemaRegistry& registry) {
    auto written = asSaved(now, assertions, registry);
    if (!written) {
        return std::unexpected<Error>(written.error());
    }
    const std::string& text = written->file.text();
    const FileAccess access = revealsSecret(text, now, registry) ? FileAccess::OwnerOnly : FileAccess::Usual;
    if (const auto saved = saveRequestFile(path, written->file, access); !saved) {
        return std::unexpected<Error>(saved.error());
    }
    m_path = path;
    m_text = text;
    m_request = now.clone();
    return std::move(written->lost);
}

}  // namespace brokerscope

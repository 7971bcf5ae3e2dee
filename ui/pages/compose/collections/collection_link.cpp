#include "ui/pages/compose/collections/collection_link.h"

#include "core/records/compression/crc.h"
#include "core/requests/collections/request_writing.h"

namespace brokerscope {

std::string CollectionLink::path() const {
    if (file) {
        return file->path();
    }
    return restored ? restored->path : std::string();
}

std::string CollectionLink::formText(const ComposedRequest& request, const SchemaRegistry& registry) const {
    std::string text = newRequestFile(request, registry).file.text();
    for (const std::string& assertion : assertions) {
        text += '\n' + assertion;
    }
    return text;
}

std::optional<StoredLink> CollectionLink::stored(const ComposedRequest& request, const SchemaRegistry& registry) const {
    if (!file && !restored) {
        return std::nullopt;
    }
    return StoredLink{path(), file ? checksumOfFile(file->text()) : restored->checksum,
                      formText(request, registry) != savedForm};
}

std::uint32_t checksumOfFile(const std::string& text) {
    return crc32c(asBytes(text));
}

}  // namespace brokerscope

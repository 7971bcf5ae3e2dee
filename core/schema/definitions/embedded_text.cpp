#include "core/schema/definitions/embedded_text.h"

#include "core/schema/definitions/schema_blob.h"

namespace brokerscope {

std::optional<std::string_view> embeddedText(std::string_view path) {
    return SchemaBlob::embedded().text(path);
}

}  // namespace brokerscope

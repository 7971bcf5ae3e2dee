// Whatever is on the clipboard: read as a request, and completed as the JSON of one.
#include "core/requests/files/json_completion.h"
#include "core/requests/files/pasted_request.h"

#include <cstdlib>

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    Limits limits;
    limits.frame = 65536;
    const auto pasted = readPastedRequest(registry, text, {3, 12}, limits);
    if (pasted ? pasted->request.raw.has_value() == pasted->request.body.has_value() : pasted.error().text().empty()) {
        std::abort();
    }
    if (completeJson(**registry.request(3, 12), text).begin > size) {
        std::abort();
    }
    return 0;
}

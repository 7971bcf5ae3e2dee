// The file of `groups reset --from-file`: what is accepted has only offsets that a plan can hold.
#include "core/groups/offsets/offset_file.h"

#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const auto file = parseOffsetFile(std::string(data, data + size), "billing");
    if (file && file->offsets.empty()) {
        std::abort();
    }
    for (const auto& [partition, offset] : file ? file->offsets : FileOffsets()) {
        if (partition.first.empty() || partition.second < 0 || offset < -1) {
            std::abort();
        }
    }
    return 0;
}

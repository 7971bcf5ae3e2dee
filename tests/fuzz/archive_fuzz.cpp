// Any bytes as an archive: the limits hold, no name leaves the archive, and every file can be read to its size.
#include "core/base/files/unpacked_archive.h"

#include <cstdlib>

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    Limits limits;
    limits.archiveSize = 1'048'576;
    limits.archiveEntries = 100;
    const auto archive = unpackArchive(MemoryByteSource(ByteBuffer(data, data + size)), "input", limits);
    if (!archive) {
        return 0;
    }
    for (const auto& [name, file] : archive->files) {
        const bool isInside = !name.starts_with('/') && ('/' + name + '/').find("/../") == std::string::npos;
        const auto bytes = file->bytes(0, UINT64_MAX);
        if (!isInside || !bytes || bytes->size() != file->size() || bytes->size() > limits.archiveSize) {
            std::abort();
        }
    }
    return 0;
}

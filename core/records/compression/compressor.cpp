#include "core/records/compression/compressor.h"

#include "core/records/compression/decompressor.h"
#include "core/records/compression/gzip_codec.h"
#include "core/records/compression/lz4_codec.h"
#include "core/records/compression/snappy_codec.h"
#include "core/records/compression/zstd_codec.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool decompressesTo(CompressionType type, ByteView compressed, ByteView bytes) {
    Decompressor decompressor;
    return decompressor.run(type, compressed).whole && std::ranges::equal(decompressor.output(), bytes);
}

}  // namespace

ByteBuffer compressBytes(CompressionType type, ByteView bytes, const CompressionForm& form) {
    if (!form.earlier.empty() && decompressesTo(type, form.earlier, bytes)) {
        return {form.earlier.begin(), form.earlier.end()};
    }
    switch (type) {
        case CompressionType::Gzip:
            return GzipCodec::compress(bytes);
        case CompressionType::Snappy:
            return compressSnappy(bytes, !form.snappyRaw);
        case CompressionType::Lz4:
            return Lz4Codec::compress(bytes, form.lz4OldHeaderChecksum);
        case CompressionType::Zstd:
            return ZstdCodec::compress(bytes);
        case CompressionType::None:
            break;
    }
    return {bytes.begin(), bytes.end()};
}

}  // namespace brokerscope

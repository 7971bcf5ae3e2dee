#include "core/records/compression/crc.h"

#include <array>
#include <cstring>
#include <zlib.h>

#if defined(_M_X64) || defined(_M_ARM64)
#include <intrin.h>
#elif defined(__x86_64__)
#include <nmmintrin.h>
#elif defined(__aarch64__)
#include <arm_acle.h>
#endif
#if defined(__aarch64__) && defined(__linux__)
#include <sys/auxv.h>
#endif

// The instruction is enabled for one function, so that the program still starts on a CPU without it.
#if defined(__x86_64__) && defined(__GNUC__)
#define BROKERSCOPE_CRC_TARGET __attribute__((target("sse4.2")))
#elif defined(__aarch64__) && defined(__clang__)
#define BROKERSCOPE_CRC_TARGET __attribute__((target("crc")))
#elif defined(__aarch64__)
#define BROKERSCOPE_CRC_TARGET __attribute__((target("+crc")))
#elif defined(_M_X64) || defined(_M_ARM64)
#define BROKERSCOPE_CRC_TARGET
#endif

namespace brokerscope {
namespace {

constexpr auto kCrc32cTable = [] {
    constexpr std::uint32_t kReflectedPolynomial = 0x82f63b78;
    std::array<std::uint32_t, 256> table{};
    for (std::uint32_t byte = 0; byte < table.size(); ++byte) {
        std::uint32_t crc = byte;
        for (int bit = 0; bit < 8; ++bit) {
            crc = (crc >> 1) ^ ((crc & 1) != 0 ? kReflectedPolynomial : 0);
        }
        table.at(byte) = crc;
    }
    return table;
}();

std::uint32_t updateByTable(std::uint32_t crc, ByteView bytes) {
    for (const std::uint8_t byte : bytes) {
        crc = kCrc32cTable[(crc ^ byte) & 0xff] ^ (crc >> 8);
    }
    return crc;
}

#ifdef BROKERSCOPE_CRC_TARGET
bool hasCrcInstruction() {
#if defined(__x86_64__)
    return __builtin_cpu_supports("sse4.2");
#elif defined(_M_X64)
    std::array<int, 4> registers{};
    __cpuid(registers.data(), 1);
    return (registers[2] & (1 << 20)) != 0;
#elif defined(__linux__)
    return (getauxval(AT_HWCAP) & HWCAP_CRC32) != 0;
#else
    return true;  // macOS and Windows require it
#endif
}

BROKERSCOPE_CRC_TARGET std::uint32_t updateByWord(std::uint32_t crc, const std::uint8_t* bytes) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes, sizeof(word));
#if defined(__x86_64__) || defined(_M_X64)
    return static_cast<std::uint32_t>(_mm_crc32_u64(crc, word));
#else
    return __crc32cd(crc, word);
#endif
}

// Each instruction waits for the previous one, so several neighbouring blocks are summed side by side.
constexpr std::size_t kCrcBlocks = 6;
constexpr std::size_t kCrcBlockBytes = 128;

// What a CRC becomes after a block of zeros, by each of its bytes.
using CrcShiftTable = std::array<std::array<std::uint32_t, 256>, sizeof(std::uint32_t)>;

BROKERSCOPE_CRC_TARGET CrcShiftTable makeCrcShiftTable() {
    constexpr std::array<std::uint8_t, sizeof(std::uint64_t)> kZeros{};
    CrcShiftTable table{};
    for (std::size_t place = 0; place < table.size(); ++place) {
        for (std::uint32_t byte = 0; byte < table[place].size(); ++byte) {
            table[place][byte] = byte << (8 * place);
            for (std::size_t at = 0; at < kCrcBlockBytes; at += kZeros.size()) {
                table[place][byte] = updateByWord(table[place][byte], kZeros.data());
            }
        }
    }
    return table;
}

BROKERSCOPE_CRC_TARGET std::uint32_t updateByInstruction(std::uint32_t crc, ByteView bytes) {
    for (; bytes.size() >= kCrcBlocks * kCrcBlockBytes; bytes = bytes.subspan(kCrcBlocks * kCrcBlockBytes)) {
        static const CrcShiftTable kShift = makeCrcShiftTable();
        std::array<std::uint32_t, kCrcBlocks> sums{};
        for (std::size_t at = 0; at < kCrcBlockBytes; at += sizeof(std::uint64_t)) {
            for (std::size_t block = 0; block < kCrcBlocks; ++block) {
                sums[block] = updateByWord(sums[block], &bytes[block * kCrcBlockBytes + at]);
            }
        }
        for (const std::uint32_t sum : sums) {
            crc = kShift[0][crc & 0xff] ^ kShift[1][(crc >> 8) & 0xff] ^ kShift[2][(crc >> 16) & 0xff] ^
                  kShift[3][crc >> 24] ^ sum;
        }
    }
    for (; bytes.size() >= sizeof(std::uint64_t); bytes = bytes.subspan(sizeof(std::uint64_t))) {
        crc = updateByWord(crc, bytes.data());
    }
    return updateByTable(crc, bytes);
}
#endif

}  // namespace

std::uint32_t crc32c(ByteView bytes) {
#ifdef BROKERSCOPE_CRC_TARGET
    static const bool hasInstruction = hasCrcInstruction();
    if (hasInstruction) {
        return ~updateByInstruction(UINT32_MAX, bytes);
    }
#endif
    return crc32cByTable(bytes);
}

std::uint32_t crc32cByTable(ByteView bytes) {
    return ~updateByTable(UINT32_MAX, bytes);
}

std::uint32_t crc32Ieee(ByteView bytes) {
    return static_cast<std::uint32_t>(crc32_z(0, bytes.data(), bytes.size()));
}

}  // namespace brokerscope

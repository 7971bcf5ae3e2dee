#include "core/base/files/unpacked_archive.h"

#include "core/base/files/archive_reader.h"
#include "core/base/files/temporary_file.h"
#include "core/base/saturated.h"
#include "core/base/strings/control_characters.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstring>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::uint64_t kRatioThreshold = 268435456;  // unpacked bytes before the ratio is checked
constexpr std::size_t kMaxMemberName = 1024;
constexpr std::size_t kHoleBytes = 4096;
// Holes take no space, but time to unpack and to read. They may be so many times archiveSize.
constexpr std::uint64_t kMaxHoleFactor = 8;

// A file of `size` bytes, of which those after the first `stored` are zeros.
class SourceSlice : public ByteSource {
public:
    SourceSlice(std::shared_ptr<const ByteSource> whole, std::uint64_t offset, std::uint64_t stored, std::uint64_t size)
        : m_whole(std::move(whole)), m_offset(offset), m_stored(stored), m_size(size) {}

    Result<std::uint64_t> size() const override { return m_size; }
    Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> into) const override {
        const auto upTo = [&](std::uint64_t end) {
            return into.first(std::min<std::uint64_t>(into.size(), end - std::min(offset, end)));
        };
        return m_whole->read(m_offset + offset, upTo(m_stored)).transform([&](std::size_t count) {
            std::ranges::fill(upTo(m_size).subspan(count), std::uint8_t{0});
            return upTo(m_size).size();
        });
    }

private:
    std::shared_ptr<const ByteSource> m_whole;
    std::uint64_t m_offset;
    std::uint64_t m_stored;
    std::uint64_t m_size;
};

// The ratio refers to the bytes read so far, so that a large bomb is refused as early as a small one.
class CountingSource : public ByteSource {
public:
    explicit CountingSource(const ByteSource& source) : m_source(source), m_size(source.size().value_or(0)) {}

    Result<std::uint64_t> size() const override { return m_size; }
    Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> into) const override {
        auto count = m_source.read(offset, into);
        m_count += count.value_or(0);
        return count;
    }
    // Overlapping zip entries read the same bytes again.
    std::uint64_t consumed() const { return std::clamp<std::uint64_t>(m_count, 1, std::max<std::uint64_t>(m_size, 1)); }

private:
    const ByteSource& m_source;
    std::uint64_t m_size;
    mutable std::atomic<std::uint64_t> m_count = 0;
};

// Without a root, "." and "..", and printable.
std::string memberPath(std::string folder, std::string_view stored) {
    bool hasName = false;
    while (!stored.empty()) {
        const std::string_view part = stored.substr(0, stored.find_first_of("/\\"));
        stored.remove_prefix(std::min(part.size() + 1, stored.size()));
        if (!part.empty() && part != "." && part != "..") {
            std::string name = escapedControls(part, LineBreaks::Escaped);
            std::ranges::replace(name, '\\', '_');
            folder += (folder.empty() ? "" : "/") + name;
            hasName = true;
        }
    }
    return hasName ? folder : folder + (folder.empty() ? "unnamed" : "/unnamed");
}

std::uint64_t cappedSum(std::uint64_t a, std::uint64_t b) {
    return a + std::min(b, UINT64_MAX - a);
}

bool isAllZero(ByteView bytes) {
    static constexpr std::array<std::uint8_t, kHoleBytes> kZeros{};
    return std::memcmp(bytes.data(), kZeros.data(), bytes.size()) == 0;
}

// A broker preallocates the indexes of each active segment: 20 MiB of zeros per partition.
bool isPreallocated(std::string_view name) {
    name = withoutCompressionSuffix(name);
    return name.ends_with(".index") || name.ends_with(".timeindex");
}

// A Result's error ends everything. Damage ends only the layer that it is in.
class Unpacker {
public:
    Unpacker(const ByteSource& source, std::string name, const Limits& limits, CancelToken cancel,
             std::shared_ptr<TemporaryFile> storage)
        : m_source(source)
        , m_name(std::move(name))
        , m_limits(limits)
        , m_cancel(std::move(cancel))
        , m_storage(std::move(storage)) {}

    Result<UnpackedArchive> run() {
        if (auto done = unpackLayer(m_source, {}, 0); !done) {
            return std::unexpected(std::move(done.error()));
        }
        if (m_archive.damage && m_dataBytes == 0 && m_holeBytes == 0) {
            return failure(MessageId::FileUnreadable, m_archive.damage->arguments);
        }
        return std::move(m_archive);
    }

private:
    std::uint64_t stored() const { return m_storage->size().value_or(0); }

    static Wrapping wrapping(const ByteSource& source) {
        return wrappingOf(source.bytes(0, kSignatureBytes).value_or(ByteBuffer()));
    }

    Result<void> check(const char* limit, const char* what, std::uint64_t value, std::uint64_t max) const {
        if (value <= max) {
            return {};
        }
        const std::string reason =
            messageText(MessageId::LimitExceeded, {limit, fmt::format("{} of {}", what, value), std::to_string(max)});
        return failure(MessageId::FileUnreadable, {m_name, reason});
    }

    void noteDamage(const std::string& member, const Error& error) {
        if (!m_archive.damage) {
            m_archive.damage =
                failure(MessageId::ArchiveDamaged, {member.empty() ? m_name : m_name + '/' + member, error.text()})
                    .error();
        }
    }

    Result<void> unpackLayer(const ByteSource& source, const std::string& path, std::uint64_t depth) {
        const auto opened = ArchiveReader::open(source, wrapping(source));
        if (!opened) {
            noteDamage(path, opened.error());
            return {};
        }
        ArchiveReader& reader = **opened;
        depth += reader.layers();
        Result<void> done = check("archiveDepth", "a nesting depth", depth, m_limits.archiveDepth);
        if (!reader.hasNames()) {
            m_archive.files[path] = std::make_shared<MemoryByteSource>(ByteBuffer());  // empty data has no entry
        }
        while (done) {
            const auto next = reader.nextEntry();
            if (!next) {
                noteDamage(path, next.error());
            }
            const std::optional<ArchiveEntry> entry = next.value_or(std::nullopt);
            if (!entry) {
                break;
            }
            done = check("archiveEntries", "an entry count", ++m_entries, m_limits.archiveEntries).and_then([&] {
                return unpackEntry(reader, *entry, path, depth);
            });
        }
        return done;
    }

    Result<void> unpackEntry(ArchiveReader& reader, const ArchiveEntry& entry, const std::string& folder,
                             std::uint64_t depth) {
        const std::string path = reader.hasNames() ? memberPath(folder, entry.name) : folder;
        if (path.size() > kMaxMemberName) {
            return failure(MessageId::FileUnreadable,
                           {m_name, fmt::format("an entry's name has more than {} bytes", kMaxMemberName)});
        }
        // Also of entries that are left out: skipping would decompress them without limits.
        const std::uint64_t start = stored();
        if (auto done = storeData(reader, entry, path); !done) {
            return done;
        }
        std::shared_ptr<const ByteSource> file =
            std::make_shared<SourceSlice>(m_storage, start, stored() - start, m_entryBytes);
        if (!entry.hardLink.empty()) {
            const auto target = m_archive.files.find(memberPath(folder, entry.hardLink));
            if (target != m_archive.files.end()) {
                m_archive.files[path] = target->second;
            }
            return {};
        }
        if (!entry.isFile || isFinderMetadata(std::string_view(path).substr(path.rfind('/') + 1))) {
            return {};
        }
        if (wrapping(*file) != Wrapping::None && !path.ends_with(".jar")) {
            m_archive.files.erase(path);
            return unpackLayer(*file, path, depth);
        }
        m_archive.files[path] = std::move(file);
        return {};
    }

    Result<void> storeData(ArchiveReader& reader, const ArchiveEntry& entry, const std::string& path) {
        m_entryBytes = 0;
        m_trailingZeros = 0;
        const bool isIndex = isPreallocated(path.empty() ? m_name : path);
        const auto fillTo = [&](std::uint64_t size) {
            return storeZeros(size - std::min(size, m_entryBytes), isIndex);
        };
        Result<void> done = check("archiveSize", "an unpacked size", entry.size.value_or(0), m_limits.archiveSize);
        while (done) {
            if (m_cancel.isCancelled()) {
                return failure(MessageId::Cancelled);
            }
            const auto next = reader.nextBlock();
            if (!next) {
                noteDamage(path, next.error());
                break;
            }
            const std::optional<ArchiveBlock> block = *next;
            if (!block) {
                return fillTo(entry.size.value_or(0));
            }
            done = fillTo(block->offset).and_then([&] { return storeBlock(block->bytes, isIndex); });
        }
        return done;
    }

    Result<void> storeBlock(ByteView bytes, bool isIndex) {
        const auto page = [&bytes](std::size_t at) {
            return bytes.subspan(at, std::min(kHoleBytes, bytes.size() - at));
        };
        Result<void> done;
        while (done && !bytes.empty()) {
            const bool isZero = isAllZero(page(0));
            std::size_t run = page(0).size();
            while (run < bytes.size() && isAllZero(page(run)) == isZero) {
                run += page(run).size();
            }
            done = isZero ? storeZeros(run, isIndex) : storeBytes(bytes.first(run));
            bytes = bytes.subspan(run);
        }
        return done;
    }

    Result<void> storeBytes(ByteView bytes) {
        m_dataBytes += bytes.size();
        m_storage->appendZeros(std::exchange(m_trailingZeros, 0));
        return account(bytes.size(), true).and_then([&] { return m_storage->append(bytes); });
    }

    Result<void> storeZeros(std::uint64_t count, bool isIndex) {
        m_holeBytes = cappedSum(m_holeBytes, count);
        m_trailingZeros += count;
        return account(count, !isIndex).and_then([&] {
            return check("archiveSize", "a total hole size", m_holeBytes,
                         saturatedProduct(m_limits.archiveSize, kMaxHoleFactor));
        });
    }

    Result<void> account(std::uint64_t count, bool isInRatio) {
        m_entryBytes = cappedSum(m_entryBytes, count);
        m_ratioBytes = cappedSum(m_ratioBytes, isInRatio ? count : 0);
        const std::uint64_t ratio = m_ratioBytes > kRatioThreshold ? m_ratioBytes / m_source.consumed() : 0;
        return check("archiveSize", "an unpacked size", std::max(m_dataBytes, m_entryBytes), m_limits.archiveSize)
            .and_then([&] { return check("archiveRatio", "a compression ratio", ratio, m_limits.archiveRatio); });
    }

    CountingSource m_source;
    std::string m_name;
    Limits m_limits;
    CancelToken m_cancel;
    std::shared_ptr<TemporaryFile> m_storage;
    UnpackedArchive m_archive;
    std::uint64_t m_entries = 0;
    std::uint64_t m_ratioBytes = 0;
    std::uint64_t m_dataBytes = 0;
    std::uint64_t m_holeBytes = 0;
    std::uint64_t m_entryBytes = 0;     // of the current entry, with its holes
    std::uint64_t m_trailingZeros = 0;  // of it; not in the storage, since not every file system has holes
};

}  // namespace

Result<UnpackedArchive> unpackArchive(const ByteSource& source, const std::string& name, const Limits& limits,
                                      const CancelToken& cancel) {
    return TemporaryFile::create().and_then([&](std::shared_ptr<TemporaryFile> storage) {
        return Unpacker(source, name, limits, cancel, std::move(storage)).run();
    });
}

}  // namespace brokerscope

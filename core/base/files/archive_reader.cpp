#include "core/base/files/archive_reader.h"

#include "core/base/files/gzip_stream.h"

#include <algorithm>
#include <archive.h>
#include <archive_entry.h>
#include <cerrno>
#include <clocale>
#include <cstdio>
#include <filesystem>

namespace brokerscope {
namespace {

constexpr std::size_t kArchiveBufferBytes = 65536;
// What follows a tar file's end marker is read too, to reach the checksum. Real padding has a few kilobytes.
constexpr std::size_t kMaxPaddingBuffers = 256;

// libarchive converts names to the thread's locale, and loses those that "C" cannot express.
class Utf8Locale {
public:
    Utf8Locale() = default;
    Utf8Locale(const Utf8Locale&) = delete;
    Utf8Locale& operator=(const Utf8Locale&) = delete;
#ifdef __linux__
    ~Utf8Locale() {
        uselocale(m_previous);
    }

private:
    static locale_t utf8() {
        static locale_t locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
        return locale;
    }

    locale_t m_previous = uselocale(utf8());  // without that locale nothing changes
#endif
};

// On Windows there is no such locale, but the wide names are right once libarchive is told that names are UTF-8.
#ifdef _WIN32
void readNamesAsUtf8(archive* reader) {
    archive_read_set_format_option(reader, nullptr, "hdrcharset", "UTF-8");
}
ArchiveEntry namesOf(archive_entry* entry) {
    const auto text = [](const wchar_t* name) {
        return std::filesystem::path(name != nullptr ? name : L"").generic_string();
    };
    return {text(archive_entry_pathname_w(entry)), text(archive_entry_hardlink_w(entry)), false, std::nullopt};
}
#else
void readNamesAsUtf8(archive* /*reader*/) {}
ArchiveEntry namesOf(archive_entry* entry) {
    const auto text = [](const char* name) { return std::string(name != nullptr ? name : ""); };
    return {text(archive_entry_pathname(entry)), text(archive_entry_hardlink(entry)), false, std::nullopt};
}
#endif

// A libarchive that was built without a codec would start the program of that name instead.
bool enableFilter(archive* reader, Wrapping wrapping) {
    switch (wrapping) {
        case Wrapping::Zstd:
            return archive_read_support_filter_zstd(reader) == ARCHIVE_OK;
        case Wrapping::Lz4:
            return archive_read_support_filter_lz4(reader) == ARCHIVE_OK;
        case Wrapping::Xz:
            return archive_read_support_filter_xz(reader) == ARCHIVE_OK;
        case Wrapping::Bzip2:
            return archive_read_support_filter_bzip2(reader) == ARCHIVE_OK;
        default:
            return true;
    }
}

}  // namespace

struct ArchiveReader::State {
    explicit State(const ByteSource& bytes) : source(bytes) {}

    static la_ssize_t read(archive* reader, void* data, const void** out) {
        State& state = *static_cast<State*>(data);
        if (state.gzip) {
            const ByteView bytes = state.gzip->next();
            *out = bytes.data();
            return static_cast<la_ssize_t>(bytes.size());
        }
        const auto count = state.source.read(state.position, state.buffer);
        if (!count) {
            archive_set_error(reader, EIO, "%s", count.error().text().c_str());
            return ARCHIVE_FATAL;
        }
        state.position += *count;
        *out = state.buffer.data();
        return static_cast<la_ssize_t>(*count);
    }

    static la_int64_t seek(archive* /*reader*/, void* data, la_int64_t offset, int whence) {
        State& state = *static_cast<State*>(data);
        const std::uint64_t size = state.source.size().value_or(0);
        const std::uint64_t base = whence == SEEK_SET ? 0 : whence == SEEK_CUR ? state.position : size;
        const std::uint64_t target = base + static_cast<std::uint64_t>(offset);
        if (target > size) {
            return ARCHIVE_FATAL;
        }
        state.position = target;
        return static_cast<la_int64_t>(target);
    }

    const ByteSource& source;
    std::optional<GzipStream> gzip;
    ByteBuffer buffer = ByteBuffer(kArchiveBufferBytes);
    std::uint64_t position = 0;
    bool hasNames = false;
    bool isTar = false;
    std::unique_ptr<archive, int (*)(archive*)> handle{archive_read_new(), archive_read_free};
};

ArchiveReader::ArchiveReader(std::unique_ptr<State> state) : m_state(std::move(state)) {}

ArchiveReader::~ArchiveReader() = default;

Result<std::unique_ptr<ArchiveReader>> ArchiveReader::open(const ByteSource& source, Wrapping wrapping) {
    if (wrapping == Wrapping::Zip || wrapping == Wrapping::Tar) {
        return open(source, wrapping, true);
    }
    // Left to choose, libarchive takes any data that starts with zeros for an empty tar file.
    ByteBuffer first;
    if (const auto probe = open(source, wrapping, false); probe && (*probe)->nextEntry().value_or(std::nullopt)) {
        while (first.size() < kSignatureBytes) {
            const auto block = (*probe)->nextBlock().value_or(std::nullopt);
            if (!block) {
                break;
            }
            first.insert(first.end(), block->bytes.begin(), block->bytes.end());
        }
    }
    return open(source, wrapping, wrappingOf(first) == Wrapping::Tar);
}

Result<std::unique_ptr<ArchiveReader>> ArchiveReader::open(const ByteSource& source, Wrapping wrapping, bool hasNames) {
    std::unique_ptr<ArchiveReader> reader(new ArchiveReader(std::make_unique<State>(source)));
    State& state = *reader->m_state;
    state.hasNames = hasNames;
    archive* handle = state.handle.get();
    if (handle == nullptr || !enableFilter(handle, wrapping)) {
        return failure(MessageId::Other, {"this build of libarchive lacks its compression format"});
    }
    if (wrapping == Wrapping::Gzip) {
        state.gzip.emplace(source);
    }
    if (wrapping == Wrapping::Zip) {
        archive_read_support_format_zip(handle);
        archive_read_set_format_option(handle, "zip", "mac-ext", nullptr);
        archive_read_set_seek_callback(handle, &State::seek);
    } else if (hasNames) {
        state.isTar = true;
        archive_read_support_format_tar(handle);
        archive_read_set_format_option(handle, "tar", "mac-ext", nullptr);
    } else {
        archive_read_support_format_raw(handle);
        archive_read_support_format_empty(handle);
    }
    readNamesAsUtf8(handle);
    archive_read_set_read_callback(handle, &State::read);
    archive_read_set_callback_data(handle, &state);
    if (archive_read_open1(handle) < ARCHIVE_WARN) {
        return reader->failed();
    }
    return reader;
}

std::unexpected<Error> ArchiveReader::failed() const {
    if (m_state->gzip && !m_state->gzip->damage().empty()) {
        return failure(MessageId::Other, {m_state->gzip->damage()});
    }
    const char* cause = archive_error_string(m_state->handle.get());
    std::string text = cause != nullptr ? cause : "invalid or truncated data";
    std::erase(text, '\n');
    if (text.find("assphrase") != std::string::npos) {
        text = "encrypted archives are not supported";
    } else if (text.find("No progress is possible") != std::string::npos) {
        text = "the xz data is truncated";
    }
    return failure(MessageId::Other, {std::move(text)});
}

Result<std::optional<ArchiveEntry>> ArchiveReader::nextEntry() {
    [[maybe_unused]] const Utf8Locale locale;
    archive_entry* stored = nullptr;
    const int status = archive_read_next_header(m_state->handle.get(), &stored);
    if (status == ARCHIVE_EOF) {
        for (std::size_t i = 0; m_state->gzip && i < kMaxPaddingBuffers && !m_state->gzip->next().empty(); ++i) {
        }
        if (m_state->gzip && !m_state->gzip->damage().empty()) {
            return failed();
        }
        // libarchive accepts a tar file that ends between two entries.
        archive* handle = m_state->handle.get();
        if (m_state->isTar && archive_filter_bytes(handle, 0) == archive_read_header_position(handle)) {
            return failure(MessageId::Other, {"the tar file is truncated: its end marker is missing"});
        }
        return std::nullopt;
    }
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN) {
        return failed();
    }
    ArchiveEntry entry = namesOf(stored);
    entry.isFile = archive_entry_filetype(stored) == AE_IFREG;
    if (archive_entry_size_is_set(stored) != 0 && archive_entry_size(stored) >= 0) {
        entry.size = static_cast<std::uint64_t>(archive_entry_size(stored));
    }
    return entry;
}

Result<std::optional<ArchiveBlock>> ArchiveReader::nextBlock() {
    const void* data = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    const int status = archive_read_data_block(m_state->handle.get(), &data, &size, &offset);
    if (status == ARCHIVE_EOF) {
        return std::nullopt;
    }
    // A wrong zip checksum is only a warning.
    if (status != ARCHIVE_OK || offset < 0) {
        return failed();
    }
    return ArchiveBlock{static_cast<std::uint64_t>(offset), {static_cast<const std::uint8_t*>(data), size}};
}

bool ArchiveReader::hasNames() const {
    return m_state->hasNames;
}

unsigned ArchiveReader::layers() const {
    // The read callback counts as a filter.
    const int filters = std::max(archive_filter_count(m_state->handle.get()) - 1, 0);
    return static_cast<unsigned>(filters) + (m_state->gzip ? 1 : 0) + (hasNames() ? 1 : 0);
}

}  // namespace brokerscope

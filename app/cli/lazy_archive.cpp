// Loads libarchive on first use. bscope defines the functions that core/input calls, so the linker drops the library.
// A function that is missing here only makes it link the library again. Without the library, archive_read_new() fails.
#ifdef BROKERSCOPE_ARCHIVE_LIBRARY
#include <archive.h>
#include <archive_entry.h>
#include <array>
#include <cstdarg>
#include <cstdio>
#include <dlfcn.h>
#include <functional>

namespace {

template <typename Function>
Function* archiveFunction(const char* name) {
    static void* const s_library = dlopen(BROKERSCOPE_ARCHIVE_LIBRARY, RTLD_LAZY | RTLD_LOCAL);
    return s_library != nullptr ? reinterpret_cast<Function*>(dlsym(s_library, name)) : nullptr;
}

}  // namespace

// NOLINTBEGIN(bugprone-macro-parentheses, readability-inconsistent-declaration-parameter-name)
// Hidden, so that the library's calls to its own functions do not come here.
#define LAZY(name, parameters, arguments)                                                                              \
    __asm__(".hidden " #name);                                                                                         \
    auto name parameters->Returned<decltype(name)> {                                                                   \
        static auto* const s_function = archiveFunction<decltype(name)>(#name);                                        \
        return s_function != nullptr ? s_function arguments : Returned<decltype(name)>();                              \
    }

template <typename Function>
using Returned = typename decltype(std::function(static_cast<Function*>(nullptr)))::result_type;

LAZY(archive_read_new, (), ())
LAZY(archive_read_free, (archive * a), (a))
LAZY(archive_read_open1, (archive * a), (a))
LAZY(archive_read_support_filter_bzip2, (archive * a), (a))
LAZY(archive_read_support_filter_lz4, (archive * a), (a))
LAZY(archive_read_support_filter_xz, (archive * a), (a))
LAZY(archive_read_support_filter_zstd, (archive * a), (a))
LAZY(archive_read_support_format_empty, (archive * a), (a))
LAZY(archive_read_support_format_raw, (archive * a), (a))
LAZY(archive_read_support_format_tar, (archive * a), (a))
LAZY(archive_read_support_format_zip, (archive * a), (a))
LAZY(archive_read_set_format_option, (archive * a, const char* format, const char* key, const char* value),
     (a, format, key, value))
LAZY(archive_read_set_read_callback, (archive * a, archive_read_callback* callback), (a, callback))
LAZY(archive_read_set_seek_callback, (archive * a, archive_seek_callback* callback), (a, callback))
LAZY(archive_read_set_callback_data, (archive * a, void* data), (a, data))
LAZY(archive_read_next_header, (archive * a, archive_entry** entry), (a, entry))
LAZY(archive_read_data_block, (archive * a, const void** data, size_t* size, la_int64_t* at), (a, data, size, at))
LAZY(archive_read_header_position, (archive * a), (a))
LAZY(archive_error_string, (archive * a), (a))
LAZY(archive_filter_bytes, (archive * a, int filter), (a, filter))
LAZY(archive_filter_count, (archive * a), (a))
LAZY(archive_entry_filetype, (archive_entry * entry), (entry))
LAZY(archive_entry_hardlink, (archive_entry * entry), (entry))
LAZY(archive_entry_pathname, (archive_entry * entry), (entry))
LAZY(archive_entry_size, (archive_entry * entry), (entry))
LAZY(archive_entry_size_is_set, (archive_entry * entry), (entry))

__asm__(".hidden archive_set_error");
void archive_set_error(archive* a, int number, const char* format, ...) {
    std::array<char, 4096> text{};
    va_list arguments;
    va_start(arguments, format);
    static_cast<void>(std::vsnprintf(text.data(), text.size(), format, arguments));
    va_end(arguments);
    archiveFunction<decltype(archive_set_error)>("archive_set_error")(a, number, "%s", text.data());
}
// NOLINTEND(bugprone-macro-parentheses, readability-inconsistent-declaration-parameter-name)
#endif

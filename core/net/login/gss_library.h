#pragma once

#include "core/base/error.h"

#include <cstdint>
#include <string>

// The part of the GSS-API C bindings (RFC 2744) that a client needs. The system's library is loaded at run time, so
// that it is no dependency of anyone who does not use Kerberos.
namespace brokerscope::gss {

using Status = std::uint32_t;
using Handle = void*;  // a name, credentials or a context

// Apple's headers pack them on Intel.
#if defined(__APPLE__) && defined(__x86_64__)
#pragma pack(push, 2)
#endif
struct Buffer {
    std::size_t length = 0;
    void* value = nullptr;
};
struct Oid {
    std::uint32_t length = 0;
    const void* elements = nullptr;
};
struct KeyValue {
    const char* key = nullptr;
    const char* value = nullptr;
};
struct KeyValueSet {
    std::uint32_t count = 0;
    const KeyValue* elements = nullptr;
};
#if defined(__APPLE__) && defined(__x86_64__)
#pragma pack(pop)
#endif

struct Library {
    Status (*importName)(Status*, Buffer*, const Oid*, Handle*) = nullptr;
    // MIT's extension; null where the library lacks it.
    Status (*acquireCredFrom)(Status*, Handle, std::uint32_t, void*, int, const KeyValueSet*, Handle*, void*,
                              void*) = nullptr;
    Status (*initSecContext)(Status*, Handle, Handle*, Handle, const Oid*, std::uint32_t, std::uint32_t, void*, Buffer*,
                             void*, Buffer*, void*, void*) = nullptr;
    Status (*wrap)(Status*, Handle, int, std::uint32_t, Buffer*, int*, Buffer*) = nullptr;
    Status (*unwrap)(Status*, Handle, Buffer*, Buffer*, int*, void*) = nullptr;
    Status (*displayStatus)(Status*, Status, int, const Oid*, std::uint32_t*, Buffer*) = nullptr;
    Status (*releaseBuffer)(Status*, Buffer*) = nullptr;
    Status (*releaseName)(Status*, Handle*) = nullptr;
    Status (*releaseCred)(Status*, Handle*) = nullptr;
    Status (*deleteSecContext)(Status*, Handle*, Buffer*) = nullptr;

    // Copies a buffer of the library and releases it.
    std::string take(Buffer& buffer) const;
    std::string describe(Status major, Status minor) const;
};

// Loaded once; any thread. Errors: Kerberos.
const Result<Library>& systemLibrary();

inline bool isError(Status major) {
    return major >> 16U != 0;
}

}  // namespace brokerscope::gss

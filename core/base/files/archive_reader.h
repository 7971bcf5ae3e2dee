#pragma once

#include "core/base/files/byte_source.h"
#include "core/base/files/file_signature.h"

#include <memory>
#include <optional>
#include <string>

namespace brokerscope {

struct ArchiveEntry {
    std::string name;                   // as stored, so untrusted
    std::string hardLink;               // the entry whose data it shares; empty: none
    bool isFile = false;                // not a folder, symbolic link or device
    std::optional<std::uint64_t> size;  // as declared
};

struct ArchiveBlock {
    std::uint64_t offset = 0;  // in the entry; a sparse file has holes between its blocks
    ByteView bytes;
};

// Reads one layer with libarchive, in order and without limits: a zip or tar file, a compressed tar file, or compressed
// data as a single entry. Starts no program and writes no file. Borrows the source. For one thread.
// Errors: Other, with the cause.
class ArchiveReader {
public:
    static Result<std::unique_ptr<ArchiveReader>> open(const ByteSource& source, Wrapping wrapping);
    ~ArchiveReader();
    ArchiveReader(const ArchiveReader&) = delete;
    ArchiveReader& operator=(const ArchiveReader&) = delete;

    // Nothing: the end.
    Result<std::optional<ArchiveEntry>> nextEntry();
    // Of the present entry, valid until the next call. Nothing: its end, with the checksum verified.
    Result<std::optional<ArchiveBlock>> nextBlock();

    bool hasNames() const;    // false for compressed data that is no tar file
    unsigned layers() const;  // formats that are removed: 2 for tar.gz

private:
    struct State;

    explicit ArchiveReader(std::unique_ptr<State> state);
    static Result<std::unique_ptr<ArchiveReader>> open(const ByteSource& source, Wrapping wrapping, bool hasNames);
    std::unexpected<Error> failed() const;

    std::unique_ptr<State> m_state;
};

}  // namespace brokerscope

#pragma once

#include "core/base/bytes.h"
#include "core/base/error.h"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>

namespace brokerscope {

// The one way to write a whole file, or standard output in its place.
//
//   regular or new file   written beside it under an unused name (FILE.part), synced and then renamed, so that a full
//                         disk, a crash or Ctrl+C leaves the old file as it was. It keeps the old one's permissions
//   symbolic link         its target is written; the link stays
//   FIFO, device,         written directly, appending
//   /dev/fd/N
//
// Not thread safe.
// QSaveFile is no substitute: Qt 6.4 commits even if the last buffer could not be written.
class OutputFile {
public:
    // Empty or "-": `out`, which is borrowed. Errors: as toFile().
    static Result<OutputFile> open(std::string path, std::ostream& out);
    // A file whatever it is called. Errors: FileUnwritable, also for one that is marked as read-only.
    static Result<OutputFile> toFile(std::string path);
    ~OutputFile();  // without finish() the temporary file is removed
    OutputFile(OutputFile&&) = default;
    OutputFile& operator=(OutputFile&&) = delete;

    // Only its owner can read the file; to be called before anything is written. No effect on what is written directly.
    void makePrivate();
    // Errors: FileUnwritable.
    Result<void> write(ByteView bytes);
    Result<void> write(std::string_view text) { return write(asBytes(text)); }
    // Everything is there: the file gets its name. Errors: FileUnwritable.
    Result<void> finish();

private:
    struct Closer {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };

    OutputFile(std::string path, std::ostream* out) : m_path(std::move(path)), m_out(out) {}

    Result<void> openTemporary();
    Result<void> refused() const;

    std::string m_path;                 // as given; empty: m_out
    std::filesystem::path m_target;     // behind its links
    std::filesystem::path m_temporary;  // empty: written directly
    std::ostream* m_out;
    std::unique_ptr<std::FILE, Closer> m_file;
    std::shared_ptr<void> m_registration;  // of the temporary file, for removeUnfinishedOutputs()
};

// Whether it leads to an open descriptor, as /dev/stdout does.
bool isDescriptorPath(const std::string& path);

// Removes the temporary files of all outputs that are not finished. For a signal handler, just before the program ends.
void removeUnfinishedOutputs();

// Errors: FileUnwritable where both paths lead to one file, by whichever name or link.
Result<void> checkNotInput(const std::string& output, const std::string& input);

enum class FileAccess : std::uint8_t { Usual, OwnerOnly };  // Usual: a file that is there keeps its permissions

// The file has these bytes, or stays as it was. A link still leads to it.
// Errors: those of OutputFile, and FileUnwritable for what is no plain file: a FIFO would block.
Result<void> saveFile(const std::string& path, ByteView bytes, FileAccess access = FileAccess::Usual);

}  // namespace brokerscope

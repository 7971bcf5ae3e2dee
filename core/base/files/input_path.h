#pragma once

#include "core/base/cancel_token.h"
#include "core/base/files/byte_source.h"
#include "core/base/limits.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

// The way from a path to bytes for every reader of input files. Compression is removed, and an archive is a folder:
// "logs.tar.gz/orders-0/00000000000000000000.log" is a path. Formats are recognized by content.
//
// The first call that reaches an archive unpacks it (unpackArchive), which blocks; the last few stay unpacked while
// their files are unchanged. Any thread. Errors: FileUnreadable, and those of unpackArchive().
namespace brokerscope {

struct InputInfo {
    bool isFolder = false;
    bool isUnpacked = false;      // it is compressed, an archive, or inside one
    std::optional<Error> damage;  // of that archive
};

struct InputFile {
    std::string name;  // without its folder
    std::string path;
    std::uint64_t size = 0;
};

struct InputFolder {
    std::vector<InputFile> files;      // by name
    std::vector<std::string> folders;  // paths
};

Result<InputInfo> inspectInput(const std::string& path, const Limits& limits, const CancelToken& cancel = {});
// False also where inspectInput() fails.
bool isInputFolder(const std::string& path, const Limits& limits, const CancelToken& cancel = {});

// A file, or the only file of an archive.
Result<std::shared_ptr<const ByteSource>> openInput(const std::string& path, const Limits& limits,
                                                    const CancelToken& cancel = {});
// A file that was opened or listed before, whatever the limits were.
Result<std::shared_ptr<const ByteSource>> reopenInput(const std::string& path);

// One level. Finder metadata and files that vanish meanwhile are left out.
Result<InputFolder> listInput(const std::string& path, const Limits& limits, const CancelToken& cancel = {});
// All levels of an archive or of a folder in one, by path; empty for any other path.
Result<std::vector<InputFile>> listArchive(const std::string& path, const Limits& limits,
                                           const CancelToken& cancel = {});

// Gives bytes that are in no file, such as pasted text or a pipe's, a path for as long as it lives.
class NamedInput {
public:
    NamedInput(const std::string& name, std::shared_ptr<const ByteSource> source);
    ~NamedInput();
    NamedInput(const NamedInput&) = delete;
    NamedInput& operator=(const NamedInput&) = delete;

    const std::string& path() const { return m_path; }  // the name, numbered if another NamedInput has it

private:
    std::string m_path;
};

}  // namespace brokerscope

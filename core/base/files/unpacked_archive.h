#pragma once

#include "core/base/cancel_token.h"
#include "core/base/files/byte_source.h"
#include "core/base/limits.h"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace brokerscope {

// The files of an archive, end to end in one temporary file. Their names are only keys: nothing is written to a path
// that the archive chooses.
struct UnpackedArchive {
    // By relative path with "/". A nested archive is a folder. Compressed data that is no archive has the one name "".
    std::map<std::string, std::shared_ptr<const ByteSource>> files;
    // The first damage. What came before it is in `files`, the start of the damaged file included.
    std::optional<Error> damage;
};

// Removes all layers of compression and archiving, except those of jars inside. Only regular files and hard links are
// kept. `name` is for messages. Any thread.
// Errors: FileUnreadable (beyond an archive… limit, or damaged before its first byte), FileUnwritable, Cancelled.
Result<UnpackedArchive> unpackArchive(const ByteSource& source, const std::string& name, const Limits& limits,
                                      const CancelToken& cancel = {});

}  // namespace brokerscope

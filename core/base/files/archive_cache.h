#pragma once

#include "core/base/files/unpacked_archive.h"

namespace brokerscope {

// unpackArchive(), remembered by the process for the last eight archives: readers open each file by its path, many
// times. `identity` differs whenever the content may. A refusal is remembered too, for the limits that caused it.
// Null `limits`: any that the archive was unpacked with, or else the defaults. Any thread; one that asks for an archive
// while another unpacks it waits.
Result<std::shared_ptr<const UnpackedArchive>> unpackCached(const std::string& identity, const ByteSource& source,
                                                            const std::string& name, const Limits* limits,
                                                            const CancelToken& cancel);

}  // namespace brokerscope

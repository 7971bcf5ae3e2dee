#pragma once

#include "core/base/limits.h"
#include "core/exchange/document/nested_opener.h"
#include "core/value/node_ref.h"

#include <string>

namespace brokerscope {

// What is said of a vector beside its message.
struct VectorMarks {
    std::string release;  // whose definitions it was read by; empty: the newest that has it
    bool isMasked = false;
};

// A message as one line for tests in other languages: what `bscope batch` takes, with what it answers as "expect".
//   {"op":"decode","name":"MetadataRequest","version":12,"frame":true,"hex":"…","expect":{"ok":true,…}}
// "release" and "masked" stand before "expect" where there are marks. `root` is the root of a tree: a frame, or a
// message without one. Nothing is masked here. Empty where no definition of the message is known, so that nobody could
// decode it again. No line feed.
std::string testVector(const NodeRef& root, const NestedOpener& opener, const Limits& limits);
// The same called by a name and a version, whatever could be read of it; never empty.
std::string namedTestVector(const std::string& name, int version, const NodeRef& root, const NestedOpener& opener,
                            const Limits& limits, const VectorMarks& marks = {});

}  // namespace brokerscope

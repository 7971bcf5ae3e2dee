#pragma once

#include "core/text/nested_view.h"
#include "core/text/readable_value.h"

#include "core/base/limits.h"
#include <functional>
#include <optional>
#include <string_view>

namespace brokerscope {

class RecordSecrets;

struct AnnotatedHexOptions {
    ReadableOptions readable;
    bool colours = false;  // ANSI sequences: a field and its prefixes share one of kAnnotationTints tints
    // Only fields with bytes in it are printed, a long one only in part. What is compressed is opened only
    // at the mark.
    std::optional<ByteSpan> excerpt = {};
    std::optional<std::uint64_t> mark = {};  // the offset of a byte that gets a line with "^^" below it
};

// Neighbouring fields get different tints; the ninth field has the first tint again.
inline constexpr std::size_t kAnnotationTints = 8;

// Prints bytes with what they say, one annotation a line, in byte order, every byte once:
//     12  07                       topics[0].name (length)  6
//     13  6f 72 64 65 72 73        topics[0].name           "orders"
// Runs longer than eight bytes go on in lines of bytes alone. Secrets are shown as "**" a byte where they are masked.
// Diagnostics follow at the end. With a view that opens them, the bytes of a structure within a field follow the
// field's a second time, behind ">" and with what they say there. `take` gets each line without its line feed.
void writeAnnotatedHex(const NodeRef& root, const AnnotatedHexOptions& options,
                       const std::function<void(std::string_view)>& take, const NestedView& nested = {});

struct AnnotatedRecordOptions {
    Limits limits;
    const RecordSecrets* secrets = nullptr;  // null: the records of internal topics are not masked
};

// The same, but a records field is printed as its batches and records. Decompressed bytes follow the compressed ones,
// behind ">" and with offsets of their own. The diagnostics of records are left to recordSetsRemarks().
void writeAnnotatedHexWithRecords(const NodeRef& root, const AnnotatedHexOptions& options,
                                  const AnnotatedRecordOptions& records,
                                  const std::function<void(std::string_view)>& take, const NestedView& nested = {});

}  // namespace brokerscope

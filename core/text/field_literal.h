#pragma once

#include "core/exchange/document/document.h"
#include "core/text/formats/byte_literal.h"

namespace brokerscope {

// A range of a decoded message.
struct MessageRange {
    std::shared_ptr<const ValueTree> tree;  // of the whole buffer; not null
    ByteSpan span;
    std::vector<ByteSpan> hidden = {};  // the secrets within `span`, ascending
};

// The range as a byteLiteral() with one field on each line, and its path and value as the comment. Batches, records and
// nested structures are opened unless they are compressed or hold a secret. Every byte is there once, whether or not it
// was decoded. Hidden bytes are '*', their values "***", and a heading says so. Any thread.
std::string fieldLiteral(const MessageRange& range, DocumentContext context, SourceLanguage language);

// What follows the header of a frame, undecoded bytes included. Nothing: the tree is no frame, or has no body.
std::optional<ByteSpan> frameBodySpan(const std::shared_ptr<const ValueTree>& tree);

}  // namespace brokerscope

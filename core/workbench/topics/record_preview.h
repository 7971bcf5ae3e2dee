#pragma once

#include "core/records/record_view.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope {

// The beginning of a key or value as text: UTF-8 on one line, anything else as hex; "null" where it is null, and a text
// that says so in quotes (distinctText).
std::string recordPreview(const NullableBytes& content, std::size_t most);

// False: that preview has `word`, in any case, only if the bytes have it too. True says nothing.
bool previewMayAddWord(const NullableBytes& content, std::size_t most, std::string_view word);

// isPlainText() of core/base/strings/text_scan.h; of bytes that were cut the last character may be broken.
bool isPlainText(ByteView bytes, bool isCut);

}  // namespace brokerscope

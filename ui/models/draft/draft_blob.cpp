#include "ui/models/draft/draft_blob.h"

#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/text/formats/distinct_text.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr qsizetype kShownText = 200;         // characters
constexpr std::size_t kJudgedBytes = 65'536;  // of what is only shown
constexpr std::size_t kShownBlobBytes = 64;

QString emptyWord() {
    return QCoreApplication::translate("DraftBlob", "empty");
}

}  // namespace

bool isReadableText(ByteView bytes) {
    const bool isPrintable = std::ranges::all_of(bytes, [](std::uint8_t code) {
        return (code >= 0x20 && code != 0x7f) || code == '\t' || code == '\n' || code == '\r';
    });
    return isPrintable && !firstInvalidUtf8(bytes);
}

QString blobText(const DraftValue& value) {
    const auto* held = std::get_if<ByteBuffer>(&value);
    if (held == nullptr) {
        return QStringLiteral("null");
    }
    if (held->empty()) {
        return emptyWord();
    }
    const ByteView bytes(*held);
    // A character that is cut in two does not make the rest unreadable.
    const ByteView judged = asBytes(leadingCharacters(asText(bytes), kJudgedBytes));
    if (!isReadableText(judged)) {
        return hexText(bytes, kShownBlobBytes);
    }
    const ByteView shown = asBytes(leadingCharacters(asText(judged), std::size_t{4} * kShownText));
    QString text = textOf(shown).left(kShownText);
    const bool isCut = static_cast<std::size_t>(text.toUtf8().size()) < bytes.size();
    text = text == emptyWord() ? QLatin1Char('"') + text + QLatin1Char('"')
                               : QString::fromStdString(distinctText(text.toStdString()));
    text = visibleText(text, true).replace(QLatin1Char('\n'), QChar(0x21b5));
    return isCut ? text + QChar(0x2026) : text;
}

BlobFormat blobFormat(const DraftValue& value) {
    const auto* held = std::get_if<ByteBuffer>(&value);
    const ByteView bytes = held != nullptr ? ByteView(*held) : ByteView();
    if (!isReadableText(asBytes(leadingCharacters(asText(bytes), kJudgedBytes)))) {
        return BlobFormat::Hex;
    }
    return bytes.size() <= kJudgedBytes && isJson(bytes) ? BlobFormat::Json : BlobFormat::Text;
}

bool isEditableText(ByteView bytes) {
    static constexpr std::array kChanged{u'\r', u'\u2028', u'\u2029', u'\ufdd0', u'\ufdd1'};
    const QString text = textOf(bytes);
    return isReadableText(bytes) &&
           std::ranges::none_of(kChanged, [&text](char16_t changed) { return text.contains(QChar(changed)); });
}

}  // namespace brokerscope

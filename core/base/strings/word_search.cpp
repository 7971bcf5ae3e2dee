#include "core/base/strings/word_search.h"

#include "core/base/strings/ascii.h"

#include <array>
#include <cstdint>

namespace brokerscope {
namespace {

constexpr char kCaseDistance = 'a' - 'A';
constexpr std::size_t kMaxShortTextBytes = 32;  // choosing a byte would take longer than searching

// How common each byte is in JSON, prose and binary records. The order affects only the speed.
constexpr auto kByteCommonness = [] {
    using namespace std::string_view_literals;
    constexpr auto kRareToCommon = "zqjxwvkygbpf_.-uhm9876543lcd2rsnoi1at,:0 e\"\0"sv;
    std::array<std::uint8_t, UINT8_MAX + 1> ranks{};
    std::uint8_t rank = 0;
    for (const char byte : kRareToCommon) {
        ranks.at(static_cast<std::uint8_t>(byte)) = ++rank;
    }
    return ranks;
}();

// Of equally rare bytes the last, since the first byte of a UTF-8 character is shared by its whole script.
std::size_t rarestBytePosition(std::string_view word) {
    std::size_t position = 0;
    std::uint8_t lowest = UINT8_MAX;
    for (std::size_t i = 0; i < word.size(); ++i) {
        const std::uint8_t rank = kByteCommonness[static_cast<std::uint8_t>(asciiLower(word[i]))];
        if (rank <= lowest) {
            lowest = rank;
            position = i;
        }
    }
    return position;
}

// Compares wherever the text has `byte` at the place of the word's byte number `anchor`.
bool hasWordAroundByte(std::string_view text, std::string_view word, std::size_t anchor, char byte) {
    const std::string_view candidates = text.substr(anchor, text.size() - word.size() + 1);
    for (std::size_t at = candidates.find(byte); at != std::string_view::npos; at = candidates.find(byte, at + 1)) {
        if (equalIgnoringCase(text.substr(at, word.size()), word)) {
            return true;
        }
    }
    return false;
}

}  // namespace

bool containsIgnoringCase(std::string_view text, std::string_view word) {
    if (text.empty() || word.size() > text.size()) {
        return false;
    }
    if (word.empty()) {
        return true;
    }
    const std::size_t anchor = text.size() > kMaxShortTextBytes ? rarestBytePosition(word) : word.size() - 1;
    const char lower = asciiLower(word[anchor]);
    const bool isLetter = lower >= 'a' && lower <= 'z';
    return hasWordAroundByte(text, word, anchor, lower) ||
           (isLetter && hasWordAroundByte(text, word, anchor, static_cast<char>(lower - kCaseDistance)));
}

}  // namespace brokerscope

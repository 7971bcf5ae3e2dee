#pragma once

#include <QString>

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope {

// Remembers the UTF-8 text of table cells that depend on a single number, such as an API key or a size. Formatting
// them again for each of a million rows would dominate a search. Its size is fixed: entries replace each other.
// Not thread safe.
class CellTextCache {
public:
    // `make` returns a QString, the same for the same column and key. The result is valid until the next call.
    template <typename Make>
    const std::string& text(int column, std::int64_t key, const Make& make) {
        constexpr std::uint64_t kColumnStride = 1021;
        Entry& entry =
            m_entries[(static_cast<std::uint64_t>(key) + static_cast<std::uint64_t>(column) * kColumnStride) %
                      kEntries];
        if (entry.column != column || entry.key != key) {
            entry = {column, key, make().toStdString()};
        }
        return entry.text;
    }

private:
    static constexpr std::size_t kEntries = 16384;
    struct Entry {
        int column = -1;
        std::int64_t key = 0;
        std::string text = {};
    };

    std::vector<Entry> m_entries = std::vector<Entry>(kEntries);
};

}  // namespace brokerscope

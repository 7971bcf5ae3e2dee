#include "ui/widgets/behaviour/name_elider.h"

#include "core/base/strings/control_characters.h"

#include <algorithm>
#include <vector>

namespace brokerscope {
namespace {

constexpr QChar kEllipsisMark{0x2026};
constexpr qsizetype kMaxComparedLength = 1000;
constexpr int kMinNameLetters = 20;  // within a line
constexpr int kMaxNameLetters = 36;
constexpr int kNameLetterStep = 8;

// For each character: those with the lowest rank are left out first. Shared words go from the left and what is shared
// of the first word last. Then the words that differ are trimmed towards their differences.
std::vector<qsizetype> omissionRanks(const QString& name, const QList<qsizetype>& differences) {
    const qsizetype length = name.size();
    std::vector<qsizetype> ranks;
    for (qsizetype start = 0, end = 0; start < length; start = end) {
        end = start + 1;
        while (end < length && name[start].isLetterOrNumber() && name[end].isLetterOrNumber()) {
            ++end;
        }
        const auto first = std::ranges::lower_bound(differences, start);
        const auto last = std::ranges::lower_bound(differences, end);
        for (qsizetype position = start; position < end; ++position) {
            qsizetype rank = start == 0 ? length : start;
            if (start > 0 && !name[start].isLetterOrNumber()) {
                rank = std::min(rank, ranks.back());  // a separator goes with the word before it
            }
            const bool isSharedEnd = start == 0 && first != last && position > *(last - 1);
            for (auto difference = first; difference != last && !isSharedEnd; ++difference) {
                rank = std::max(rank, (2 * length) - std::abs(position - *difference));
            }
            ranks.push_back(rank);
        }
    }
    return ranks;
}

// A single character stays, since the ellipsis would be wider.
QString withoutRanksUpTo(const QString& name, const std::vector<qsizetype>& ranks, qsizetype maxRank) {
    QString text;
    for (qsizetype start = 0; start < name.size();) {
        qsizetype end = start;
        while (end < name.size() && ranks[static_cast<std::size_t>(end)] <= maxRank) {
            ++end;
        }
        text += end - start > 1 ? kEllipsisMark : name[start];
        start = std::max(end, start + 1);
    }
    return text;
}

}  // namespace

NameElider::NameElider(QStringList names) : m_names(std::move(names)) {
    m_names.removeDuplicates();
    m_names.sort();
}

QList<qsizetype> NameElider::differences(const QString& name) const {
    QList<qsizetype> positions;
    auto first = m_names.begin();
    auto last = m_names.end();
    for (qsizetype position = 0; position < name.size(); ++position) {
        const auto characterOf = [position](const QString& other) {
            return position < other.size() ? int{other[position].unicode()} : -1;
        };
        const auto sameFirst = std::ranges::lower_bound(first, last, characterOf(name), {}, characterOf);
        const auto sameLast = std::ranges::upper_bound(first, last, characterOf(name), {}, characterOf);
        const bool isPrefixOfAnother = position == name.size() - 1 && sameLast - sameFirst > 1;
        if (sameFirst != first || sameLast != last || isPrefixOfAnother) {
            positions.append(position);
        }
        first = sameFirst;
        last = sameLast;
    }
    return positions;
}

QString NameElider::elided(const QString& rawName, const QFontMetrics& metrics, int width) const {
    // A name is a peer's text, whose control characters would hide or reorder it.
    const QString name = QString::fromStdString(escapedControls(rawName.toStdString(), LineBreaks::Escaped));
    if (metrics.horizontalAdvance(name) <= width) {
        return name;
    }
    const QList<qsizetype> positions = differences(name);
    const bool hasRelatives = !positions.isEmpty() && positions.back() > 0;
    if (!hasRelatives || name.size() > kMaxComparedLength ||
        std::ranges::any_of(name, [](QChar character) { return character.isSurrogate(); })) {
        return metrics.elidedText(name, Qt::ElideMiddle, width);
    }
    const std::vector<qsizetype> ranks = omissionRanks(name, positions);
    std::vector<qsizetype> steps = ranks;
    std::ranges::sort(steps);
    steps.erase(std::unique(steps.begin(), steps.end()), steps.end());
    steps.pop_back();  // the differences themselves
    QString text = name;
    for (const qsizetype rank : steps) {
        text = withoutRanksUpTo(name, ranks, rank);
        if (metrics.horizontalAdvance(text) <= width) {
            return text;
        }
    }
    return metrics.elidedText(text, Qt::ElideLeft, width);
}

QString NameElider::elidedLine(const QString& line, const QFontMetrics& metrics, int width) const {
    const QStringList words = line.left(kMaxComparedLength).split(u' ');
    if (words.size() == 1) {
        return elided(line, metrics, width);
    }
    QString text = words.join(u' ');
    for (int letters = kMaxNameLetters; letters >= kMinNameLetters && metrics.horizontalAdvance(text) > width;
         letters -= kNameLetterStep) {
        QStringList shortened = words;
        for (QString& word : shortened) {
            // Settings and error codes are long words too, but no name begins like them.
            const QString start = word.left(kMinNameLetters);
            const auto name = std::ranges::lower_bound(m_names, start, std::less<>());
            if (word.size() > letters && name != m_names.end() && name->startsWith(start)) {
                word = elided(word, metrics, letters * metrics.averageCharWidth());
            }
        }
        text = shortened.join(u' ');
    }
    return metrics.elidedText(text, Qt::ElideRight, width);
}

}  // namespace brokerscope

#pragma once

#include "core/investigation/findings/episode.h"
#include "core/investigation/findings/finding.h"
#include "core/investigation/findings/finding_catalog.h"
#include "core/investigation/findings/occurrence.h"

#include <deque>
#include <set>
#include <string_view>
#include <tuple>

namespace brokerscope {

// Counts occurrences by code and subject, and turns those that reach the catalog's thresholds into findings. A finding
// stays once it is reached, unless its occurrences are retracted. Not thread safe.
class FindingTallies {
public:
    // Beyond that, a new subject replaces one that is no finding.
    static constexpr std::size_t kMaxTallies = 20'000;

    // `code` must be in findingKinds().
    void hit(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence);
    // A case that was fine; it lowers the share.
    void miss(std::string_view code, const FindingSubject& subject);
    // An earlier hit turned out to be fine.
    void retract(std::string_view code, const FindingSubject& subject);
    // All earlier hits did, if they span at most `maxMs`.
    void withdraw(std::string_view code, const FindingSubject& subject, std::int64_t maxMs);
    // The proxy altered this exchange: findings that cite it say so.
    void markAltered(std::uint64_t number);
    // The user composed this request: a hit that cites only such exchanges does not count.
    void markExperiment(std::uint64_t number);
    // A member's request got no response: it joins the evidence of that member's occurrence around it.
    void markUnanswered(const std::string& memberId, std::uint64_t number);
    // The field that matters if a timeline cites this exchange. Without one it is the member id.
    void markField(std::uint64_t number, std::string field);
    // Occurrences outside it are not counted.
    void setPeriod(FindingPeriod period) { m_period = period; }
    FindingPeriod period() const { return m_period; }
    // Of the tallies that reached their thresholds, in the order of counting.
    std::vector<EpisodePart> episodeParts() const;
    // Errors first, then by their first occurrence, so that a cause precedes its effects.
    std::vector<Finding> findings() const;

private:
    struct Key {
        std::string_view name;  // the catalog's own string
        FindingSubject subject;
        std::string cause = {};
        std::uint32_t process = 0;
        std::int32_t broker = -1;
        bool isMinor = false;

        auto operator<=>(const Key&) const = default;
    };
    struct Tally {
        std::uint64_t count = 0;
        std::uint64_t total = 0;
        std::deque<std::int64_t> recentMs;  // of the last `minCount` occurrences
        std::vector<EpisodePart> parts;
        std::int64_t partMs = kEpisodePartMs;  // it grows, so that their number is bounded
        bool isReached = false;
    };

    Tally* tallyOf(Key key);
    std::vector<Citation> citationsOf(const FindingKind& kind, const Occurrence& occurrence) const;
    EpisodePart partOf(const FindingKind& kind, const Occurrence& occurrence);

    std::map<Key, Tally> m_tallies;
    std::set<Key> m_unreached;
    FindingPeriod m_period;
    std::uint64_t m_serial = 0;
    std::set<std::uint64_t> m_altered;              // the latest kMaxTallies
    std::map<std::uint64_t, std::string> m_fields;  // likewise
    std::set<std::uint64_t> m_experiments;          // likewise
    std::set<std::pair<std::string, std::uint64_t>> m_unanswered;
};

// The entry of a map that peers can grow; a new one first evicts another once there are `max`.
template <typename Map>
typename Map::mapped_type& boundedEntry(Map& map, const typename Map::key_type& key, std::size_t max = 10'000) {
    if (map.size() >= max && !map.contains(key)) {
        map.erase(map.begin());
    }
    return map[key];
}

}  // namespace brokerscope

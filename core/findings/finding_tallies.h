#pragma once

#include "core/findings/finding.h"
#include "core/findings/finding_catalog.h"

#include <deque>
#include <set>
#include <string_view>
#include <tuple>

namespace brokerscope {

// One case that a detector looked at.
struct Occurrence {
    std::int64_t timeMs = 0;
    std::vector<std::uint64_t> evidence;  // numbers of exchanges; 0 is skipped
    std::string detail = {};
    double value = 0;
    std::vector<RecordPlace> records = {};
    std::string memberId = {};
    bool isInferred = false;
    // Occurrences with different names are different findings. With the advice, it replaces that of the catalog.
    std::string cause = {};
    std::string advice = {};
    std::vector<LogPlace> lines = {};
    std::vector<std::string> fields = {};    // of `evidence`, in its order; see Citation
    std::vector<EventEvidence> events = {};  // of a timeline: further evidence of any kind
    std::int64_t lastedMs = 0;               // before `timeMs`
    std::optional<TopicRecordPlace> blockingRecord = {};
    std::string next = {};  // see Finding
    bool isMinor = false;   // its finding is only a note
};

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
    // For detectors that count from the start each time: `other` replaces all tallies that came by this function.
    void replaceRecounted(const FindingTallies& other);
    // The proxy altered this exchange: findings that cite it say so.
    void markAltered(std::uint64_t number);
    // The user composed this request: a hit that cites only such exchanges does not count.
    void markExperiment(std::uint64_t number);
    // A member's request got no response: it joins the evidence of that member's occurrence around it.
    void markUnanswered(const std::string& memberId, std::uint64_t number);
    // The field that matters if a timeline cites this exchange. Without one it is the member id.
    void markField(std::uint64_t number, std::string field);
    // Errors first, then by their first occurrence, so that a cause precedes its effects.
    std::vector<Finding> findings() const;

private:
    using Key = std::tuple<std::string_view, FindingSubject, std::string>;  // the catalog's own string, and the cause
    struct Tally {
        std::uint64_t count = 0;
        std::uint64_t total = 0;
        std::uint64_t altered = 0;  // of `count`
        double sum = 0;
        std::int64_t firstMs = INT64_MAX;
        std::int64_t lastMs = INT64_MIN;
        std::deque<std::int64_t> recentMs;  // of the last `minCount` occurrences
        std::vector<Citation> exchanges;
        std::vector<Citation> records;
        std::vector<Citation> lines;
        std::vector<TopicRecordPlace> blockingRecords;
        Occurrence latest;
        std::string details;  // of the first occurrences
        bool isReached = false;
        bool isRecounted = false;
    };

    Tally* tallyOf(std::string_view code, const FindingSubject& subject, const std::string& cause = {});
    std::vector<Citation> citationsOf(const FindingKind& kind, const Occurrence& occurrence) const;
    static Finding findingOf(const Key& key, const Tally& tally);

    std::map<Key, Tally> m_tallies;
    std::set<Key> m_unreached;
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

#pragma once

#include "core/investigation/findings/finding_catalog.h"
#include "core/investigation/findings/occurrence.h"
#include <array>

namespace brokerscope {

// A pause of more than this ends an episode.
inline constexpr std::int64_t kEpisodeGapMs = 600'000;
inline constexpr std::int64_t kEpisodePartMs = 10'000;

// Occurrences of one kind and subject that are close in time. Causes are known only later, and the edge of one ends an
// episode. So occurrences are stored in parts of about kEpisodePartMs, which get their causes one by one. A value.
struct EpisodePart {
    enum EvidenceKind : std::uint8_t { Exchanges, Records, Lines, EvidenceKinds };

    std::string_view name = {};  // the catalog's own key
    const FindingKind* kind = nullptr;
    FindingSubject subject = {};
    Severity severity = Severity::Note;
    FindingEpisode span = {};
    std::int64_t onsetMs = 0;  // `span.fromMs` or earlier
    std::uint64_t serial = 0;  // of `latest`, in the order of counting
    Occurrence latest = {};
    double sum = 0;
    std::uint64_t altered = 0;                                        // occurrences that the proxy injected
    std::uint64_t total = 0;                                          // cases that were looked at, at any time
    std::vector<std::string> details = {};                            // of the first occurrences
    std::array<std::vector<Citation>, EvidenceKinds> citations = {};  // the first and the latest few
    std::vector<TopicRecordPlace> blockingRecords = {};
    // Set by relateEpisodes().
    std::string_view effectOf = {};                         // a code
    std::map<std::string_view, std::int64_t> effects = {};  // when each code first occurred
    std::set<std::string> affectedGroups = {};

    std::string_view code() const { return name.substr(0, name.find('/')); }
    bool isBrief() const { return latest.values.reach != nullptr && latest.values.reach->isBrief && effects.empty(); }
    void cite(Citation citation);
    void append(EpisodePart later);
};

// Parts with one kind, subject, cause and severity, and no long pause. It borrows them.
struct Episode {
    FindingEpisode span;
    std::vector<EpisodePart*> parts;  // ascending by their start; never empty
};

// Equal for the parts of one finding.
using FindingKey = std::tuple<std::string_view, FindingSubject, std::string, std::string_view, Severity>;
FindingKey findingKey(const EpisodePart& part);
// Ascending by key and time.
std::vector<Episode> joinEpisodes(std::vector<EpisodePart>& parts);

}  // namespace brokerscope

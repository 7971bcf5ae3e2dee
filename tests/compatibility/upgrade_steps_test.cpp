// That this file compiles is the test: the upgrade steps of docs/development/upgrading.md work, and so does what was
// restored.
#include "core/cluster/group_offsets.h"
#include "core/findings/finding_analysis.h"
#include "core/groups/group_cells.h"
#include "core/identify/identification.h"
#include "core/identify/message_candidates.h"
#include "core/proxy/fault_injector.h"
#include "core/security/key_store.h"
#include "core/text/record_format.h"
#include "core/workbench/files/file_listing.h"
#include "core/workbench/workbench_session.h"

#include <tuple>
#include <type_traits>

namespace brokerscope {
namespace {

// Restored: a private overload made this ambiguous in 4e3b6fce.
[[maybe_unused]] constexpr auto kNewPool = &WorkbenchSession::newPool;

// A pointer to an overloaded function needs its type. These are the signatures of 10f86e45.
[[maybe_unused]] constexpr Identification (*kIdentify)(const IdentifyContext&, NotationReadings) = identify;
[[maybe_unused]] constexpr std::vector<Candidate> (*kCandidates)(const IdentifyContext&,
                                                                 const std::shared_ptr<const ByteBuffer>&,
                                                                 std::string_view) = messageCandidates;
[[maybe_unused]] constexpr void (FindingAnalysis::*kAdd)(const Exchange&, std::uint64_t) = &FindingAnalysis::add;
[[maybe_unused]] constexpr void (FaultInjector::*kSetRules)(std::vector<FaultRule>) = &FaultInjector::setRules;
[[maybe_unused]] constexpr void (RecordFormat::*kAppend)(std::string&, std::string_view, std::int32_t,
                                                         const RecordView&, bool) const = &RecordFormat::append;

// A lambda has the signature that a function had before it gained a default argument.
[[maybe_unused]] constexpr Result<std::vector<FileEntry>> (*kListFiles)(const std::string&, const CancelToken&) =
    [](const std::string& path, const CancelToken& cancel) { return listFiles(path, cancel); };

static_assert(std::is_same_v<decltype(GroupCell::blindSince), std::array<std::int64_t, kEventSourceCount>>);

[[maybe_unused]] const EventEvidence kNoEvidence{};
static_assert(std::is_copy_assignable_v<EventEvidence>);

[[maybe_unused]] bool hasIdentity(const KeyStore& store) {
    return store.key != nullptr && !store.certificates.empty();
}

[[maybe_unused]] std::size_t partitionCountOf(const GroupOffsets& offsets) {
    const auto& [group, errorCode, problem, partitions] =
        std::tie(offsets.group, offsets.errorCode, offsets.problem, offsets.partitions);
    return partitions.size();
}

}  // namespace
}  // namespace brokerscope

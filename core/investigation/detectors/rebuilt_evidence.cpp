#include "core/investigation/detectors/rebuilt_evidence.h"

#include "core/investigation/findings/evidence_key.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxRebuiltExchanges = 1'000'000;
constexpr std::size_t kMaxRebuiltFiles = 10'000;

}  // namespace

void RebuiltEvidence::add(std::uint64_t number, const RebuiltOrigin& origin) {
    if (m_lines.size() < kMaxRebuiltExchanges && m_files.size() < kMaxRebuiltFiles) {
        m_lines[number] = {&*m_files.insert(origin.file).first, origin.request, origin.response,
                           origin.isBrokerLog ? EventSource::BrokerLog : EventSource::ClientLog};
    }
}

void RebuiltEvidence::cite(EpisodePart& part) const {
    for (const Citation& citation : part.citations[EpisodePart::Exchanges]) {
        const auto found = m_lines.find(evidenceKey(citation.place.feed, citation.place.exchange));
        if (found == m_lines.end()) {
            continue;
        }
        const Lines& lines = found->second;
        const bool isResponse =
            lines.request.line == 0 || (lines.response.line != 0 && citation.field.starts_with("response"));
        const LoggedMessage& logged = isResponse ? lines.response : lines.request;
        EventEvidence place;
        place.source = lines.source;
        place.line = std::make_shared<const LogPlace>(LogPlace{*lines.file, logged.line, logged.lineHash});
        part.cite({place});
    }
}

}  // namespace brokerscope

#include "core/identify/candidate.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string_view framingName(Framing framing) {
    static constexpr std::array<std::string_view, 6> kNames{"frame",     "header",  "body",
                                                            "versioned", "records", "packet"};
    return kNames.at(static_cast<std::size_t>(framing));
}

std::string Candidate::description() const {
    static constexpr std::array<std::string_view, 6> kFramings{
        "", ", without size prefix", ", body only", ", with its int16 prefix", "", ", in a TCP packet"};
    const std::string versions =
        minVersion < version ? fmt::format(" v{}-{}", minVersion, version) : fmt::format(" v{}", version);
    return fmt::format("{}{}{}{}{}", name, name == "RecordSet" ? "" : versions,
                       kFramings.at(static_cast<std::size_t>(framing)), isComplete() ? "" : ", with errors",
                       isGuess ? " (guess)" : "");
}

}  // namespace brokerscope

#include "core/capture/identify/candidate.h"

#include "core/payloads/payload.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string_view framingName(Framing framing) {
    static constexpr std::array<std::string_view, 7> kNames{"frame",   "header", "body",   "versioned",
                                                            "records", "packet", "payload"};
    return kNames.at(static_cast<std::size_t>(framing));
}

std::string Candidate::description() const {
    if (framing == Framing::Payload) {
        const auto kind = payload->framing.kind;
        const std::string framed =
            kind == PayloadFraming::Kind::None
                ? ""
                : fmt::format(" with {} framing",
                              kind == PayloadFraming::Kind::Confluent ? "Schema Registry" : payload->framing.name());
        if (payload->json.empty() && framed.empty()) {
            return "unknown bytes";
        }
        return fmt::format("key or value{}: {}{}", framed, name, isComplete() ? "" : ", with errors");
    }
    static constexpr std::array<std::string_view, 6> kFramings{
        "", ", without size prefix", ", body only", ", with its int16 prefix", "", ", in a TCP packet"};
    const std::string versions =
        minVersion < version ? fmt::format(" v{}-{}", minVersion, version) : fmt::format(" v{}", version);
    return fmt::format("{}{}{}{}{}", name, name == "RecordSet" ? "" : versions,
                       kFramings.at(static_cast<std::size_t>(framing)), tree->hasErrors() ? ", with errors" : "",
                       isGuess ? " (guess)" : "");
}

}  // namespace brokerscope

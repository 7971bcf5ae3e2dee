#include "core/base/limit_names.h"

#include <array>

namespace brokerscope {

std::span<const LimitName> limitNames() {
    static constexpr std::array kNames{
        LimitName{"frame", &Limits::frame, true},
        LimitName{"nodes", &Limits::nodes, false},
        LimitName{"depth", &Limits::depth, false},
        LimitName{"diagnostics", &Limits::diagnostics, false},
        LimitName{"jsonInput", &Limits::jsonInput, true},
        LimitName{"schemaFile", &Limits::schemaFile, true},
        LimitName{"decompressed", &Limits::decompressed, true},
        LimitName{"ratio", &Limits::ratio, false},
        LimitName{"window", &Limits::window, true},
        LimitName{"state", &Limits::state, true},
        LimitName{"archiveSize", &Limits::archiveSize, true},
        LimitName{"archiveRatio", &Limits::archiveRatio, false},
        LimitName{"archiveEntries", &Limits::archiveEntries, false},
        LimitName{"archiveDepth", &Limits::archiveDepth, false},
    };
    return kNames;
}

}  // namespace brokerscope

#include "app/cli/output/segment_options.h"

#include "app/cli/support/count_option.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace brokerscope {

std::string SegmentOptions::problem() const {
    return from <= to ? std::string() : fmt::format("--from {} is greater than --to {}", from, to);
}

void addSegmentOptions(CLI::App& command, SegmentOptions& options) {
    command.add_flag("--batches-only", options.batchesOnly, "Print batch headers and checksums, without records");
    command.add_option("--from", options.from, "First offset to print")->type_name("OFFSET");
    command.add_option("--to", options.to, "Last offset to print")->type_name("OFFSET");
    command.add_option("-n,--max", options.most, "Max number of records to print, or of batches with --batches-only")
        ->check(checkCount)
        ->type_name("N");
    addDecodeOption(command, options.decode);
}

}  // namespace brokerscope

#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

// Prints responses as `send --format table` and `csv` do. Everything but the rows goes to standard error.
// The context must outlive it.
class TableOutput {
public:
    TableOutput(const CommandContext& context, bool isCsv, std::string rowPath)
        : m_context(context), m_isCsv(isCsv), m_rowPath(std::move(rowPath)) {}

    // Returns kDone, or kUsageError if the response has no such array.
    int print(const SendResult& sent);

private:
    const CommandContext& m_context;
    bool m_isCsv;
    std::string m_rowPath;
    std::string m_csvHeader;  // printed again only when the columns change
};

}  // namespace brokerscope

#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/check.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Prints the outcomes of a check as they come, as text with one line per run of equal results or one JSON object a
// version, and sums them up. Versions that were not sent have no outcome.
class CheckReport {
public:
    CheckReport(const CommandContext& context, bool json) : m_context(context), m_json(json) {}

    void add(const CheckOutcome& outcome);
    void abort(const std::string& reason);  // instead of finish()
    void finish();                          // the sum, and what was left out, on stderr
    std::string junit() const;              // all outcomes as JUnit XML
    int status() const;                     // 1 where an outcome is unexpected or did not decode, else 0

private:
    struct Case {
        std::string api;
        std::string name;
        std::string problem;  // empty: as expected
        bool skipped = false;
        double seconds = -1;  // from sending to the last byte; below 0: no answer
    };

    // What was not sent for one reason.
    struct LeftOut {
        std::string reason;
        std::size_t versions = 0;
        std::vector<std::string> apis;
    };

    // Consecutive versions of an API with the same result, which are not printed yet.
    struct Row {
        std::string api;
        VersionRange versions;
        std::string result;
        bool isBad = false;
    };

    void addRow(Row row);
    void printRow();
    void addCase(const CheckOutcome& outcome, std::string problem);
    void leaveOut(const CheckOutcome& outcome);

    const CommandContext& m_context;
    bool m_json;
    std::optional<Row> m_row;
    std::vector<Case> m_cases;
    std::size_t m_answered = 0;
    std::size_t m_refused = 0;
    std::vector<LeftOut> m_leftOut;
};

}  // namespace brokerscope

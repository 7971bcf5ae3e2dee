#pragma once

#include "app/cli/support/command_context.h"
#include "core/payloads/payload_settings.h"
#include "core/value/filter/search_tally.h"

#include <chrono>
#include <mutex>

namespace brokerscope {

class Workbench;
struct ClusterSnapshot;
struct InternalTopicFacts;

// The schemas and formats of one command, and what went wrong with them. Thread safe once it is prepared.
class PayloadSession {
public:
    // --schema-registry, --key-as and --value-as.
    void addOptions(CLI::App& command);
    // Errors: an invalid option, folder or schema file.
    Result<void> prepare(const CommandContext& context, std::chrono::milliseconds timeout);
    bool hasLocation() const { return !m_location.empty(); }
    bool needsNetwork() const { return m_needsNetwork; }
    // Without a registry, the cluster's _schemas is used. Borrows the workbench until the last look-up.
    void useCluster(Workbench& workbench, const ClusterSnapshot* snapshot);

    const std::shared_ptr<const PayloadSettings>& settings() const { return m_settings; }
    // Without a registry, with the _schemas beside that segment.
    std::shared_ptr<const PayloadSettings> settingsFor(const std::string& segment);

    // What the command's filter has looked at. search() is for when nothing is added any more.
    void addSearch(const SearchTally& tally);
    const SearchTally& search() const { return m_search; }

    void addProblem(const std::string& line);
    // Prints each of the first few problems once, on stderr. In the command's own thread.
    void reportProblems(const CommandContext& context);

private:
    std::shared_ptr<const PayloadSettings> settingsWith(std::vector<SchemaSource> sources) const;

    std::string m_location;
    std::array<std::string, 2> m_formats{"auto", "auto"};
    std::vector<const CLI::App*> m_commands;
    Limits m_limits;
    PayloadChoices m_choices;
    bool m_needsNetwork = false;
    std::shared_ptr<const PayloadSettings> m_settings = settingsWith({});
    std::mutex m_mutex;
    std::map<std::string, std::shared_ptr<const PayloadSettings>> m_beside;  // by folder
    std::vector<std::string> m_problems;
    std::size_t m_reported = 0;
    SearchTally m_search;
};

// Whether there is a source of schemas, or a format was chosen.
bool decodesPayloads(const PayloadSettings& settings);

// --filter of fetch and dump. Warns of a column's name that may be meant as text. `internalTopic` may be null.
void addRecordFilterOption(CLI::App& command, std::string& text);
Result<Filter> parseRecordFilter(const CommandContext& context, const std::string& text, const std::string& topic,
                                 const InternalTopicFacts* internalTopic);

}  // namespace brokerscope

#include "app/cli/command_table.h"

#include "app/cli/captures/capture_command.h"
#include "app/cli/captures/recording_command.h"
#include "app/cli/completions_command.h"
#include "app/cli/files/dump_command.h"
#include "app/cli/files/records_command.h"
#include "app/cli/groups/groups_actions.h"
#include "app/cli/groups/groups_command.h"
#include "app/cli/help_command.h"
#include "app/cli/messages/apis_command.h"
#include "app/cli/messages/batch_command.h"
#include "app/cli/messages/decode_command.h"
#include "app/cli/messages/encode_command.h"
#include "app/cli/messages/schema_command.h"
#include "app/cli/offsets/offsets_command.h"
#include "app/cli/proxy/explain_command.h"
#include "app/cli/proxy/findings_command.h"
#include "app/cli/proxy/proxy_command.h"
#include "app/cli/requests/check_command.h"
#include "app/cli/requests/diagnose_command.h"
#include "app/cli/requests/run_command.h"
#include "app/cli/requests/send_command.h"
#include "app/cli/requests/versions_command.h"
#include "app/cli/topics/fetch_command.h"
#include "app/cli/topics/produce_command.h"
#include "app/cli/topics/topics_command.h"

#include <CLI/CLI.hpp>
#include <array>

namespace brokerscope {

std::span<const CommandEntry> commandTable() {
    static const auto kCommands = std::to_array<CommandEntry>({
        {"apis", addApisCommand},
        {"schema", addSchemaCommand, kSchemaFormats},
        {"encode", addEncodeCommand, kEncodeFormats},
        {"decode", addDecodeCommand, kDecodeFormats},
        {"batch", addBatchCommand, kBatchFormats},
        {"send", addSendCommand, kSendFormats},
        {"check", addCheckCommand},
        {"versions", addVersionsCommand},
        {"records", addRecordsCommand},
        {"dump", addDumpCommand},
        {"capture", addCaptureCommand},
        {"topics", addTopicsCommand},
        {"produce", addProduceCommand},
        {"fetch", addFetchCommand},
        {"groups", addGroupsCommand, kUsualFormats, groupsActions()},
        {"offsets", addOffsetsCommand},
        {"run", addRunCommand},
        {"recording", addRecordingCommand},
        {"diagnose", addDiagnoseCommand},
        {"proxy", addProxyCommand},
        {"findings", addFindingsCommand},
        {"explain", addExplainCommand},
        {"completions", addCompletionsCommand, kCompletionsFormats},
        {"help", addHelpCommand},
    });
    return kCommands;
}

const CommandEntry& commandEntry(const CLI::App& command) {
    return *std::ranges::find(commandTable(), command.get_name(), &CommandEntry::name);
}

std::span<const std::pair<std::string_view, std::string_view>> commandTasks() {
    static constexpr auto kTasks = std::to_array<std::pair<std::string_view, std::string_view>>({
        {"Topics and groups", "topics fetch produce groups offsets"},
        {"Find a problem", "diagnose findings explain proxy"},
        {"Send requests", "send run versions check"},
        {"Read files", "capture recording dump records"},
        {"Messages and bytes", "decode encode schema apis batch"},
        {"Help", "help completions"},
    });
    return kTasks;
}

}  // namespace brokerscope

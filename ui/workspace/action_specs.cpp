#include "ui/workspace/action_specs.h"

#include <QtGlobal>

#include <array>

namespace brokerscope {
namespace {

constexpr int kCheckable = ActionSpec::kCheckable;
constexpr int kNewSection = ActionSpec::kNewSection;
constexpr int kUnlisted = ActionSpec::kUnlisted;

constexpr MenuSpec kFileMenu{QT_TR_NOOP("&File")};
constexpr MenuSpec kFileOpenInMenu{QT_TR_NOOP("Open in"), &kFileMenu};
constexpr MenuSpec kFileOpenRecentMenu{QT_TR_NOOP("Open recent"), &kFileMenu};
constexpr MenuSpec kFileExportMenu{QT_TR_NOOP("Export"), &kFileMenu};
constexpr MenuSpec kEditMenu{QT_TR_NOOP("&Edit")};
constexpr MenuSpec kEditFilterMenu{QT_TR_NOOP("Filter"), &kEditMenu};
constexpr MenuSpec kViewMenu{QT_TR_NOOP("&View")};
constexpr MenuSpec kViewThemeMenu{QT_TR_NOOP("Theme"), &kViewMenu};
constexpr MenuSpec kViewBytesPerRowMenu{QT_TR_NOOP("Bytes per row"), &kViewMenu};
constexpr MenuSpec kConnectionMenu{QT_TR_NOOP("&Connection")};
constexpr MenuSpec kRequestMenu{QT_TR_NOOP("&Request")};
constexpr MenuSpec kRequestTabsMenu{QT_TR_NOOP("Tabs"), &kRequestMenu};
constexpr MenuSpec kViewPanesMenu{QT_TR_NOOP("Panes"), &kViewMenu};
constexpr MenuSpec kRequestCollectionMenu{QT_TR_NOOP("Collection"), &kRequestMenu};
constexpr MenuSpec kToolsMenu{QT_TR_NOOP("&Tools")};
constexpr MenuSpec kToolsTrafficMenu{QT_TR_NOOP("Traffic"), &kToolsMenu};
constexpr MenuSpec kToolsGroupsMenu{QT_TR_NOOP("Groups"), &kToolsMenu};
constexpr MenuSpec kToolsTopicsMenu{QT_TR_NOOP("Topics"), &kToolsMenu};
constexpr MenuSpec kHelpMenu{QT_TR_NOOP("&Help")};

constexpr auto kActionSpecs = std::to_array<ActionSpec>({
    {ActionId::OpenFiles, "open-file", &kFileMenu, QT_TR_NOOP("Open file…"), "files", "Ctrl+O"},
    {ActionId::OpenFolder, "open-folder", &kFileMenu, QT_TR_NOOP("Open folder…"), "open", "Ctrl+Shift+O"},
    {ActionId::OpenTraffic, "open-in-traffic", &kFileOpenInMenu, QT_TR_NOOP("Open in Traffic…"), "open", ""},
    {ActionId::OpenGroupsFile, "open-in-groups", &kFileOpenInMenu, QT_TR_NOOP("Open in Groups…"), "open", ""},
    {ActionId::OpenTopicFile, "open-file-in-topics", &kFileOpenInMenu, QT_TR_NOOP("Open file in Topics…"), "traffic",
     ""},
    {ActionId::OpenLogFolder, "open-log-directory-in-topics", &kFileOpenInMenu,
     QT_TR_NOOP("Open log directory in Topics…"), "open", ""},
    {ActionId::ClearRecentFiles, "clear-recent-files", &kFileOpenRecentMenu, QT_TR_NOOP("Clear recent files"), "", ""},
    {ActionId::AddFiles, "add-files-to-source", &kFileMenu, QT_TR_NOOP("Add files to source…"), "add", "", kNewSection},
    {ActionId::SaveWorkspace, "save-source", &kFileMenu, QT_TR_NOOP("Save source…"), "save", "", kUnlisted},
    {ActionId::ReloadSource, "reload-files", &kFileMenu, QT_TR_NOOP("Reload files"), "refresh", ""},
    {ActionId::CloseSource, "close-files", &kFileMenu, QT_TR_NOOP("Close files"), "close", "Ctrl+Shift+W"},
    {ActionId::OpenCollection, "open-collection", &kFileMenu, QT_TR_NOOP("Open collection…"), "open", "", kNewSection},
    {ActionId::SaveRequest, "save", &kFileMenu, QT_TR_NOOP("Save"), "save", "Ctrl+S"},
    {ActionId::SaveRecording, "export-traffic-as-recording", &kFileExportMenu,
     QT_TR_NOOP("Export traffic as recording…"), "export", ""},
    {ActionId::ExportTraffic, "export-traffic-as", &kFileExportMenu, QT_TR_NOOP("Export traffic as…"), "export", ""},
    {ActionId::SaveBytes, "export-selected-bytes", &kFileExportMenu, QT_TR_NOOP("Export selected bytes…"), "export",
     ""},
    {ActionId::EditSettings, "settings", &kFileMenu, QT_TR_NOOP("Settings…"), "settings", "Ctrl+,", kNewSection},
    {ActionId::Quit, "quit", &kFileMenu, QT_TR_NOOP("Quit"), "", "Ctrl+Q"},
    {ActionId::UndoChange, "undo", &kEditMenu, QT_TR_NOOP("Undo"), "undo", "Ctrl+Z"},
    {ActionId::RedoChange, "redo", &kEditMenu, QT_TR_NOOP("Redo"), "redo", "Ctrl+Shift+Z"},
    {ActionId::Cut, "cut", &kEditMenu, QT_TR_NOOP("Cut"), "", "Ctrl+X", kNewSection},
    {ActionId::Copy, "copy", &kEditMenu, QT_TR_NOOP("Copy"), "copy", "Ctrl+C"},
    {ActionId::Paste, "paste", &kEditMenu, QT_TR_NOOP("Paste"), "", "Ctrl+V"},
    {ActionId::CopyField, "copy-selected-bytes-as", &kEditMenu, QT_TR_NOOP("Copy selected bytes as…"), "copy",
     "Ctrl+Shift+C", kNewSection},
    {ActionId::PasteRequest, "paste-request", &kEditMenu, QT_TR_NOOP("Paste request"), "", "Ctrl+Shift+V"},
    {ActionId::PasteHex, "paste-and-identify-bytes", &kEditMenu, QT_TR_NOOP("Paste and identify bytes"), "bytes", ""},
    {ActionId::FindInMessage, "find-in-message", &kEditMenu, QT_TR_NOOP("Find in message…"), "search", "Ctrl+F",
     kNewSection},
    {ActionId::GoToOffset, "go-to-offset", &kEditMenu, QT_TR_NOOP("Go to offset…"), "bytes", "Ctrl+G"},
    {ActionId::FirstError, "go-to-first-error", &kEditMenu, QT_TR_NOOP("Go to first error"), "error", "F8"},
    {ActionId::GoToOrigin, "go-to-compressed-bytes", &kEditMenu, QT_TR_NOOP("Go to compressed bytes"), "", ""},
    {ActionId::FilterApis, "filter-apis", &kEditFilterMenu, QT_TR_NOOP("Filter APIs"), "filter", "Ctrl+Shift+F"},
    {ActionId::FilterTraffic, "filter-traffic", &kEditFilterMenu, QT_TR_NOOP("Filter traffic"), "filter",
     "Ctrl+Shift+L"},
    {ActionId::FilterGroups, "filter-groups", &kEditFilterMenu, QT_TR_NOOP("Filter groups"), "filter", "Ctrl+Shift+J"},
    {ActionId::FilterRecords, "filter-records", &kEditFilterMenu, QT_TR_NOOP("Filter records"), "filter",
     "Ctrl+Shift+R"},
    {ActionId::FilterReference, "filter-reference", &kEditFilterMenu, QT_TR_NOOP("Filter reference"), "filter", ""},
    {ActionId::ToggleBookmark, "toggle-bookmark", &kEditMenu, QT_TR_NOOP("Toggle bookmark"), "pin", "Alt+B",
     kNewSection},
    {ActionId::NextBookmark, "next-bookmark", &kEditMenu, QT_TR_NOOP("Next bookmark"), "", "Ctrl+Shift+Down"},
    {ActionId::PreviousBookmark, "previous-bookmark", &kEditMenu, QT_TR_NOOP("Previous bookmark"), "", "Ctrl+Shift+Up"},
    {ActionId::GoBack, "back", &kViewMenu, QT_TR_NOOP("Back"), "chevron-left", "Alt+Left"},
    {ActionId::GoForward, "forward", &kViewMenu, QT_TR_NOOP("Forward"), "chevron-right", "Alt+Right"},
    {ActionId::ShowCluster, "cluster", &kViewMenu, QT_TR_NOOP("Cluster"), "cluster", "Ctrl+1", kNewSection},
    {ActionId::ShowCompose, "compose", &kViewMenu, QT_TR_NOOP("Compose"), "compose", "Ctrl+2"},
    {ActionId::ShowTraffic, "traffic", &kViewMenu, QT_TR_NOOP("Traffic"), "traffic", "Ctrl+3"},
    {ActionId::ShowGroups, "groups", &kViewMenu, QT_TR_NOOP("Groups"), "groups", "Ctrl+4"},
    {ActionId::ShowTopics, "topics", &kViewMenu, QT_TR_NOOP("Topics"), "topics", "Ctrl+5"},
    {ActionId::ShowFiles, "files", &kViewMenu, QT_TR_NOOP("Files"), "files", "Ctrl+6"},
    {ActionId::ShowReference, "reference", &kViewMenu, QT_TR_NOOP("Reference"), "reference", "Ctrl+7"},
    {ActionId::ShowProxy, "proxy", &kViewMenu, QT_TR_NOOP("Proxy"), "proxy", "Ctrl+8"},
    {ActionId::QuickGo, "search-everywhere", &kViewMenu, QT_TR_NOOP("Search everywhere…"), "search", "Ctrl+K"},
    {ActionId::MaximizePane, "maximize-or-restore-pane", &kViewPanesMenu, QT_TR_NOOP("Maximize or restore pane"), "",
     "F12"},
    {ActionId::FocusRequest, "go-to-request", &kViewPanesMenu, QT_TR_NOOP("Go to request"), "", "Alt+1"},
    {ActionId::FocusResponse, "go-to-response", &kViewPanesMenu, QT_TR_NOOP("Go to response"), "", "Alt+2"},
    {ActionId::FocusBytes, "go-to-bytes", &kViewPanesMenu, QT_TR_NOOP("Go to bytes"), "", "Alt+3"},
    {ActionId::NextResponseView, "next-view-of-response", &kViewPanesMenu, QT_TR_NOOP("Next view of response"), "",
     "Alt+4"},
    {ActionId::ThemeSystem, "system-theme", &kViewThemeMenu, QT_TR_NOOP("System theme"), "", "",
     kCheckable | kNewSection},
    {ActionId::ThemeLight, "light-theme", &kViewThemeMenu, QT_TR_NOOP("Light theme"), "", "", kCheckable},
    {ActionId::ThemeDark, "dark-theme", &kViewThemeMenu, QT_TR_NOOP("Dark theme"), "", "", kCheckable},
    {ActionId::ThemeHighContrastLight, "high-contrast-light-theme", &kViewThemeMenu,
     QT_TR_NOOP("High-contrast light theme"), "", "", kCheckable},
    {ActionId::ThemeHighContrastDark, "high-contrast-dark-theme", &kViewThemeMenu,
     QT_TR_NOOP("High-contrast dark theme"), "", "", kCheckable},
    {ActionId::LargerText, "zoom-in", &kViewMenu, QT_TR_NOOP("Zoom in"), "", "Ctrl++"},
    {ActionId::SmallerText, "zoom-out", &kViewMenu, QT_TR_NOOP("Zoom out"), "", "Ctrl+-"},
    {ActionId::DesktopText, "reset-zoom", &kViewMenu, QT_TR_NOOP("Reset zoom"), "", "Ctrl+0"},
    {ActionId::NextRowLength, "next-row-length", &kViewBytesPerRowMenu, QT_TR_NOOP("Next row length"), "bytes", "F9",
     kNewSection},
    {ActionId::SwitchOffsets, "decimal-offsets", &kViewMenu, QT_TR_NOOP("Decimal offsets"), "", "Shift+F9", kCheckable},
    {ActionId::ShowSecrets, "show-or-hide-secrets", &kViewMenu, QT_TR_NOOP("Show or hide secrets"), "lock",
     "Ctrl+Shift+H"},
    {ActionId::Connect, "connect", &kConnectionMenu, QT_TR_NOOP("Connect…"), "connect", "Ctrl+N"},
    {ActionId::EditProfiles, "profiles", &kConnectionMenu, QT_TR_NOOP("Profiles…"), "cluster", "Ctrl+Shift+P"},
    {ActionId::Disconnect, "disconnect", &kConnectionMenu, QT_TR_NOOP("Disconnect"), "disconnect", "Ctrl+Shift+N"},
    {ActionId::Refresh, "refresh-metadata", &kConnectionMenu, QT_TR_NOOP("Refresh metadata"), "refresh", "F5",
     kNewSection},
    {ActionId::ReadOnly, "read-only", &kConnectionMenu, QT_TR_NOOP("Read-only"), "lock", "Ctrl+L", kCheckable},
    {ActionId::Send, "send", &kRequestMenu, QT_TR_NOOP("Send"), "send", "Ctrl+Return"},
    {ActionId::NextStep, "next-step", &kRequestMenu, QT_TR_NOOP("Next step"), "", "Alt+Return"},
    {ActionId::SendAtAllVersions, "send-at-all-versions", &kRequestMenu, QT_TR_NOOP("Send at all versions"), "compare",
     "Ctrl+Shift+Return"},
    {ActionId::RepeatRequest, "repeat", &kRequestMenu, QT_TR_NOOP("Repeat…"), "timing", "Ctrl+Shift+Y"},
    {ActionId::NextVersion, "next-version", &kRequestMenu, QT_TR_NOOP("Next version"), "", "Ctrl+Right", kNewSection},
    {ActionId::PreviousVersion, "previous-version", &kRequestMenu, QT_TR_NOOP("Previous version"), "", "Ctrl+Left"},
    {ActionId::NewestVersion, "latest-common-version", &kRequestMenu, QT_TR_NOOP("Latest common version"), "",
     "Ctrl+Up"},
    {ActionId::EditBytes, "edit-bytes", &kRequestMenu, QT_TR_NOOP("Edit bytes"), "bytes", "Ctrl+B",
     kCheckable | kNewSection},
    {ActionId::EditJson, "switch-between-form-and-json", &kRequestMenu, QT_TR_NOOP("Switch between form and JSON"), "",
     "Ctrl+Shift+B"},
    {ActionId::ResetToExample, "reset-to-example", &kRequestMenu, QT_TR_NOOP("Reset to example"), "", ""},
    {ActionId::ShowRequestTools, "request-actions", &kRequestMenu, QT_TR_NOOP("Request actions…"), "copy",
     "Ctrl+Shift+E"},
    {ActionId::MalformRequest, "malform-request", &kRequestMenu, QT_TR_NOOP("Malform request…"), "warning",
     "Ctrl+Shift+A"},
    {ActionId::SetSizePrefix, "fix-size-prefix", &kRequestMenu, QT_TR_NOOP("Fix size prefix"), "bytes", ""},
    {ActionId::WriteInPieces, "transport-options", &kRequestMenu, QT_TR_NOOP("Transport options…"), "warning", "Alt+O"},
    {ActionId::ShowHistory, "show-history", &kRequestMenu, QT_TR_NOOP("Show history"), "history", "Ctrl+H",
     kNewSection},
    {ActionId::ClearHistory, "clear-history", &kRequestMenu, QT_TR_NOOP("Clear history"), "delete", ""},
    {ActionId::NewTab, "new-tab", &kRequestTabsMenu, QT_TR_NOOP("New tab"), "", "Ctrl+T"},
    {ActionId::DuplicateTab, "duplicate-tab", &kRequestTabsMenu, QT_TR_NOOP("Duplicate tab"), "", "Alt+D"},
    {ActionId::CloseTab, "close-tab", &kRequestTabsMenu, QT_TR_NOOP("Close tab"), "", "Ctrl+W"},
    {ActionId::CloseOtherTabs, "close-other-tabs", &kRequestTabsMenu, QT_TR_NOOP("Close other tabs"), "", ""},
    {ActionId::ReopenTab, "reopen-closed-tab", &kRequestTabsMenu, QT_TR_NOOP("Reopen closed tab"), "", "Ctrl+Shift+T"},
    {ActionId::NextTab, "next-tab", &kRequestTabsMenu, QT_TR_NOOP("Next tab"), "", "Ctrl+PgDown"},
    {ActionId::PreviousTab, "previous-tab", &kRequestTabsMenu, QT_TR_NOOP("Previous tab"), "", "Ctrl+PgUp"},
    {ActionId::ShowCollection, "show-collection", &kRequestCollectionMenu, QT_TR_NOOP("Show collection"), "files",
     "Ctrl+J"},
    {ActionId::SaveRequestAs, "save-request-as", &kRequestCollectionMenu, QT_TR_NOOP("Save request as…"), "",
     "Ctrl+Shift+S"},
    {ActionId::RunCollection, "run-or-stop-collection", &kRequestCollectionMenu, QT_TR_NOOP("Run or stop collection"),
     "play", ""},
    {ActionId::RunRequest, "run-selected-request", &kRequestCollectionMenu, QT_TR_NOOP("Run selected request"), "play",
     "F6"},
    {ActionId::EditExpectations, "edit-assertions", &kRequestCollectionMenu, QT_TR_NOOP("Edit assertions…"), "note",
     "Shift+F6"},
    {ActionId::EditEnvironment, "edit-environment", &kRequestCollectionMenu, QT_TR_NOOP("Edit environment…"), "", ""},
    {ActionId::OpenInCompose, "open-in-compose", &kToolsTrafficMenu, QT_TR_NOOP("Open in Compose"), "compose",
     "Ctrl+E"},
    {ActionId::SendAgain, "send-again", &kToolsTrafficMenu, QT_TR_NOOP("Send again"), "send", ""},
    {ActionId::PinExchange, "toggle-pin", &kToolsTrafficMenu, QT_TR_NOOP("Toggle pin"), "pin", "Ctrl+P"},
    {ActionId::NoteExchange, "edit-note", &kToolsTrafficMenu, QT_TR_NOOP("Edit note…"), "note", ""},
    {ActionId::NextError, "next-error", &kToolsTrafficMenu, QT_TR_NOOP("Next error"), "error", "F7"},
    {ActionId::PreviousError, "previous-error", &kToolsTrafficMenu, QT_TR_NOOP("Previous error"), "", "Shift+F7"},
    {ActionId::FollowTraffic, "auto-scroll", &kToolsTrafficMenu, QT_TR_NOOP("Auto-scroll"), "", "F4",
     kCheckable | kNewSection},
    {ActionId::GroupTraffic, "group-by-connection", &kToolsTrafficMenu, QT_TR_NOOP("Group by connection"), "",
     "Shift+F4", kCheckable},
    {ActionId::EditColourRules, "colour-rules", &kToolsTrafficMenu, QT_TR_NOOP("Colour rules…"), "", "Ctrl+Shift+D"},
    {ActionId::ChooseColumns, "columns", &kToolsTrafficMenu, QT_TR_NOOP("Columns…"), "table", "Ctrl+Shift+I"},
    {ActionId::ShowFindings, "findings", &kToolsTrafficMenu, QT_TR_NOOP("Findings"), "warning", ""},
    {ActionId::ShowStatistics, "statistics", &kToolsTrafficMenu, QT_TR_NOOP("Statistics…"), "timing", "Ctrl+I"},
    {ActionId::ReplayRecording, "replay-traffic", &kToolsTrafficMenu, QT_TR_NOOP("Replay traffic…"), "play", ""},
    {ActionId::NextRebalance, "next-rebalance", &kToolsGroupsMenu, QT_TR_NOOP("Next rebalance"), "", "Ctrl+]"},
    {ActionId::PreviousRebalance, "previous-rebalance", &kToolsGroupsMenu, QT_TR_NOOP("Previous rebalance"), "",
     "Ctrl+["},
    {ActionId::RecordsOfGroup, "view-group-in-consumer-offsets", &kToolsGroupsMenu,
     QT_TR_NOOP("View group in __consumer_offsets"), "topics", "Ctrl+Shift+G"},
    {ActionId::ResetOffsets, "reset-offsets", &kToolsGroupsMenu, QT_TR_NOOP("Reset offsets…"), "undo", ""},
    {ActionId::RecordGroups, "start-or-stop-recording", &kToolsGroupsMenu, QT_TR_NOOP("Start or stop recording"),
     "save", ""},
    {ActionId::NotifyOfRebalances, "notify-on-rebalance-of-the-selected-group", &kToolsGroupsMenu,
     QT_TR_NOOP("Notify on rebalance of the selected group"), "", "", kCheckable},
    {ActionId::ReadTopic, "consume-topic", &kToolsTopicsMenu, QT_TR_NOOP("Consume topic"), "play", "Ctrl+R"},
    {ActionId::PauseReading, "pause-or-resume-consuming", &kToolsTopicsMenu, QT_TR_NOOP("Pause or resume consuming"),
     "pause", ""},
    {ActionId::CancelReading, "stop-consuming", &kToolsTopicsMenu, QT_TR_NOOP("Stop consuming"), "stop", ""},
    {ActionId::GroupOfRecord, "show-group-of-record", &kToolsTopicsMenu, QT_TR_NOOP("Show group of record"), "groups",
     ""},
    {ActionId::CompareWithBrokers, "compare-state-with-brokers", &kToolsTopicsMenu,
     QT_TR_NOOP("Compare state with brokers…"), "compare", ""},
    {ActionId::DecodeAs, "decode-as", &kToolsTopicsMenu, QT_TR_NOOP("Decode as…"), "", ""},
    {ActionId::ProduceRecord, "produce", &kToolsTopicsMenu, QT_TR_NOOP("Produce…"), "", ""},
    {ActionId::ResendRecord, "edit-and-resend-record", &kToolsTopicsMenu, QT_TR_NOOP("Edit and resend record…"), "",
     ""},
    {ActionId::ChooseForComparison, "select-for-comparison", &kToolsMenu, QT_TR_NOOP("Select for comparison"), "",
     "Ctrl+M", kNewSection},
    {ActionId::CompareWithChosen, "compare-with-selected-message", &kToolsMenu,
     QT_TR_NOOP("Compare with selected message"), "", "Ctrl+Shift+M"},
    {ActionId::ShowUserGuide, "user-guide", &kHelpMenu, QT_TR_NOOP("User guide"), "reference", "F1"},
    {ActionId::ShowInReference, "show-in-reference", &kHelpMenu, QT_TR_NOOP("Show in Reference"), "reference",
     "Shift+F1"},
    {ActionId::EditShortcuts, "keyboard-shortcuts", &kHelpMenu, QT_TR_NOOP("Keyboard shortcuts…"), "settings",
     "Ctrl+Shift+K"},
    {ActionId::ShowAbout, "about-brokerscope", &kHelpMenu, QT_TR_NOOP("About Brokerscope"), "info", "", kNewSection},
});

}  // namespace

std::span<const ActionSpec> actionSpecs() {
    return kActionSpecs;
}

}  // namespace brokerscope

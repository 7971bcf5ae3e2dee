#pragma once

#include "core/base/cancel_token.h"
#include "core/base/limits.h"
#include "core/investigation/saved_view.h"
#include <functional>

namespace brokerscope {

// What the paths that a user gave hold, by their content. Each file is listed once.
struct SourceFiles {
    std::vector<std::string> logs = {};
    std::vector<std::string> captures = {};  // one stream; tcpdump text too
    std::vector<std::string> recordings = {};
    std::vector<std::string> segments = {};  // the given paths that have segments of any topic
    std::vector<std::string> offsets = {};   // the segments and folders that are read as __consumer_offsets
    std::vector<std::string> unknown = {};   // reading one reports why it is none of those
    std::vector<std::string> notes = {};     // about files that were left out
    std::uint64_t logBytes = 0;
    bool hasOffsets = false;                      // segments in a folder that is named after that topic
    bool hasUnreadable = false;                   // among `unknown`
    std::shared_ptr<const SavedView> saved = {};  // if the only file is a saved workspace
    // Of the first recording, beside other files too. That recording is read first, so that its ids are the saved ones.
    std::shared_ptr<const SavedView> firstSaved = {};
    std::vector<std::string> protocolLogs = {};  // those of `logs` that list requests; one stream
    // Only beside a single capture, which is followed while it returns true. Any thread.
    std::function<bool()> mayGrow = {};

    std::vector<std::string> exchangeFiles() const;  // captures, recordings, protocol logs
    bool hasExchanges() const { return !captures.empty() || !recordings.empty() || !protocolLogs.empty(); }
    bool isEmpty() const { return !hasExchanges() && logs.empty() && offsets.empty() && unknown.empty(); }
};

// Searches folders and archives too. Blocks.
SourceFiles classifyFiles(const std::vector<std::string>& paths, const Limits& limits, const CancelToken& cancel = {});

}  // namespace brokerscope

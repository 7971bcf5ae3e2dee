#pragma once

#include "core/base/delivery.h"
#include "core/value/value_tree.h"

#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

// Command lines for a POSIX shell that send a request, or ask for the same. Secrets are masked. Any thread.

struct CommandPlace {
    std::string bootstrap;                  // HOST:PORT[,HOST:PORT]
    std::string target = "auto";            // as `send --target` takes it
    std::vector<std::string> options = {};  // more words for bscope: "--read-only"
    Delivery delivery = {};                 // of bscope alone
    bool keepsCorrelationId = false;        // it was chosen by hand, and bscope is to send that one
};

// `bscope send` with the body as JSON; with --raw where JSON and the built-in definitions would not give these bytes.
// `frame`: of a request. `typedBody`: the body as it was typed, which must have no secrets; empty: that of the frame.
std::string bscopeCommand(const std::shared_ptr<const ValueTree>& frame, const CommandPlace& place,
                          const std::string& typedBody = {});

// Of Kafka's own scripts and kcat, by resources/tool_commands.json: they ask for the same, with versions and bytes of
// their own. Empty where none does, and for a malformed request.
std::vector<std::string> toolCommands(const std::shared_ptr<const ValueTree>& frame, const CommandPlace& place);

}  // namespace brokerscope

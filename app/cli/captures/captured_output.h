#pragma once

#include "app/cli/output/exchange_output.h"
#include "app/cli/output/record_set_output.h"
#include "core/capture/streams/captured_exchange.h"
#include "core/exchange/document/group_facts.h"
#include "core/text/exchanges/captured_json.h"

#include <cstdint>
#include <string>

namespace brokerscope {

// An exchange out of a capture with its messages, which are decoded when first asked for and once. Borrows both.
class CapturedMessages {
public:
    CapturedMessages(const CommandContext& context, const CapturedExchange& captured)
        : m_context(context), m_captured(captured) {}

    const CommandContext& context() const { return m_context; }
    const CapturedExchange& captured() const { return m_captured; }
    ShownExchange shown() const;  // decodes both

    const std::shared_ptr<const ValueTree>& request() const;
    const std::shared_ptr<const ValueTree>& response() const;

private:
    const CommandContext& m_context;
    const CapturedExchange& m_captured;
    mutable std::optional<std::shared_ptr<const ValueTree>> m_request;
    mutable std::optional<std::shared_ptr<const ValueTree>> m_response;
};

// One exchange as the JSON object of `capture`, on one line. False, here and below, where what lies within its messages
// is malformed: records, structures within bytes fields.
bool printCapturedJson(const CapturedMessages& messages);
// A remark on a connection as an object of the same list, for scripts that must not miss what could not be read.
std::string captureRemarkJson(const CaptureDiagnostic& remark);
// The same as a line for people: "frame 12, 10.0.0.1:40000-10.0.0.2:9092, from the broker: warning at byte 40: …";
// about bytes of the file itself: "frame 12, error at byte 4711: …".
std::string captureRemarkLine(const CaptureDiagnostic& remark);

// One exchange for people: a heading and what was odd.
bool printCaptured(const CapturedMessages& messages);
// The same with the trees of its messages and their records, with what was learnt of `groups` from those printed
// before; these tell more.
bool printCaptured(const CapturedMessages& messages, GroupFacts& groups, RecordSetOutput& sets);
// Whether its API has a group in its request or response.
bool speaksOfGroup(const CommandContext& context, const CapturedExchange& captured);
// What printing it with trees would tell of groups.
void learnGroups(const CapturedMessages& messages, GroupFacts& groups);

// Whether the exchange holds an error: an error code, bytes of request or answer that could not be decoded.
bool hasDataError(const CapturedExchange& captured);
// Whether bytes could not be read: malformed, or lost. The same on either side of a connection.
bool isLoss(const CaptureDiagnostic& remark);

}  // namespace brokerscope

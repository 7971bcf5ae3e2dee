#pragma once

#include "core/capture/identify/decode_hints.h"
#include "core/capture/identify/encoding_repair.h"

// The one list of hints for a message that does not decode. Readings that change no byte come before repairs, and each
// message ends with how strong the hint is. All functions may be called from any thread.
namespace brokerscope {

inline constexpr std::string_view kCutHint = "cut";
inline constexpr std::string_view kSearchLimitHint = "searchLimit";

// Empty for a valid message, or if nothing fits. `body` is its layout, which is needed only for a response whose header
// does not decode.
EncodingRepairs findHints(const IdentifyContext& context, const std::shared_ptr<const ValueTree>& tree,
                          const std::shared_ptr<const MessageLayout>& body = nullptr);
// Where the user named the message, the bytes may also be another message or protocol. `tree` may be null.
EncodingRepairs findNamedHints(const IdentifyContext& context, const NamedDecode& asked,
                               const std::shared_ptr<const ByteBuffer>& bytes,
                               const std::shared_ptr<const ValueTree>& tree);
// For the messages of captures and connections, which repeat their mistakes. Equal messages are searched once, and all
// searches of the process share the budget in docs/reference/limits.md. The hints have no `repaired` tree.
EncodingRepairs findSharedHints(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                                const std::shared_ptr<const MessageLayout>& body = nullptr);

// Those that name a mistake and are about as plausible as the best one.
std::vector<const EncodingRepair*> likelyHints(const EncodingRepairs& hints);
// Its message without the note on how strong it is.
std::string_view withoutStrength(const EncodingRepair& hint);

// Of the response to that request, which may be null. Null: it is unknown.
std::shared_ptr<const MessageLayout> responseLayoutFor(const SchemaRegistry& registry, const ValueTree* request);

}  // namespace brokerscope

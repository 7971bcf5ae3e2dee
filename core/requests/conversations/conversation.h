#pragma once

#include "core/requests/collections/collection_template.h"
#include "core/requests/conversations/conversation_partitions.h"
#include "core/requests/files/variable_scope.h"
#include "core/value/draft/value_draft.h"

namespace brokerscope {

// A request that a conversation has filled in.
struct ConversationRequest {
    std::int16_t apiKey = -1;
    std::int16_t version = -1;
    ValueDraft body;
    std::map<std::string, std::string> origins;  // the API behind each carried value, by path
    bool isRoutine = false;                      // it only continues or ends what the user has started
    std::string exampleTopic = {};               // the path of a topic that the user has yet to enter; empty: none
};

// Requests that belong together: those of one member, one producer, or one reader. It follows their exchanges by the
// rules of resources/conversations.json and prepares the next. It sends nothing. Not thread safe.
class Conversation {
public:
    struct Step {
        std::string id;
        std::string label;

        bool operator==(const Step&) const = default;
    };

    // What there is to add about one response. It says nothing of later ones.
    struct Note {
        std::string text;
        bool isNotWritten = false;  // the response has no error code, yet a batch was not appended
    };

    Conversation();

    // Whether the request is of this member or producer. Nothing: it names neither.
    std::optional<bool> owns(const ConversationTurn& turn) const;
    // Nothing: no rule fits, or none that starts a conversation while this one is empty; nothing has changed then.
    std::optional<Note> add(const ConversationTurn& turn, bool isBackground = false);
    std::uint64_t turnCount() const { return m_turnCount; }

    std::vector<Step> nextSteps() const;  // the likeliest first
    // At the version that it has used for the API, else `usualVersion`, if the kind of its transaction allows that.
    // Records are those of editableBodyFromJson(), and so are the errors.
    Result<ConversationRequest> request(const std::string& step, const SchemaRegistry& registry,
                                        const std::function<int(int apiKey)>& usualVersion) const;

    // "classic", "consumer", "share" or "transaction"; empty: nothing is held in the cluster.
    const std::string& holding() const { return m_holding; }
    // While something is held: empty, or "mayBeOpen", "commitUnknown", "abortUnknown" or "leaveUnknown" after a lost
    // response. Afterwards: "committed", "aborted", or empty if that is not known.
    std::string state() const { return value("state"); }
    std::string heartbeatStep() const;  // keeps a membership or checks a transaction; empty: none now
    std::vector<std::string> endSteps() const;
    std::string value(const std::string& variable) const;  // empty: it has none
    std::vector<CarriedPartition> partitions() const;

    // Its successful requests, up to kMaxSavedRequests.
    static constexpr std::size_t kMaxSavedRequests = 1000;
    CollectionTemplate collection(const std::string& name) const { return {name, name, m_files}; }

private:
    struct FullRequest {
        std::string body;
        std::int16_t version = 0;
    };

    bool isTrue(std::string_view condition, const ConversationTurn* turn) const;
    bool isEqual(std::string_view subject, std::string_view alternatives, const ConversationTurn* turn) const;
    void takeValues(const ConversationTurn& turn, std::size_t ruleIndex);
    int versionOfStep(const std::string& step, int usualVersion) const;
    bool isOffered(const std::string& step) const;
    void reset(const std::string& variable);

    VariableScope m_scope;
    ConversationPartitions m_partitions;
    std::map<std::string, FullRequest>
        m_requests;  // by API: the latest that is not a mere heartbeat, and the latest version
    std::vector<std::string> m_next;
    std::uint64_t m_turnCount = 0;
    std::string m_holding;
    bool m_hasTransactionV2 = false;  // of the cluster
    bool m_isTransactionV2 = false;   // of its latest transaction
    std::vector<std::pair<std::string, std::string>> m_files;
};

}  // namespace brokerscope

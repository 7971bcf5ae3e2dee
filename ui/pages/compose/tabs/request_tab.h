#pragma once

#include "core/requests/collections/chain_run.h"
#include "core/requests/conversations/conversation.h"
#include "core/requests/tabs/tab_file.h"
#include "core/workbench/workbench.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/collections/collection_link.h"
#include "ui/style/cluster_label.h"
#include "ui/widgets/tables/tree_view_state.h"

#include <QList>
#include <deque>

namespace brokerscope {

using SharedConversation = std::shared_ptr<Conversation>;

// What an exchange means to its conversation.
struct ConversationReply {
    SharedConversation conversation;  // null: it belongs to none
    Conversation::Note note = {};
    std::uint64_t turnCount = 0;  // of the conversation, after this exchange
};

struct TabResponse {
    SendResult result;
    ConversationReply reply = {};
    bool isOfEarlierConnection = false;
    bool isCaptured = false;                           // it came with a request that was opened from Traffic
    std::optional<RequestVerdict> verdict = {};        // of the collection run that sent it
    QString restoredNote = {};                         // when it was sent, if it is the last response of an earlier run
    EntityNames storedNames = {};                      // of its topics, from the history
    ClusterLabel cluster = {};                         // named if the request went to two clusters
    std::shared_ptr<const Exchange> counterpart = {};  // the same request on the other one
};

// A request that a conversation filled in.
struct ConversationStep {
    SharedConversation conversation;
    bool isRoutine = false;  // it only continues what the user has confirmed
    bool hasEnded = false;
    bool hasUnsentEdits = false;
    std::string openedBody = {};
    std::string sentBody = {};

    // Its member id or transaction is still valid.
    bool isHeld() const { return !hasEnded && !conversation->holding().empty(); }
};

struct RequestTab;
using SharedTab = std::shared_ptr<RequestTab>;

// One request of Compose, with all that belongs to it. GUI thread.
// Work that ends later holds its tab, which may no longer be the current one.
struct RequestTab {
    static constexpr std::size_t kMaxResponses = 20;
    static constexpr std::uint64_t kMaxResponseBytes = std::uint64_t{64} * 1024 * 1024;  // the latest two stay anyway

    int apiKey = -1;
    int version = -1;
    StoredTab stored;                    // for the current tab, as of the last TabController::capture()
    DraftModel::Content draft;           // null until the tab is first shown
    std::uint64_t capturedRevision = 0;  // of that draft, in `stored`
    TreeViewState formView;
    std::shared_ptr<CollectionLink> link = std::make_shared<CollectionLink>();
    std::optional<ConversationStep> step;
    // A conversation has one place in the tab bar. The step that is in that place owns the others.
    QList<SharedTab> otherSteps;
    int stepNumber = 0;
    std::weak_ptr<RequestTab> otherSide;  // the request of a response, or the reverse
    QString usedRule;                     // that its response last gave to the proxy
    Endpoint shownAtCluster;              // that was connected when the tab was last shown

    QFuture<Result<SendResult>> sending;
    QFuture<Result<SendResult>> sendingToSecond;  // the cluster of stored.alsoSendTo
    std::deque<TabResponse> responses;            // oldest first
    std::optional<std::size_t> shownResponse;
    QString placeholder;  // in place of a response
    std::optional<StoredExchange> responseOfEarlierRun;
    bool awaitsHistory = false;  // that response has not been looked up yet

    bool isFromExample = false;
    bool isExampleNew = false;    // it was generated for this tab, not stored: another version gets its own example
    bool followsCluster = false;  // and it has not been sent: it takes the names that a cluster has
    bool isBlank = false;         // created by New tab: it takes the next API, even one that has a tab already
    bool isRestored = false;      // from an earlier run, and not shown since
    bool isPastStep = false;      // of a conversation of an earlier run
    bool isOneShot = false;       // sent on behalf of another page, and reusable afterwards
    std::uint64_t lastUse = 0;

    bool isResponse() const { return stored.original.has_value(); }  // it edits one, and sends nothing
    // Another request may take its place, because that loses no work.
    bool isReusable() const;
    // Selecting its API leads to it. Not so for the spent step of a conversation.
    bool standsForApi() const;
    bool isStorable() const;  // with its other steps
    // Makes it the shown one; an exchange that is there already is not added again.
    void addResponse(const SendResult& result);
    // Of one request on two clusters. The own one is shown, unless only the second cluster has responded.
    void addResponses(std::optional<TabResponse> own, std::optional<TabResponse> second);
    bool isSending() const { return sending.isRunning() || sendingToSecond.isRunning(); }
    TabResponse* response() { return shownResponse ? &responses[*shownResponse] : nullptr; }
    std::optional<StoredExchange> lastResponse() const;      // that the history may have
    EntityNames responseNames(EntityNames ofCluster) const;  // with those that the shown response was stored with
    const TabResponse* counterpartOf(const TabResponse& response) const;  // of the other cluster; null: none is held
    SharedConversation conversation() const { return step ? step->conversation : nullptr; }
};

// A response that was read from the history. Any thread.
TabResponse historyResponse(const std::shared_ptr<const Exchange>& exchange, std::shared_ptr<const ValueTree> request,
                            std::shared_ptr<const ValueTree> response);

QList<SharedTab> stepsOfTab(const SharedTab& tab);  // the tab and its other steps, in their order

}  // namespace brokerscope

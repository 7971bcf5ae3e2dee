#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/kept_drafts.h"
#include "ui/pages/parts/request_draft.h"

#include <QPointer>
#include <QPushButton>
#include <set>

namespace brokerscope {

class ApiPanel;
class CollectionPanel;
class ComposeHeader;
class ComposeSide;
class ConversationPanel;
class HistoryPanel;
class InputGuard;
class MessageBar;
class RequestHistory;
class RequestPane;
class RequestTools;
class ResponsePanel;
class SendConfirmation;
class TargetBox;

// Edits and sends a request of any API and shows its response. GUI thread. Workbench and registry must outlive it.
class ComposePage : public QWidget {
    Q_OBJECT

public:
    ComposePage(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);
    ~ComposePage() override;

    void setCluster(const ClusterView& view);
    void setState(ClusterState state);  // a request is sent unless disconnected
    void chooseApi(int apiKey);         // at its newest common version, or as it was left
    void openDraft(int apiKey, DraftSource source);
    int apiKey() const { return m_apiKey; }
    void setVersion(int version);
    int version() const;
    void stepVersion(int by);
    void chooseNewestVersion();
    void renewExample();  // with the topics and groups that are known now, unless it was edited or sent
    // Opens a sent request for editing, as bytes if no form can represent it.
    void openExchange(const std::shared_ptr<const Exchange>& exchange);
    void openPausedExchange(const std::shared_ptr<const Exchange>& exchange);
    void sendAgain(const std::shared_ptr<const Exchange>& exchange, bool toItsBroker);  // opens it, then send()
    // The same with its target and the answer that it got. `isMasked`: secrets of the request are '*', which is said.
    void restoreExchange(const std::shared_ptr<const Exchange>& exchange, bool isMasked);
    void openComposed(const ComposedRequest& request, const QString& origin);  // `origin` is shown for a response
    std::optional<ComposedRequest> composed() const;                           // what is being made, for a request file

    void send();  // asks first if it modifies the cluster; while a request is in flight, cancels that
    void sendUnlessBusy();
    void sendNow(bool isConfirmed);            // without that question
    std::optional<SendRequest> makeRequest();  // nothing: it cannot be sent, and the page says why
    QString whatIsChanged() const;             // which topics and groups, where, and of which cluster
    QString sentApiName() const;  // edited bytes and header fields may name another API than the selected one
    TargetBox& target() const;
    void setEditingBytes(bool editing);
    bool isEditingBytes() const;
    void focusFilter();
    void showHistory();
    void showCollection();
    CollectionPanel& collectionInSight();  // for what it has to say; the keyboard stays where it is
    CollectionPanel& collection() const { return *m_collection; }
    RequestHistory& history() const { return *m_history; }  // opened by the owner; follows the workbench's exchanges
    HistoryPanel& historyPanel() const { return *m_historyPanel; }
    DraftModel& draft() { return m_draft; }
    KeptDrafts& keptDrafts() { return m_kept; }
    ConversationPanel& conversation() const { return *m_conversation; }
    SendConfirmation& confirmation() const { return *m_confirmation; }
    InputGuard& inputGuard() const { return *m_guard; }
    RequestTools& tools() const { return *m_tools; }
    RequestPane& request() const { return *m_request; }
    ResponsePanel& response() const { return *m_response; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void sendStarted(const QFuture<brokerscope::Result<brokerscope::SendResult>>& sending);
    void answered(const brokerscope::SendResult& result);
    void notSent(const QString& sentence);
    void exchangeOpened();  // its frame has been read
    void editingBytesChanged(bool editing);
    void pathHovered(const QString& text);
    void connectWanted();

private:
    QWidget* makeMessages();
    void setUpLayout();
    void setUpConnections();
    std::optional<ComposedRequest> touchedDraft() const;
    void beginAnew(int apiKey);
    void replaceDrafts(DraftPair drafts, int version);
    void offerBytes(const ByteBuffer& frame);
    bool isUntouched() const;
    void takeStartingDraft(ValueDraft body, int version);
    void takeDrafts(DraftPair drafts, int version);
    Result<ValueDraft> example(int apiKey, int version);
    void stampRecords();
    bool reportInvalidInput();
    void beginDraft();
    void renewAutomatic();
    void showVersion();
    void updateSendState();
    SendRequest requestTo(RequestTarget target) const;
    void followBytes();
    void openFrame(const std::shared_ptr<const Exchange>& exchange,
                   std::function<void(const OpenedRequest& opened)> then);
    void takeRequest(const Exchange& exchange, const OpenedRequest& opened);
    bool isSentAsBytes() const;
    void start(SendRequest request);
    void finish(const Result<SendResult>& result, const QString& outcome);
    void showAge();
    void report(const QString& sentence);

    Workbench& m_workbench;
    ReadingContext m_context;
    ClusterView m_view;
    ClusterState m_state = ClusterState::Disconnected;
    DraftModel m_draft;
    KeptDrafts m_kept;
    int m_apiKey = -1;
    bool m_isStartingDraft = false;             // the draft is the example request, edits aside
    std::shared_ptr<const Exchange> m_opening;  // is being read; null: none
    std::int32_t m_correlationId = 1'000'001;   // apart from those that connections count from 1
    bool m_isIdSpent = false;                   // it is that of the last request, which is still shown above its answer
    QPointer<QPushButton> m_connectButton;      // of the message that there is no cluster
    QFuture<Result<SendResult>> m_sending;
    std::set<std::int64_t> m_automaticTimes;  // record timestamps that the user did not enter
    ApiPanel* m_apis = nullptr;
    RequestHistory* m_history = nullptr;
    HistoryPanel* m_historyPanel = nullptr;
    CollectionPanel* m_collection = nullptr;
    ComposeSide* m_side = nullptr;
    ComposeHeader* m_header = nullptr;
    RequestTools* m_tools = nullptr;
    MessageBar* m_messages = nullptr;
    RequestPane* m_request = nullptr;
    ResponsePanel* m_response = nullptr;
    SendConfirmation* m_confirmation = nullptr;
    InputGuard* m_guard = nullptr;
    ConversationPanel* m_conversation = nullptr;
};

}  // namespace brokerscope

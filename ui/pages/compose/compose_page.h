#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/exchange_opener.h"
#include "ui/pages/compose/tabs/request_tab.h"

#include <QPointer>
#include <QPushButton>

#include <set>

namespace brokerscope {

class ApiPanel;
class CollectionPanel;
class ComposeHeader;
class ComposePanes;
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
class TabController;
class TargetBox;
struct ServedPartitions;

// Edits and sends a request of any API and shows its response. GUI thread. Workbench and registry must outlive it.
class ComposePage : public QWidget {
    Q_OBJECT

public:
    ComposePage(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);
    ~ComposePage() override;

    void setCluster(const ClusterView& view);
    void setState(ClusterState state);  // a request is sent unless disconnected
    void chooseApi(int apiKey);         // its latest tab, or its example at the newest common version
    int apiKey() const { return tab().apiKey; }
    void setVersion(int version);
    int version() const;
    void stepVersion(int by);
    void chooseNewestVersion();
    int newestVersion(int apiKey) const;
    ValueDraft example(int apiKey, int version);
    bool isUntouched() const;  // the form has the unedited example
    void stepResponse(int by);
    void showResponse(bool isNew = false);
    void showPlaceholder(const QString& text);
    void report(const QString& sentence);  // why nothing was sent
    void renewExample();  // with the topics and groups that are known now, unless it was edited or sent
    ExchangeOpener& opener() const { return *m_opener; }
    void openComposed(const ComposedRequest& request, const QString& origin);  // `origin` is shown for a response
    std::optional<ComposedRequest> composed() const;                           // what is being made, for a request file

    void send();              // asks first if it modifies the cluster; while a request is in flight, cancels that
    void sendForOtherPage();  // a request that was just opened; its tab is reusable afterwards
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
    TabController& tabs() const { return *m_tabs; }
    RequestTab& tab() const;  // the current one
    ComposeHeader& header() const { return *m_header; }
    ComposePanes& panes() const { return *m_panes; }
    const EntityNames& names() const { return m_names; }
    ConversationPanel& conversation() const { return *m_conversation; }
    SendConfirmation& confirmation() const { return *m_confirmation; }
    InputGuard& inputGuard() const { return *m_guard; }
    RequestTools& tools() const { return *m_tools; }
    RequestPane& request() const { return *m_request; }
    ResponsePanel& response() const { return *m_response; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void sendStarted(const brokerscope::SharedTab& tab);
    void responseAdded(const brokerscope::SharedTab& tab);
    void responseShown();
    void answered(const brokerscope::SendResult& result);
    void notSent(const QString& sentence);
    void exchangeOpened();  // its frame has been read
    void editingBytesChanged(bool editing);
    void pathHovered(const QString& text);
    void connectWanted();

private:
    void setUpLayout();
    void setUpConnections();
    void showTab();
    void applyVersion(int version);
    void openFile(const ComposedRequest& request, const std::string& file);
    ServedPartitions servedPartitions(const QModelIndex& array) const;
    void stampRecords();
    bool reportInvalidInput();
    void renewAutomatic();
    void showVersion();
    void updateSendState();
    SendRequest requestTo(RequestTarget target) const;
    void followBytes();
    bool isSentAsBytes() const;
    void start(SendRequest request);
    void finish(const SharedTab& sender, const Result<SendResult>& result, const QString& outcome);
    void showUnsent(const SharedTab& sender, const Error& error, const QString& outcome);
    void showAge();

    Workbench& m_workbench;
    ReadingContext m_context;
    ClusterView m_view;
    ClusterState m_state = ClusterState::Disconnected;
    DraftModel m_draft;
    EntityNames m_names;
    std::int32_t m_correlationId = 1'000'001;  // apart from those that connections count from 1
    bool m_isIdSpent = false;                  // it is that of the last request, which is still shown above its answer
    QPointer<QPushButton> m_connectButton;     // of the message that there is no cluster
    std::set<std::int64_t> m_automaticTimes;   // record timestamps that the user did not enter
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
    TabController* m_tabs = nullptr;
    ExchangeOpener* m_opener = nullptr;
    ComposePanes* m_panes = nullptr;
    ConversationPanel* m_conversation = nullptr;
};

}  // namespace brokerscope

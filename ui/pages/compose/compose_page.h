#pragma once

#include "ui/pages/compose/exchange_opener.h"
#include "ui/pages/compose/request_notices.h"
#include "ui/pages/compose/tabs/request_sender.h"

namespace brokerscope {

class ApiPanel;
class AssertionList;
class ClusterAccess;
class CollectionPanel;
class ComposeHeader;
class ComposePanes;
class ComposeSide;
class ConversationPanel;
class DeliveryBar;
class HistoryPanel;
class RequestHistory;
class RequestPane;
class RequestTools;
class ResponseEditing;
class SendCommand;
struct CollectedOutcome;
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
    void renewExample();  // with the topics and groups that are known now, unless it was edited or sent
    ExchangeOpener& opener() const { return *m_opener; }
    void openComposed(const ComposedRequest& request, const QString& origin);  // `origin` is shown for a response
    std::optional<ComposedRequest> composed() const { return m_current.composed(); }

    void send();              // asks first if it modifies the cluster; while a request is in flight, cancels that
    void sendForOtherPage();  // a request that was just opened; its tab is reusable afterwards
    void sendNow(bool isConfirmed) { m_sender.send(isConfirmed); }               // without that question
    std::optional<SendRequest> makeRequest() { return m_sender.makeRequest(); }  // nothing: the page says why
    TargetBox& target() const;
    void setEditingBytes(bool editing);
    bool isEditingBytes() const { return m_current.isEditingBytes(); }
    void updateSendState();
    void focusFilter();
    void showHistory();
    void showCollection();
    CollectionPanel& collectionInSight();  // for what it has to say; the keyboard stays where it is
    CollectionPanel& collection() const { return *m_collection; }
    RequestHistory& history() const { return *m_history; }  // opened by the owner; follows the workbench's exchanges
    HistoryPanel& historyPanel() const { return *m_historyPanel; }
    CurrentTab& current() { return m_current; }
    DraftModel& draft() { return m_draft; }
    TabController& tabs() const { return *m_tabs; }
    RequestTab& tab() const { return *m_current.tab(); }
    ComposeHeader& header() const { return *m_header; }
    ComposePanes& panes() const { return *m_panes; }
    ConversationPanel& conversation() const { return *m_conversation; }
    InputGuard& inputGuard() const { return *m_guard; }
    RequestNotices& notices() const { return *m_notices; }
    ClusterAccess& clusters() const { return *m_access; }
    SendCommand& sendCommand() const { return *m_command; }
    RequestTools& tools() const { return *m_tools; }
    RequestPane& request() const { return *m_request; }
    ResponsePanel& response() const { return *m_response; }
    ResponseEditing& responseEditing() const { return *m_responseEditing; }
    AssertionList& assertions() const { return *m_assertions; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void answered(const brokerscope::SendResult& result);
    void exchangeOpened();  // its frame has been read
    void editingBytesChanged(bool editing);
    void pathHovered(const QString& text);
    void connectWanted();

private:
    void createParts();
    void setUpLayout();
    void setUpConnections();
    void setUpTabs();
    void setUpSending();
    EditorValues editorValues() const;
    void showTab();
    void showResponse(bool isNew = false);
    void showOutcome(const CollectedOutcome& outcome);
    void stepResponse(int by);
    void adaptExampleToCluster();
    void applyVersion(int version, ExampleNames names);
    void openFile(const ComposedRequest& request, const std::string& file);
    ServedPartitions servedPartitions(const QModelIndex& array) const;
    void showVersion();
    void followBytes();
    void showResult(const SharedTab& sender, const QString& outcome, bool isEdited);
    void askBeforeClosing(const SharedTab& edited);
    bool isEditorOpen() const;
    void showAge();

    ReadingContext m_context;
    CurrentTab m_current;
    DraftModel& m_draft;
    RequestSender m_sender;
    ApiPanel* m_apis = nullptr;
    RequestHistory* m_history = nullptr;
    HistoryPanel* m_historyPanel = nullptr;
    CollectionPanel* m_collection = nullptr;
    ComposeSide* m_side = nullptr;
    ComposeHeader* m_header = nullptr;
    DeliveryBar* m_delivery = nullptr;
    MessageBar* m_messages = nullptr;
    RequestPane* m_request = nullptr;
    ResponsePanel* m_response = nullptr;
    SendConfirmation* m_confirmation = nullptr;
    InputGuard* m_guard = nullptr;
    TabController* m_tabs = nullptr;
    ExchangeOpener* m_opener = nullptr;
    ComposePanes* m_panes = nullptr;
    ConversationPanel* m_conversation = nullptr;
    RequestNotices* m_notices = nullptr;
    RequestTools* m_tools = nullptr;
    ClusterAccess* m_access = nullptr;
    SendCommand* m_command = nullptr;
    AssertionList* m_assertions = nullptr;
    ResponseEditing* m_responseEditing = nullptr;
};

}  // namespace brokerscope

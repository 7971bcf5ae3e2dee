#pragma once

#include "ui/pages/compose/clusters/cluster_access.h"
#include "ui/pages/compose/tabs/request_sender.h"

class QToolButton;

namespace brokerscope {

class ComposeHeader;
class InputGuard;
class MessageBar;
class RequestNotices;
class RequestTools;
class ResponsePanel;
class SendConfirmation;
class TabController;

// What Send does before the question: it connects the profile that is shown and the tab's second cluster, and selects
// their common version. It also shows and changes the tab's "Also send to". GUI thread. It borrows its arguments.
class SendCommand : public QObject {
    Q_OBJECT

public:
    struct Parts {
        TabController& tabs;
        InputGuard& guard;
        SendConfirmation& confirmation;
        RequestNotices& notices;
        RequestTools& tools;
        ComposeHeader& header;
        ResponsePanel& response;
        MessageBar& messages;
    };

    SendCommand(CurrentTab& current, RequestSender& sender, ClusterAccess& access, const Parts& parts, QObject* parent);
    ~SendCommand() override;

    void sendOrCancel();
    void cancel();
    bool isBusy() const { return m_connecting.has_value() || m_current->isSending(); }
    bool isRefused() const;  // the request will not be sent as it is, whatever the user confirms
    void setSecondCluster(const QString& profileId);  // of the current tab; empty: none
    void showSecondButton();                          // after an edit, which can make the request a write

Q_SIGNALS:
    void busyChanged();
    void versionWanted(int version);  // for the form, without being the user's choice
    void pairArrived();               // in the current tab
    void secondClusterSelected(const QString& profileId);

private:
    void showSecondCluster();
    void connectThen(const QString& secondId, const std::function<void()>& then);
    void stopConnecting();
    void sendConnected();
    bool selectCommonVersion(const ClusterPair& clusters);  // false: there is none, as the page reports
    QStringList pairNotes() const;
    void showPair(const SharedTab& tab, const PairReport& report);
    bool holdsSeriesBack(const QString& name, const std::function<void()>& retry);

    CurrentTab& m_current;
    RequestSender& m_sender;
    ClusterAccess& m_access;
    Parts m_parts;
    QToolButton* m_second;
    std::optional<CancelToken> m_connecting;
    QString m_connectingMessage;
    std::weak_ptr<RequestTab> m_seriesOnOwnCluster;  // the user has accepted that for this tab
};

}  // namespace brokerscope

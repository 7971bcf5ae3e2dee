#pragma once

#include "ui/pages/compose/clusters/cluster_pair.h"
#include "ui/pages/compose/tabs/current_tab.h"

namespace brokerscope {

// What has gone wrong with a request to two clusters.
struct PairReport {
    QStringList problems;    // each begins with the name of its cluster
    bool hasResult = false;  // the tab shows an exchange of this request
};

// Sends the request of the current tab, and adds the response to that tab, which may no longer be the current one. It
// has no widgets and asks no questions. GUI thread. It borrows the workbench and the tab.
class RequestSender : public QObject {
    Q_OBJECT

public:
    // `rejectsInput` returns true if the request must not be sent, and then has shown why.
    RequestSender(Workbench& workbench, CurrentTab& current, std::function<bool()> rejectsInput);

    Workbench& workbench() const { return m_workbench; }
    ClusterState state() const { return m_state; }
    void setState(ClusterState state) { m_state = state; }
    void refreshIfConnected();

    // Only a confirmed request may create topics. A confirmed request goes only to the window's cluster.
    void send(bool isConfirmed);
    void setClusters(std::optional<ClusterPair> clusters) { m_clusters = std::move(clusters); }
    const ClusterPair* clusters() const;       // null: the request has no second cluster, or that was not reached
    Result<SendRequest> secondRequest();       // needs clusters(); errors: as ClusterPair::adaptToSecond()
    std::optional<SendRequest> makeRequest();  // nothing: not connected, or the input was rejected
    SendRequest requestTo(RequestTarget target);
    // Gives the draft the client id and an unused correlation id.
    void renewHeader();
    bool isCorrelationIdUsed() const { return m_isCorrelationIdUsed; }

Q_SIGNALS:
    void notConnected();
    void aboutToSend();
    void started(const brokerscope::SharedTab& tab);
    // `outcome` states whether a write may have taken effect; it is empty for other requests.
    void failed(const brokerscope::SharedTab& tab, const brokerscope::Error& error, const QString& outcome);
    // `isEdited`: the request has changed since it was sent.
    void responseAdded(const brokerscope::SharedTab& tab, const QString& outcome, bool isEdited);
    void finished(const brokerscope::SharedTab& tab, const brokerscope::SendResult& result);  // after responseAdded()
    // Both clusters have ended, and the tab has their responses. It replaces failed(), except for ChangeNotAllowed.
    void pairFinished(const brokerscope::SharedTab& tab, const brokerscope::PairReport& report);

private:
    using Sending = QFuture<Result<SendResult>>;

    std::optional<SendRequest> stampedRequest();
    void startPair(SendRequest request);
    void finishPair(const SharedTab& tab, const ClusterPair& clusters, const std::array<Sending, 2>& sendings);
    void start(
        const Sending& sending, const ClusterLabel& cluster = {}, const std::function<void()>& ended = [] {});
    void refreshAfter(const Result<SendResult>& result);

    Workbench& m_workbench;
    CurrentTab& m_current;
    std::function<bool()> m_rejectsInput;
    std::optional<ClusterPair> m_clusters;
    ClusterState m_state = ClusterState::Disconnected;
    std::int32_t m_correlationId = 1'000'001;  // apart from those that connections count from 1
    bool m_isCorrelationIdUsed = false;        // by the last request, which is still shown above its response
};

inline constexpr std::int16_t kUnknownTopicIdError = 100;  // a topic that was created again has another id

bool isBrokerUnreachable(const Error& error);

}  // namespace brokerscope

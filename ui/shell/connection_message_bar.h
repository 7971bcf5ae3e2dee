#pragma once

#include "ui/widgets/message_bar.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The one message about the connection, above every page that shows the cluster: a failed attempt, an outage, missing
// metadata, or a broker's address that cannot be used. During an outage it hides the pages' messages about the effects
// (MessageBar::markAsEffect). GUI thread.
class ConnectionMessageBar : public MessageBar {
    Q_OBJECT

public:
    explicit ConnectionMessageBar(PageContext& context);

Q_SIGNALS:
    void reconnectRequested();

private:
    void refresh();
    void showOutage();
    void showMetadataFailure(const MetadataFailure& failure);
    void offerDiagnosis();
    void useMappings(const QStringList& mappings);
    void showAddressProblem(const ConnectionMonitor::AddressProblem& problem);

    PageContext& m_context;
    QString m_summary;  // of the problem that is shown or was dismissed; empty: none
    QString m_failure;  // why the last attempt to connect failed; empty: it did not
    bool m_isLeftToPage = false;
    QTimer m_recovery;
};

}  // namespace brokerscope

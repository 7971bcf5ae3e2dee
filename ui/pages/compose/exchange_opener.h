#pragma once

#include "ui/models/base/reading_context.h"
#include "ui/parts/request_draft.h"
#include <QObject>

namespace brokerscope {

class ComposePage;

// Opens the request of an exchange in a tab, as bytes if no form can represent it. It is decoded in the background, and
// dropped if another tab is selected meanwhile. GUI thread. It is a child of the page.
class ExchangeOpener : public QObject {
    Q_OBJECT

public:
    ExchangeOpener(ComposePage& page, ReadingContext context);

    void openExchange(const std::shared_ptr<const Exchange>& exchange);
    void openPausedExchange(const std::shared_ptr<const Exchange>& exchange);
    // With its target and its response. `isMasked`: its secrets are '*', which is reported.
    void restoreExchange(const std::shared_ptr<const Exchange>& exchange, bool isMasked);
    void sendAgain(const std::shared_ptr<const Exchange>& exchange, bool toItsBroker);

private:
    void openFrame(const std::shared_ptr<const Exchange>& exchange, const std::string& target,
                   std::function<void(const OpenedRequest& opened)> then);

    ComposePage& m_page;
    ReadingContext m_context;
    std::shared_ptr<const Exchange> m_opening;  // null: none
};

}  // namespace brokerscope

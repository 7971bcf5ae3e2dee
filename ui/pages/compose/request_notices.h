#pragma once

#include "ui/pages/compose/tabs/current_tab.h"

#include <QPointer>
#include <QPushButton>

namespace brokerscope {

class InputGuard;
class MessageBar;
class ResponsePanel;
class SendConfirmation;
class TabController;
class TargetBox;

// Compose's messages about a request: what to check before it is sent, and why it was not sent. GUI thread.
class RequestNotices : public QObject {
    Q_OBJECT

public:
    struct Parts {
        TabController& tabs;
        InputGuard& guard;
        SendConfirmation& confirmation;
        TargetBox& target;
        ResponsePanel& response;
        MessageBar& messages;
    };

    RequestNotices(CurrentTab& current, const Parts& parts, QObject* parent)
        : QObject(parent), m_current(current), m_parts(parts) {}

    void warnOfTypedAddress();
    void offerToDropTopicIds();
    bool reportResponseTab();   // true: the current tab has no request
    bool reportInvalidInput();  // false: the request can be sent
    void report(const QString& reason);
    void reportNotConnected();
    bool offersToConnect() const { return m_connectButton != nullptr; }
    void showUnsent(const SharedTab& sender, const Error& error, const QString& outcome);

Q_SIGNALS:
    void notSent(const QString& reason);
    void connectWanted();
    void fieldWanted(const QString& path);  // the user has to fill it in

private:
    bool askForTopic();  // false: the request does not lack one

    CurrentTab& m_current;
    Parts m_parts;
    QPointer<QPushButton> m_connectButton;
};

}  // namespace brokerscope
